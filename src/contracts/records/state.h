/// The state of records, their holders, and grants.
#pragma once

#include <optional>

#include "contracts/records/operations.h"

namespace baolian::contracts {

/// What protocol version 4 keeps of a record. Neither mark is ever removed.
struct RecordMarks {
  TimeMs erased_at{};
  std::optional<ChainId> home{};

  FIELDS(RecordMarks){
      FIELD(erased_at, "block time of records.erase, ms; 0 = not erased"),
      FIELD(home, "the chain to which this bill was exported"),
  };
};

struct RecordState {
  Version<1> version;
  InstitutionId custodian;
  std::optional<SubjectId> subject;  ///< audience care; none for a bill until a claim is filed
  RecordClass record_class{RecordClass::document};
  std::uint32_t newest_version = 1;
  RecordMarks marks{};

  bool is_erased() const { return marks.erased_at != TimeMs{}; }
  FIELDS(RecordState){
      FIELD(custodian, "who registered and keeps it"),
      FIELD(subject, "audience care; none for an unfiled payload"),
      FIELD(record_class, "coarse class"),
      FIELD(newest_version, "versions 1..newest exist"),
  };
  ADDED_FIELD(marks, "since protocol version 4");
};

struct RecordVersion {
  Version<1> version;
  Level level{Level::one};
  Commitment commitment;
  TimeMs registered_at;

  FIELDS(RecordVersion){
      FIELD(level, "confidentiality, 1..5"),
      FIELD(commitment, "to the sealed record"),
      FIELD(registered_at, "block time, ms"),
  };
};

/// An institution that received a copy.
struct HolderState {
  Version<1> version;
  GrantId grant;  ///< the grant of the first copy
  TimeMs since;

  FIELDS(HolderState){FIELD(grant, "by which it first came"), FIELD(since, "block time, ms")};
};

/// The newest answer of a custodian or holder to the erasure of a record.
struct ErasureState {
  Version<1> version;
  std::optional<std::uint32_t> kept_until;
  TimeMs answered_at;

  bool is_destroyed() const { return !kept_until; }
  FIELDS(ErasureState){
      FIELD(kept_until, "civil day of the destruction; none = destroyed"),
      FIELD(answered_at, "block time, ms"),
  };
};

enum class GrantPhase : std::uint8_t { granted = 1, released = 2, received = 3, mismatched = 4 };
constexpr auto enum_names(GrantPhase) {
  return std::array<std::string_view, 5>{"", "granted", "released", "received", "mismatched"};
}

/// The answer to a granted request. It is erased after its end.
struct GrantState {
  Version<1> version;
  RecordRef record;
  InstitutionId reader;
  InstitutionId custodian;
  Originator originator;
  Purpose purpose{Purpose::treat};
  Basis basis;
  ReadMode mode{ReadMode::human};
  MemberId recipient;
  EncryptionKey recipient_key;  ///< as registered when the grant was made
  TimeMs granted_at;
  TimeMs expires_at;  ///< last block time of a release
  TimeMs ends_at;     ///< last block time of the next step; part of the key grant_end/
  GrantPhase phase{GrantPhase::granted};
  Hash wrap_hash;        ///< zeros until released
  Hash ciphertext_hash;  ///< zeros until released

  FIELDS(GrantState){
      FIELD(record, "record and version"),
      FIELD(reader, "who may have the key"),
      FIELD(custodian, "who is to release it"),
      FIELD(originator, "who wants to read"),
      FIELD(purpose, "for what"),
      FIELD(basis, "by what right"),
      FIELD(mode, "person or program"),
      FIELD(recipient, "the reader's vault member"),
      FIELD(recipient_key, "its key at the grant's height"),
      FIELD(granted_at, "block time, ms"),
      FIELD(expires_at, "last block time of a release, ms"),
      FIELD(ends_at, "last block time of the next step, ms"),
      FIELD(phase, "how far it came"),
      FIELD(wrap_hash, "as released; zeros before"),
      FIELD(ciphertext_hash, "as released; zeros before"),
  };
};

}  // namespace baolian::contracts
