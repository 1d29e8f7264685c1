/// One-time codes by which a person proves consent to an attestor. The attestor issues the code at
/// its counter, the person tells it to an insurer, and the insurer's node sends it to the attestor.
///
/// A code has 16 characters in groups of four, such as 0D7K-3MXW-9QTB-41ZR: two for the institution
/// that issued it, 13 random ones (65 bits), and a check character that distinguishes a typing
/// error from a wrong code. I, L and O are read as the digits that they resemble.
///
/// The node stores only a keyed hash of the code.
#pragma once

#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "attestation/attestation_decision.h"
#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "crypto/secret.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// A code without hyphens and with a correct check character.
struct CodeText {
  static constexpr std::uint32_t kAttestorsMax = 1024;
  std::string symbols;
  std::uint32_t attestor = 0;  ///< position of the institution in the genesis
};
/// A new code with hyphens, as people read it. Requires: attestor < CodeText::kAttestorsMax.
std::string new_code(std::uint32_t attestor);
/// Returns: Errc::bad_argument for a typing error; its text never contains the code.
Result<CodeText> read_code(std::string_view typed);

/// What a code authorizes.
struct Authorization {
  Version<1> version;
  AttestedAct act{AttestedAct::consent};
  contracts::SubjectId subject;
  contracts::Giver giver{contracts::Giver::self};
  Pseudonym guardian;  ///< pseudonym of the guardian for the same audience; zeros if giver is self
  AgreedScope scope;
  TimeMs agreed_at;   ///< time of the newest block when the code was issued
  TimeMs expires_at;  ///< by the node's clock
  MemberId officer;   ///< who issued it
  Hash used_for;      ///< the consent or key that it was used for; zeros: unused

  FIELDS(Authorization){
      FIELD(act, "what it may be used for"),
      FIELD(subject, "the person"),
      FIELD(giver, "who agreed"),
      FIELD(guardian, "the guardian, or zeros"),
      FIELD(scope, "to what"),
      FIELD(agreed_at, "newest block then, ms"),
      FIELD(expires_at, "by the node's clock, ms"),
      FIELD(officer, "member who gave it out"),
      FIELD(used_for, "consent or key that it was used for; zeros = unused"),
  };
};

/// Wrong codes of one person or institution.
struct WrongCodes {
  Version<1> version;
  std::uint32_t count = 0;
  TimeMs last_at;

  FIELDS(WrongCodes){
      FIELD(count, "since the last pause"),
      FIELD(last_at, "by the node's clock, ms"),
  };
};

/// Threads: safe for concurrent use.
class AuthorizationCodes {
 public:
  static constexpr std::uint64_t kLifeMs = 30ULL * 24 * 3600 * 1000;
  static constexpr std::uint32_t kWrongOfPersonMax = 5;
  static constexpr std::uint32_t kWrongOfInstitutionMax = 100;
  static constexpr std::uint64_t kBlockedMs = 3600ULL * 1000;

  /// The rows are named by hashes under `key`. `store` outlives this object.
  AuthorizationCodes(const LocalStore& store, const vault::StorageKeys& key);

  /// Issues a code and stores it durably. Returns: the code, to be told to the person only.
  std::string give_out(std::uint32_t attestor, const Authorization& authorization) const;

  /// A code that a node presents, with its purpose.
  struct Shown {
    const CodeText& code;
    contracts::SubjectId subject;
    InstitutionId grantee;
    InstitutionId asked_by;
    Hash used_for;  ///< a code may be presented again for the same use
    /// Whether the subject under which a code was issued is this person too.
    std::function<bool(const contracts::SubjectId&)> is_person{};
  };
  struct Found {
    AttestationState state{AttestationState::code_wrong};  ///< confirmed: the code may be used
    Authorization authorization;
  };
  /// Finds a code. Wrong codes are counted for the person and for the institution that presents
  /// them.
  Found find(const Shown& shown, TimeMs now) const;
  /// Marks a code as used, durably. Call it before signing. Returns: Errc::already_exists if the
  /// code was used for something else in the meantime; Errc::not_found.
  Result<void> use(const CodeText& code, const Hash& used_for) const;

 private:
  Hash key_of(std::string_view what, BytesView bytes) const;
  Result<Authorization> read(const CodeText& code) const;
  bool is_blocked(const Hash& whose, TimeMs now) const;
  void count_wrong(const Hash& whose, std::uint32_t most, TimeMs now) const;

  const LocalStore& store_;
  const Hash key_;
  mutable std::mutex mutex_;  // makes reading and writing a row one step
};

}  // namespace baolian::node
