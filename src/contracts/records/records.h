/// The records contract: registers records and records every step of a reading.
#pragma once

#include "contracts/context.h"
#include "contracts/records/access_report.h"

namespace baolian::contracts {

Code register_record(OperationContext& context, const RecordsRegister& content);
Code read_record(OperationContext& context, const RecordsRead& content);
Code request_record(OperationContext& context, const RecordsRequest& content);
Code release_record(OperationContext& context, const RecordsRelease& content);
Code receive_record(OperationContext& context, const RecordsReceive& content);
Code record_list_query(OperationContext& context, const RecordsList& content);
Code report_accesses(OperationContext& context, const RecordsReport& content);
Code export_record(OperationContext& context, const RecordsExport& content);
Code erase_record(OperationContext& context, const RecordsErase& content);
Code answer_erasure(OperationContext& context, const RecordsEraseReceipt& content);

/// Appends the keys of the rows that an operation of this contract reads first, as far as its first
/// field names them. Adds none for other operations. See StateReader::expect.
void append_expected_rows(const ledger::Operation& operation, std::vector<Bytes>& keys);

/// Registers the sealed bill of a report as a record of class bill. The record has no subject until
/// a claim is filed. Returns: applied or record_exists.
Code register_payload(OperationContext& context, const PayloadRef& payload);

/// Registers the next version of that record. Returns: applied or record_version_not_next.
Code register_next_payload(OperationContext& context, const PayloadRef& payload);

/// Writes a grant with a new end, so that it exists as long as a step of the delivery is due.
void prolong_grant(OperationContext& context, const GrantId& id, GrantState& grant, TimeMs ends_at);

/// A record and one of its versions.
struct FoundRecord {
  RecordState record;
  RecordVersion version;
};

/// A reading whose legal basis is to be checked.
struct Reading {
  RecordRef ref;
  FoundRecord found;
  InstitutionId reader;
  Purpose purpose{Purpose::treat};
  Basis basis;
  ReadMode mode{ReadMode::human};
  const MemberState& originator;
};

/// Whether the basis allows another institution to read a record at block time.
struct BasisAnswer {
  Code code = Code::basis_not_allowed;
  std::optional<ConsentState> consent;  ///< the consent that was checked, if found
};
BasisAnswer judge_basis(const OperationContext& context, const Reading& reading);

/// Checks the originator of a reading, except for the roles: the member is valid, the signature is
/// the one that `originator` names, and `mode` fits the kind of member. If the sender belongs to
/// another institution, `via` must contain it. Sets `found` to the member.
Code check_originator(const OperationContext& context, const Originator& originator, ReadMode mode,
                      const std::vector<InstitutionId>& via, const MemberState*& found);
/// As check_originator(), for a person or a program of the sender's institution.
Code check_own_originator(const OperationContext& context, const Originator& originator,
                          const MemberState*& found);
/// Checks the member who acts for an insured person. None is needed if that person signs, or if the
/// sender is no program.
Code check_employee(const OperationContext& context, const std::optional<Originator>& employee);
/// Whether one of the member's roles allows reading for this purpose.
bool may_read_for(const OperationContext& context, const MemberState& member, Purpose purpose);
/// Whether the sender may submit readings. Returns: applied or role_not_allowed.
Code require_reader_role(const OperationContext& context);

/// A reading that was denied.
struct RefusedReading {
  RecordRef record;
  InstitutionId reader;
  Basis basis;
  std::optional<SubjectId> subject;  ///< of the record, if known
};
/// Records a denial in the logs of the person and of the reader's institution. The claim's log gets
/// an entry only if the reader is the claim's insurer; otherwise other institutions could fill it.
void deny_reading(OperationContext& context, const RefusedReading& refused, Code code);

/// Appends a reading to four logs: of the record, of its subject if known, of the reader's
/// institution, and of the institution `at` which it takes place.
void log_reading(OperationContext& context, const RecordRef& ref, const RecordState& record,
                 const InstitutionId& reader, const InstitutionId& at);

}  // namespace baolian::contracts
