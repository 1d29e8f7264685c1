/// The state of institutions, members and nonces.
#pragma once

#include <string>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "ledger/genesis.h"

namespace baolian::contracts {

/// The rules of the chain that genesis sets outside of the epoch record.
struct ChainRules {
  Version<1> version;
  std::uint16_t contracts_version = 1;
  std::int16_t utc_offset_minutes = 0;
  std::vector<ledger::InstitutionKind> attestor_kinds;
  TimeMs upgraded_at{};

  FIELDS(ChainRules){
      FIELD(contracts_version, "the protocol version from version 3 on; 1 before"),
      FIELD(utc_offset_minutes, "civil zone"),
      FIELD(attestor_kinds, set_of(6), "institutions whose attestors count"),
  };
  ADDED_FIELD(upgraded_at, "block time of a change from version 3 to 4, ms");
};

struct InstitutionState {
  Version<1> version;
  std::string name;
  std::vector<ledger::InstitutionKind> kinds;
  std::string region;

  bool is(ledger::InstitutionKind kind) const;
  FIELDS(InstitutionState){
      FIELD(name, between(1, 128), "public name"),
      FIELD(kinds, Limits{.max = 6, .min = 1, .ascending = true}, "what it is"),
      FIELD(region, at_most(32), "administrative region"),
  };
};

struct MemberState {
  Version<1> version;
  InstitutionId institution;
  ledger::Member member;

  bool has(ledger::Role role) const;
  bool is_valid_at(TimeMs time) const {
    return member.valid_from <= time && time < member.valid_to;
  }
  FIELDS(MemberState){FIELD(institution, "where it belongs"), FIELD(member, "as registered")};
};

/// The signing key of a member, stored under the member's id.
struct MemberKey {
  Version<1> version;
  PublicKey signing_key;

  FIELDS(MemberKey){FIELD(signing_key, "registered key")};
};

struct MembersEnrolled {
  Version<1> version;
  std::uint64_t count = 0;

  FIELDS(MembersEnrolled){FIELD(count, "enrolments since protocol version 4")};
};

/// The nonces that a key has used: the highest one, and a bit for each of the 1,024 nonces up to it
/// (RULES.md X1). Bit i of `used` (byte i / 8, value 1 << i % 8) belongs to the nonce highest - i.
struct NonceWindow {
  static constexpr std::uint64_t kWidth = 1024;
  Version<1> version;
  Nonce highest;
  FixedBytes<struct NonceBitsTag, kWidth / 8> used;

  enum class Answer : std::uint8_t { fresh, used, too_old };
  Answer ask(Nonce nonce) const;
  /// Marks a nonce as used. Requires: ask(nonce) == fresh.
  void use(Nonce nonce);

  FIELDS(NonceWindow){
      FIELD(highest, "highest nonce used"),
      FIELD(used, "bit i (byte i / 8, 1 << i % 8): highest - i was used"),
  };
};

}  // namespace baolian::contracts
