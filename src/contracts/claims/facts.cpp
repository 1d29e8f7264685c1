#include "contracts/calendar.h"
#include "contracts/facts_writer.h"

namespace baolian::contracts {
namespace {

void write_disclosure(FactWriter& facts, const Disclosure& disclosure) {
  facts.stated("care_subject", subject_text(disclosure.care_subject), "sender");
  for (const RecordRef& record : disclosure.records) {
    facts.listed("listed_record", record);
  }
}

/// Adds a line for each claim. Its number is also that of the entry in the claim's log.
/// Returns: the number of lines.
std::uint16_t write_claims(FactWriter& facts) {
  std::uint16_t line = 0;
  for (const ledger::Event& event : facts.receipt().events) {
    const auto filed = event_as<Filed>(event);
    if (!filed) continue;
    for (const FiledClaim& claim : filed->claims) {
      facts.set_line(line++);
      facts.enforced("claim_filed", claim.claim.hex());
      facts.enforced("policy", claim.policy.hex());
      facts.enforced("insurer", claim.insurer.hex());
    }
  }
  facts.set_line(std::nullopt);
  return line;
}

/// Adds a line for each claim that the operation changes, from this line on.
void write_changed_claims(FactWriter& facts, const std::vector<WithdrawnClaim>& claims,
                          std::uint16_t line) {
  for (const WithdrawnClaim& claim : claims) {
    facts.set_line(line++);
    facts.enforced("claim", claim.claim.hex());
    facts.enforced("insurer", claim.insurer.hex());
  }
  facts.set_line(std::nullopt);
}

template <typename Report, typename Event>
void write_bill(FactWriter& facts, const Report& content, const Event& event) {
  const std::string by = institution_text(event.reporter);
  facts.enforced("encounter", event.encounter.hex());
  facts.enforced("reporter", event.reporter.hex());
  facts.stated("report_kind", name_text(content.kind), by);
  facts.stated("first_month", civil_month_text(content.first_month), by);
  facts.stated("last_month", civil_month_text(content.last_month), by);
  facts.enforced("payload", record_text({content.payload.record, content.payload.version}));
  facts.stated("payload_commitment", content.payload.commitment.hex(), by);
  facts.enforced("invoices", std::to_string(content.invoices.size()));
}

/// What validators found, what a bureau confirmed, and whom the bill is about.
template <typename Report>
void write_findings(FactWriter& facts, const Report& content) {
  if (const auto refused = find_event<NotFiled>(facts.receipt())) {
    for (const FilingRefusal& refusal : refused->filings) {
      facts.enforced("not_filed", refusal.insurer.hex() + " " + facts.code(refusal.code));
    }
  }
  if (const auto doubled = find_event<InvoicesDoubled>(facts.receipt())) {
    for (const DoubledInvoice& invoice : doubled->invoices) {
      facts.enforced("doubled_invoice", invoice.tag.hex());
      facts.enforced("other_reporter", invoice.other.hex());
    }
  }
  const ledger::Cosignature* const bureau = facts.find_cosignature(ledger::Capacity::countersigner);
  if (bureau != nullptr && content.settlement) {
    facts.enforced("bureau", bureau->key.hex());
    facts.agreed("public_settlement", content.settlement->hex(), "sender and the bureau");
  }
  if (content.disclosure) write_disclosure(facts, *content.disclosure);
}

void write_report(FactWriter& facts, const ClaimsReport& content, const Reported& event) {
  write_bill(facts, content, event);
  facts.enforced("claims", std::to_string(event.claims));
  facts.enforced("file_until", facts.time(event.lapses_at));
  write_findings(facts, content);
  write_claims(facts);
}

void write_next_bill(FactWriter& facts, const ClaimsAmend& content, const EncounterAmended& event) {
  write_bill(facts, content, event);
  write_findings(facts, content);
  write_changed_claims(facts, event.claims, write_claims(facts));
}

void write_file(FactWriter& facts, const ClaimsFile& content) {
  facts.enforced("encounter", content.encounter.hex());
  facts.enforced("subject", subject_text(content.filing.subject));
  facts.enforced("consent", content.filing.consent.hex());
  write_disclosure(facts, content.disclosure);
  write_claims(facts);
}

void write_amendment(FactWriter& facts, const ClaimsAmendDischarge& content,
                     const DischargeAmended& event) {
  facts.enforced("encounter", content.encounter.hex());
  facts.enforced("reporter", event.reporter.hex());
  facts.enforced("correction", event.taken_back ? "taken_back" : "too_late");
  write_changed_claims(facts, event.claims, 0);
}

}  // namespace

std::span<const FactHandler> claims_facts() {
  static constexpr FactHandler kHandlers[] = {
      {OperationKind::claims_report, decoded<write_report>},
      {OperationKind::claims_file, decoded<write_file>},
      {OperationKind::claims_amend_discharge, decoded<write_amendment>},
      {OperationKind::claims_amend, decoded<write_next_bill>},
  };
  return kHandlers;
}

}  // namespace baolian::contracts
