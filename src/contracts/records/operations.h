/// Operations of the records contract: the steps of reading a record (docs/spec/contracts.md).
/// `vault` is a member of role vault of the acting institution, unless stated otherwise. `journal`
/// is the position of that vault's emergency journal.
#pragma once

#include <optional>
#include <vector>

#include "contracts/operation_kind.h"
#include "contracts/types.h"

namespace baolian::contracts {

/// The highest level that the basis break_glass opens.
inline constexpr Level kEmergencyLevelMax = Level::three;

/// records.register, by the custodian: creates a record (version 1) or adds the next version of
/// one.
struct RecordsRegister {
  static constexpr OperationKind kKind = OperationKind::records_register;
  Version<1> version;
  RecordRef record;   ///< id: 32 random bytes; belongs to its first user
  SubjectId subject;  ///< audience care
  RecordClass record_class{RecordClass::document};
  Level level{Level::one};
  Commitment commitment;  ///< docs/spec/formats.md, section 2
  MemberId vault;
  Journal journal;

  FIELDS(RecordsRegister){
      FIELD(record, "random id and version"),
      FIELD(subject, "the person, audience care"),
      FIELD(record_class, "coarse class"),
      FIELD(level, "confidentiality, 1..5"),
      FIELD(commitment, "salted commitment to the sealed record"),
      FIELD(vault, "vault that keeps it"),
      FIELD(journal, "of that vault"),
  };
};

/// records.read: an institution reads a record that it keeps itself or received as a copy. The
/// vault decrypts it only after this operation is certified. Cosigners: 0 or 1 originator.
struct RecordsRead {
  static constexpr OperationKind kKind = OperationKind::records_read;
  Version<1> version;
  RecordRef record;
  Purpose purpose{Purpose::treat};
  Basis basis;
  ReadMode mode{ReadMode::human};
  Trigger trigger{Trigger::person_action};
  Originator originator;
  MemberId vault;
  Journal journal;
  std::optional<MemberId> asked_by{};

  FIELDS(RecordsRead){
      FIELD(record, "what is read"),         FIELD(purpose, "for what"),
      FIELD(basis, "by what right"),         FIELD(mode, "person or program"),
      FIELD(trigger, "what made it happen"), FIELD(originator, "who reads"),
      FIELD(vault, "vault that opens"),      FIELD(journal, "of that vault"),
  };
  ADDED_FIELD(asked_by, "the member for whom a program reads; since protocol version 4");
};

/// records.request: an institution requests the key of another institution's record. The chain
/// answers with a grant or a denial and records both. Cosigners: 0 or 1 originator; for a legal
/// order also a second_approver.
struct RecordsRequest {
  static constexpr OperationKind kKind = OperationKind::records_request;
  Version<1> version;
  RecordRef record;
  Purpose purpose{Purpose::treat};
  Basis basis;
  ReadMode mode{ReadMode::human};
  Trigger trigger{Trigger::person_action};
  MemberId recipient;  ///< the reader's vault; the key is sealed to it
  Originator originator;
  std::vector<InstitutionId> via;  ///< intermediaries, in order; includes the sender's
  Journal journal;                 ///< journal of the recipient

  FIELDS(RecordsRequest){
      FIELD(record, "what is asked for"),
      FIELD(purpose, "for what"),
      FIELD(basis, "by what right"),
      FIELD(mode, "person or program"),
      FIELD(trigger, "what made it happen"),
      FIELD(recipient, "vault member of the reader"),
      FIELD(originator, "who wants to read"),
      FIELD(via, at_most(4), "intermediaries, in order"),
      FIELD(journal, "of the recipient vault"),
  };
};

/// records.release, by the custodian. The vault sends the key only after this operation is
/// certified.
struct RecordsRelease {
  static constexpr OperationKind kKind = OperationKind::records_release;
  Version<1> version;
  GrantId grant;
  Commitment commitment;  ///< of the granted version, as registered
  Hash wrap_hash;         ///< H("wrap" || sealed wrap)
  Hash ciphertext_hash;   ///< hash of the ciphertext; also part of the commitment
  MemberId vault;
  Journal journal;

  FIELDS(RecordsRelease){
      FIELD(grant, "the grant that is fulfilled"),
      FIELD(commitment, "of the granted version, as registered"),
      FIELD(wrap_hash, "H(\"wrap\" || sealed wrap)"),
      FIELD(ciphertext_hash, "hash of the ciphertext"),
      FIELD(vault, "vault that releases"),
      FIELD(journal, "of that vault"),
  };
};

enum class ReceiveResult : std::uint8_t { ok = 1, mismatch = 2 };
constexpr auto enum_names(ReceiveResult) {
  return std::array<std::string_view, 3>{"", "ok", "mismatch"};
}

/// records.receive, by the reader: states whether the received record is the registered one.
struct RecordsReceive {
  static constexpr OperationKind kKind = OperationKind::records_receive;
  Version<1> version;
  GrantId grant;
  Commitment commitment;  ///< computed from what arrived; zeros if that was impossible
  ReceiveResult result{ReceiveResult::ok};
  MemberId vault;  ///< the grant's recipient
  Journal journal;

  FIELDS(RecordsReceive){
      FIELD(grant, "the released grant"),
      FIELD(commitment, "computed from what arrived; zeros if it could not be"),
      FIELD(result, "whether it is the registered record"),
      FIELD(vault, "the grant's recipient"),
      FIELD(journal, "of that vault"),
  };
};

/// records.list, by an institution whose member searches the accesses, claims or payouts of a
/// person or an institution. Since protocol version 2. Cosigners: 0 or 1 originator.
struct RecordsList {
  static constexpr OperationKind kKind = OperationKind::records_list;
  Version<1> version;
  Originator originator;
  Purpose purpose{Purpose::hoperat};
  Commitment query;  ///< salted; to question, person and reason

  FIELDS(RecordsList){
      FIELD(originator, "who asks"),
      FIELD(purpose, "for what"),
      FIELD(query, "salted commitment to question, person and reason"),
  };
};

/// The stay that a message to another region is about.
struct ExportedStay {
  EncounterId encounter;
  std::optional<std::uint32_t> bill_version{};

  FIELDS(ExportedStay){
      FIELD(encounter, "a stay that the sender reported"),
      FIELD(bill_version, "if the message has a bill"),
  };
};

/// records.export, by a hospital or pharmacy: a message leaves for another region. Since protocol
/// version 4. Cosigners: 0 or 1 originator.
struct RecordsExport {
  static constexpr OperationKind kKind = OperationKind::records_export;
  Version<1> version;
  Originator employee;  ///< a person or program; validators check that it is of the sender
  ChainId home;
  Commitment message;  ///< commit_export_message()
  std::optional<ExportedStay> stay{};

  FIELDS(RecordsExport){
      FIELD(employee, "the sender's member who acts"),
      FIELD(home, "chain id of the region that gets the message"),
      FIELD(message, "salted commitment to the message"),
      FIELD(stay, "if the message is about one"),
  };
};

Commitment commit_export_message(const Salt& salt, BytesView message);

/// records.erase, by the custodian or a medical-insurance bureau: closes a record with all its
/// versions. Since protocol version 4. Cosigners: 0 or 1 originator.
struct RecordsErase {
  static constexpr OperationKind kKind = OperationKind::records_erase;
  Version<1> version;
  RecordId record;
  Originator employee;
  Commitment form;

  FIELDS(RecordsErase){
      FIELD(record, "what is erased"),
      FIELD(employee, "the data officer who took the request"),
      FIELD(form, "salted commitment to the signed form"),
  };
};

/// How far ahead the day of a receipt may be: 31 years.
inline constexpr std::uint32_t kKeptDaysMax = 11'323;

/// records.erase_receipt: the answer of the custodian or a holder to an erasure, for all versions
/// that it has. Since protocol version 4.
struct RecordsEraseReceipt {
  static constexpr OperationKind kKind = OperationKind::records_erase_receipt;
  Version<1> version;
  RecordRef record;
  std::optional<std::uint32_t> kept_until;  ///< 1 to kKeptDaysMax days after the block's day

  FIELDS(RecordsEraseReceipt){
      FIELD(record, "the erased record, and any version that the sender has"),
      FIELD(kept_until, "civil day of the destruction; none = destroyed"),
  };
};

/// records.deposit, by the custodian of a released bill whose delivery did not arrive. The keeper
/// signs as countersigner, after comparing the bytes with the release. Since protocol version 2.
struct RecordsDeposit {
  static constexpr OperationKind kKind = OperationKind::records_deposit;
  Version<1> version;
  GrantId grant;
  ClaimId claim;
  Hash wrap_hash;        ///< as released
  Hash ciphertext_hash;  ///< as released

  FIELDS(RecordsDeposit){
      FIELD(grant, "the released grant"),
      FIELD(claim, "claim of the grant"),
      FIELD(wrap_hash, "H(\"wrap\" || sealed wrap), as released"),
      FIELD(ciphertext_hash, "hash of the ciphertext, as released"),
  };
};

}  // namespace baolian::contracts
