#include "contracts/calendar.h"
#include "contracts/facts_writer.h"
#include "contracts/records/access_report.h"

namespace baolian::contracts {
namespace {

void write_stated_basis(FactWriter& facts, const Basis& basis, const InstitutionId& reader) {
  facts.stated("basis", name_text(basis.kind), institution_text(reader));
  facts.stated("basis_id", basis.id.hex(), institution_text(reader));
}

/// Adds the basis of an allowed access. It is enforced only if validators know whose it is.
void write_basis(FactWriter& facts, const Basis& basis, const InstitutionId& reader) {
  if (basis.kind == BasisKind::break_glass ||
      (basis.kind == BasisKind::consent && facts.rules().has_evaluators)) {
    return write_stated_basis(facts, basis, reader);
  }
  facts.enforced("basis", name_text(basis.kind));
  facts.enforced("basis_id", basis.id.hex());
}

/// Adds the originator. The member is enforced if it signed, else stated by its institution.
void write_member(FactWriter& facts, const Originator& originator) {
  if (originator.signed_by == SignedBy::member) {
    facts.enforced("member", originator.member.hex());
  } else {
    facts.stated("member", originator.member.hex(), institution_text(originator.institution));
  }
}

/// Adds the fields that records.read and records.request share.
template <typename Content>
void write_reader(FactWriter& facts, const Content& content) {
  const std::string reader = institution_text(content.originator.institution);
  facts.enforced("record", record_text(content.record));
  facts.enforced("reader", content.originator.institution.hex());
  write_member(facts, content.originator);
  if (content.originator.signed_by == SignedBy::member) {
    facts.enforced("mode", name_text(content.mode));
  } else {
    // The mode was checked against the member, but the institution only states who that is.
    facts.stated("mode", name_text(content.mode), reader);
  }
  facts.stated("purpose", name_text(content.purpose), reader);
  facts.stated("trigger", name_text(content.trigger), reader);
  if constexpr (std::same_as<Content, RecordsRead>) {
    if (content.asked_by && facts.has_texts(4)) {
      facts.stated("asked_by", content.asked_by->hex(), reader);
    }
  }
}

void write_subject(FactWriter& facts, const std::optional<SubjectId>& subject,
                   const InstitutionId& custodian) {
  if (subject) facts.stated("subject", subject_text(*subject), institution_text(custodian));
}

void write_register(FactWriter& facts, const RecordsRegister& content,
                    const RecordRegistered& event) {
  const std::string by = institution_text(event.custodian);
  facts.enforced("record", record_text(event.record));
  facts.enforced("custodian", event.custodian.hex());
  facts.stated("subject", subject_text(content.subject), by);
  facts.stated("class", name_text(content.record_class), by);
  facts.stated("level", name_text(content.level), by);
  facts.stated("commitment", content.commitment.hex(), by);
}

template <typename Content>
void write_denied(FactWriter& facts, const Content& content, const Denied& event) {
  facts.enforced("reading", "denied");
  facts.enforced("denied_because", facts.code(event.code));
  write_reader(facts, content);
  // The custodian registered the subject. The event does not name the custodian.
  if (event.subject) facts.stated("subject", subject_text(*event.subject), "custodian");
  write_stated_basis(facts, content.basis, event.reader);
}

Result<void> write_read(FactWriter& facts) {
  TRY(const RecordsRead content, fact_content<RecordsRead>(facts));
  if (const auto denied = find_event<Denied>(facts.receipt())) {
    // Texts version 1 have no facts for a denied local reading. It exists since protocol version 2.
    if (facts.has_texts(2)) write_denied(facts, content, *denied);
    return ok();
  }
  TRY(const RecordWasRead event, fact_event<RecordWasRead>(facts));
  facts.enforced("reading", "local");
  write_reader(facts, content);
  facts.enforced("custodian", event.custodian.hex());
  write_subject(facts, event.subject, event.custodian);
  if (content.basis.kind == BasisKind::care) {
    write_stated_basis(facts, content.basis, event.reader);
  } else {
    write_basis(facts, content.basis, event.reader);
  }
  return ok();
}

Result<void> write_granted(FactWriter& facts, const RecordsRequest& content, const Granted& event) {
  facts.enforced("reading", "granted");
  facts.enforced("grant", event.grant.hex());
  write_reader(facts, content);
  facts.enforced("custodian", event.custodian.hex());
  write_subject(facts, event.subject, event.custodian);
  write_basis(facts, content.basis, event.reader);
  // A grant by legal order or in an emergency has no consent.
  if (!facts.has_texts(2) || !event.consent.is_zero()) {
    facts.enforced("consent", event.consent.hex());
  }
  facts.enforced("attestation", name_text(event.attestation));
  const auto* const approver = facts.find_cosignature(ledger::Capacity::second_approver);
  if (facts.has_texts(2) && approver != nullptr) {
    facts.enforced("second_approver", approver->key.hex());
  }
  facts.enforced("release_until", facts.time(event.expires_at));
  for (const InstitutionId& intermediary : content.via) {
    facts.stated("via", intermediary.hex(), institution_text(event.reader));
  }
  return ok();
}

Result<void> write_request(FactWriter& facts) {
  TRY(const RecordsRequest content, fact_content<RecordsRequest>(facts));
  if (const auto granted = find_event<Granted>(facts.receipt())) {
    return write_granted(facts, content, *granted);
  }
  TRY(const Denied event, fact_event<Denied>(facts));
  write_denied(facts, content, event);
  return ok();
}

void write_release(FactWriter& facts, const RecordsRelease& content, const Released& event) {
  const std::string by = institution_text(event.custodian);
  facts.enforced("reading", "released");
  facts.enforced("grant", event.grant.hex());
  facts.enforced("record", record_text(event.record));
  facts.enforced("reader", event.reader.hex());
  facts.enforced("custodian", event.custodian.hex());
  facts.enforced("commitment", content.commitment.hex());
  facts.stated("wrap_hash", content.wrap_hash.hex(), by);
  facts.stated("ciphertext_hash", content.ciphertext_hash.hex(), by);
  facts.enforced("receive_until", facts.time(event.ends_at));
}

void write_receive(FactWriter& facts, const RecordsReceive& content, const Received& event) {
  facts.enforced("reading", "received");
  facts.enforced("grant", event.grant.hex());
  facts.enforced("record", record_text(event.record));
  facts.enforced("reader", event.reader.hex());
  facts.enforced("custodian", event.custodian.hex());
  if (event.result == ReceiveResult::ok) {
    facts.agreed("commitment", content.commitment.hex(),
                 institution_text(event.custodian) + " and " + institution_text(event.reader));
  } else {
    facts.stated("mismatch", content.commitment.hex(), institution_text(event.reader));
  }
  if (const auto opened = find_event<ClaimOpened>(facts.receipt())) {
    facts.enforced("claim_opened", opened->claim.hex());
    facts.enforced("insurer", opened->insurer.hex());
    facts.enforced("decision_due", facts.time(opened->due));
  }
}

void write_list(FactWriter& facts, const RecordsList& content, const ListQueried& event) {
  const std::string reader = institution_text(event.reader);
  facts.enforced("reading", "list");
  facts.enforced("reader", event.reader.hex());
  write_member(facts, content.originator);
  facts.stated("purpose", name_text(content.purpose), reader);
  facts.stated("query_commitment", content.query.hex(), reader);
}

void write_deposit(FactWriter& facts, const RecordsDeposit&, const Deposited& event) {
  facts.enforced("of_grant", event.grant.hex());
  facts.enforced("claim", event.claim.hex());
  facts.enforced("custodian", event.custodian.hex());
  facts.enforced("keeper", event.keeper.hex());
  facts.enforced("insurer", event.reader.hex());
  facts.enforced("receive_until", facts.time(event.due));
}

void write_export(FactWriter& facts, const RecordsExport& content, const RecordExported& event) {
  facts.enforced("reading", event.record ? "exported" : "message");
  if (event.record) facts.enforced("record", record_text(*event.record));
  facts.enforced("reader", event.exporter.hex());
  write_member(facts, content.employee);
  write_subject(facts, event.subject, event.exporter);
  if (event.encounter) facts.enforced("encounter", event.encounter->hex());
  facts.enforced("home", event.home.hex());
  facts.stated("message_commitment", content.message.hex(), institution_text(event.exporter));
}

void write_erase(FactWriter& facts, const RecordsErase& content, const RecordErased& event) {
  facts.enforced("erasure", "erased");
  facts.enforced("record", record_text(event.record));
  facts.enforced("custodian", event.custodian.hex());
  write_subject(facts, event.subject, event.custodian);
  facts.enforced("erased_by", event.erased_by.hex());
  facts.employee(content.employee);
  facts.stated("erasure_form", content.form.hex(), institution_text(event.erased_by));
}

void write_erase_receipt(FactWriter& facts, const RecordsEraseReceipt& content,
                         const ErasureAnswered& event) {
  const std::string by = institution_text(event.holder);
  facts.stated("erasure", content.kept_until ? "kept" : "destroyed", by);
  facts.enforced("record", record_text(event.record));
  facts.enforced("custodian", event.custodian.hex());
  write_subject(facts, event.subject, event.custodian);
  facts.enforced("holder", event.holder.hex());
  if (content.kept_until) facts.stated("kept_until", civil_date_text(*content.kept_until), by);
}

/// Row i is line i + 1, so that the report's entry in a log shows no rows.
void write_access_report(FactWriter& facts, const RecordsReport& content,
                         const AccessesReported& event) {
  const std::string by = institution_text(event.institution);
  facts.enforced("reporter", event.institution.hex());
  facts.enforced("system", content.system);
  facts.enforced("report_number", std::to_string(content.number));
  facts.stated("rows", std::to_string(content.rows.size()), by);
  if (!content.rows.empty()) facts.stated("access_day", civil_date_text(content.day), by);
  facts.stated("complete_until", facts.time(content.complete_until), by);
  facts.stated("lines_missing", std::to_string(content.missing), by);
  facts.stated("unassigned", std::to_string(content.unassigned), by);
  facts.stated("log_hash", content.log.hex(), by);
  if (content.is_ended) facts.stated("system_ended", "yes", by);
  const auto two_digits = [](int number) { return std::to_string(100 + number).substr(1); };
  std::uint16_t line = 0;
  for (const ReportedAccess& row : content.rows) {
    facts.set_line(++line);
    facts.stated("reported_person", row.person.hex(), by);
    facts.stated("reported_reader", row.reader.hex(), by);
    facts.stated("first_access", two_digits(row.minute / 60) + ":" + two_digits(row.minute % 60),
                 by);
    facts.stated("access_kind", name_text(row.kind), by);
    facts.stated("accesses", std::to_string(row.count), by);
    facts.stated("mode", name_text(row.mode), by);
  }
}

}  // namespace

std::span<const FactHandler> records_facts() {
  static constexpr FactHandler kHandlers[] = {
      {OperationKind::records_register, decoded<write_register>},
      {OperationKind::records_read, write_read},
      {OperationKind::records_request, write_request},
      {OperationKind::records_release, decoded<write_release>},
      {OperationKind::records_receive, decoded<write_receive>},
      {OperationKind::records_list, decoded<write_list>},
      {OperationKind::records_deposit, decoded<write_deposit>},
      {OperationKind::records_report, decoded<write_access_report>},
      {OperationKind::records_export, decoded<write_export>},
      {OperationKind::records_erase, decoded<write_erase>},
      {OperationKind::records_erase_receipt, decoded<write_erase_receipt>},
  };
  return kHandlers;
}

}  // namespace baolian::contracts
