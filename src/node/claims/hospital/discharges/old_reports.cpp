#include "node/claims/hospital/discharges/old_reports.h"

#include <algorithm>
#include <set>

#include "contracts/calendar.h"
#include "contracts/state_keys.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/base/attested_consents.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/store/tables.h"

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
  const Person person = services.pseudonyms.known(bill.person.value);
  for (const auto& subject : person.lasting()) {
    for (const UnfiledEncounter& stay : stays.of_subject(subject)) out.insert(stay.encounter);
    services.consents.for_each(subject, [&](const contracts::ConsentState& consent) {
      ledger::for_each_row(services.state(), keys::consent_claims(consent.terms.id),
                           [&](const auto& row) { add_claim(keys::last_id<ClaimId>(row.key)); });
    });
  }
  std::set<contracts::SubjectId> visits;
  if (const auto old = services.subjects.subject(kCare, person.number)) visits.insert(*old);
  if (const auto visit = person.visit(bill.admitted_day)) visits.insert(*visit);
  for (const contracts::SubjectId& care : visits) {
    find_entry(services.chain, {ledger::LogKind::reads_of_subject, contracts::subject_log_id(care)},
               contracts::RecordsRequest::kKind, add_request, earliest_report(bill));
  }
  return out;
}

/// Whether the day tags of a filed report are those of this bill. They are on the chain, so they
/// tell the period also of a stay whose rows are gone.
bool has_tagged_days(const Services& services, const contracts::EncounterState& report,
                     const contracts::ClaimPayload& bill) {
  const Person person = services.pseudonyms.known(bill.person.value);
  const auto is_reported = [&](const DayTag& tag) {
    return std::ranges::count(report.day_tags, tag) > 0;
  };
  const auto has_day = [&](std::uint32_t day) {
    // The report may be older than the evaluators' keys of this day.
    if (services.subjects.can_tag() && is_reported(services.subjects.day_tag(person.number, day))) {
      return true;
    }
    const auto tags = person.day_tags(day, day);
    return tags && std::ranges::any_of(*tags, is_reported);
  };
  return has_day(bill.admitted_day) && has_day(bill.discharged_day) &&
         !has_day(bill.admitted_day - 1) && !has_day(bill.discharged_day + 1);
}

/// Whether the bill was lost with a disk, and no decision has brought its amounts back.
bool lacks_amounts(const Services& services, const contracts::EncounterState& report) {
  return !services.records.contains({report.payload.record, report.payload.version}) &&
         std::ranges::any_of(report.invoices, [&](const InvoiceTag& tag) {
           const auto invoice = contracts::find_invoice(services.state(), tag, report.reporter);
           return invoice && !services.openings.sum(invoice->reported);
         });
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
    const auto hashes = or_throw(services.store.get(kBills, report->record_list));
    if (hashes && !hashes->stripped.is_zero()) return false;
    if (!has_same_amounts(services, *report, bill) && !lacks_amounts(services, *report)) {
      return false;
    }
    // Months are not enough: equal bills on other days are ordinary, as in dialysis.
    const auto stay = stays.find(report->record_list, id, report->lapses_at);
    return (stay && stay->admitted_day == bill.admitted_day &&
            stay->discharged_day == bill.discharged_day) ||
           has_tagged_days(services, *report, bill);
  });
}

}  // namespace baolian::node
