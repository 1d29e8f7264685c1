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
void write_claims(FactWriter& facts) {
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
}

void write_report(FactWriter& facts, const ClaimsReport& content, const Reported& event) {
  const std::string by = institution_text(event.reporter);
  facts.enforced("encounter", event.encounter.hex());
  facts.enforced("reporter", event.reporter.hex());
  facts.stated("report_kind", name_text(content.kind), by);
  facts.stated("first_month", civil_month_text(content.first_month), by);
  facts.stated("last_month", civil_month_text(content.last_month), by);
  facts.enforced("payload", record_text({content.payload.record, content.payload.version}));
  facts.stated("payload_commitment", content.payload.commitment.hex(), by);
  facts.enforced("invoices", std::to_string(content.invoices.size()));
  facts.enforced("claims", std::to_string(event.claims));
  facts.enforced("file_until", facts.time(event.lapses_at));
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
  if (content.disclosure) write_disclosure(facts, *content.disclosure);
  write_claims(facts);
}

void write_file(FactWriter& facts, const ClaimsFile& content) {
  facts.enforced("encounter", content.encounter.hex());
  facts.enforced("subject", subject_text(content.filing.subject));
  facts.enforced("consent", content.filing.consent.hex());
  write_disclosure(facts, content.disclosure);
  write_claims(facts);
}

/// Adds a line for each claim. Its number is also that of the entry in the claim's log.
void write_amendment(FactWriter& facts, const ClaimsAmendDischarge& content,
                     const DischargeAmended& event) {
  facts.enforced("encounter", content.encounter.hex());
  facts.enforced("reporter", event.reporter.hex());
  facts.enforced("correction", event.taken_back ? "taken_back" : "too_late");
  std::uint16_t line = 0;
  for (const WithdrawnClaim& claim : event.claims) {
    facts.set_line(line++);
    facts.enforced("claim", claim.claim.hex());
    facts.enforced("insurer", claim.insurer.hex());
  }
  facts.set_line(std::nullopt);
}

}  // namespace

std::span<const FactHandler> claims_facts() {
  static constexpr FactHandler kHandlers[] = {
      {OperationKind::claims_report, decoded<write_report>},
      {OperationKind::claims_file, decoded<write_file>},
      {OperationKind::claims_amend_discharge, decoded<write_amendment>},
  };
  return kHandlers;
}

}  // namespace baolian::contracts
