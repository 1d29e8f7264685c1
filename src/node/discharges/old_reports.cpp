#include "node/discharges/old_reports.h"

#include <algorithm>
#include <set>

#include "contracts/calendar.h"
#include "contracts/state_keys.h"
#include "node/base/attested_consents.h"
#include "node/store/commitment_openings.h"
#include "node/store/stored_bills.h"
#include "node/store/tables.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;

/// Another export of the same stay may have another time of day.
TimeMs earliest_report(const contracts::ClaimPayload& bill) {
  constexpr std::uint64_t kDayMs = 86'400'000;
  return TimeMs{bill.discharged.value - std::min(bill.discharged.value, kDayMs)};
}

/// The stays of the person that wait for a claim or a decision, and those whose bill an insurer has
/// requested since this discharge.
std::set<EncounterId> stays_since(const Services& services, const UnfiledEncounters& stays,
                                  const contracts::ClaimPayload& bill) {
  std::set<EncounterId> out;
  const auto add_claim = [&](const ClaimId& id) {
    const auto claim = contracts::find_claim(services.state(), id);
    if (claim) out.insert(claim->encounter);
  };
  const auto add_request = [&](const ledger::LogEntry&, const ledger::Operation& operation) {
    const auto request = contracts::content_of<contracts::RecordsRequest>(operation);
    if (!request || request->basis.kind != contracts::BasisKind::claim) return false;
    add_claim(contracts::id_cast<ClaimId>(request->basis.id));
    return false;
  };
  for (const auto& subject : services.subjects.subjects_of(bill.person.value)) {
    for (const UnfiledEncounter& stay : stays.of_subject(subject)) out.insert(stay.encounter);
    services.consents.for_each(subject, [&](const contracts::ConsentState& consent) {
      ledger::for_each_row(services.state(), keys::consent_claims(consent.terms.id),
                           [&](const auto& row) { add_claim(keys::last_id<ClaimId>(row.key)); });
    });
  }
  if (const auto care = services.subjects.subject(InstitutionId{}, bill.person.value)) {
    find_entry(services.chain,
               {ledger::LogKind::reads_of_subject, contracts::subject_log_id(*care)},
               contracts::RecordsRequest::kKind, add_request, earliest_report(bill));
  }
  return out;
}

}  // namespace

bool has_same_amounts(const Services& services, const contracts::EncounterState& report,
                      const contracts::ClaimPayload& bill) {
  const bool has_period = report.reported_at >= earliest_report(bill) &&
                          report.first_month == contracts::civil_month(bill.admitted_day) &&
                          report.last_month == contracts::civil_month(bill.discharged_day);
  if (!has_period) return false;
  std::multiset<std::uint64_t> reported;
  for (const InvoiceTag& tag : report.invoices) {
    const auto invoice = contracts::find_invoice(services.state(), tag, report.reporter);
    const auto opening = invoice ? services.openings.sum(invoice->reported) : std::nullopt;
    if (!opening) return false;
    reported.insert(opening->amount);
  }
  std::multiset<std::uint64_t> billed;
  for (const contracts::Invoice& invoice : bill.invoices) {
    const auto balance = contracts::initial_balance(invoice);
    billed.insert(balance ? *balance : 0);
  }
  return billed == reported;
}

bool is_old_copy(const Services& services, const UnfiledEncounters& stays,
                 const contracts::ClaimPayload& bill, const EncounterId& own) {
  std::set<EncounterId> found = stays_since(services, stays, bill);
  found.erase(own);
  return std::any_of(found.begin(), found.end(), [&](const EncounterId& id) {
    const auto report = contracts::find_encounter(services.state(), id);
    if (!report || report->reporter != services.self) return false;
    const auto hashes = services.store.find(kBills, report->record_list);
    if (hashes && !hashes->stripped.is_zero()) return false;
    const auto stay = stays.find(report->record_list, id, report->lapses_at);
    const bool has_days = !stay || (stay->admitted_day == bill.admitted_day &&
                                    stay->discharged_day == bill.discharged_day);
    return has_days && has_same_amounts(services, *report, bill);
  });
}

}  // namespace baolian::node
