#include "node/claims/hospital/drafts/draft_state.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "node/claims/hospital/discharges/bill_gate.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/records/access/search_words.h"
#include "node/runtime/base/refusal.h"

namespace baolian::node {
namespace {

/// `Row`: KeptDraft or OtherVersion.
template <typename Row>
StayFacts person_and_days(const Services& services, const Row& row) {
  StayFacts out;
  out.person = row.person;
  out.admitted_day = row.admitted_day;
  out.discharged_day = row.discharged_day;
  set_times(services, row.times, out);
  return out;
}

/// For two bills with one stay number. A hospital may use the number again for a later stay. But
/// if two persons have it at one time, one of them is a mistake.
bool is_at_one_time(const StayFacts& one, StayFacts other) {
  other.person = one.person;
  return has_same_time(one, other);
}

}  // namespace

bool has_expired(const Services& services, const KeptDraft& draft) {
  return draft.arrived + kDraftLifeMs < services.clock();
}

bool are_of_one_stay(const Services& services, const KeptDraft& one, const KeptDraft& other) {
  const auto is_shared = [&](const DraftInvoice& invoice) {
    return std::ranges::count(other.invoices, invoice.number, &DraftInvoice::number) > 0 ||
           std::ranges::count(other.void_invoices, invoice.number, &DraftInvoice::number) > 0;
  };
  return is_at_one_time(person_and_days(services, one), person_and_days(services, other)) ||
         std::ranges::any_of(one.invoices, is_shared) ||
         std::ranges::any_of(one.void_invoices, is_shared);
}

bool is_draft_of(const Services& services, const ReportedStays& reported, const KeptDraft& draft,
                 const EarlierReport& report) {
  const auto is_shared = [&](const DraftInvoice& invoice) {
    return report.bill && reported.has_invoice(*report.bill, invoice.number);
  };
  return report.bill == draft.bill ||
         is_at_one_time(person_and_days(services, draft),
                        reported.facts_of_report(report.encounter, report.state)) ||
         std::ranges::any_of(draft.invoices, is_shared) ||
         std::ranges::any_of(draft.void_invoices, is_shared);
}

Result<DraftState> state_of_draft(const Services& services, const ReportedStays& reported,
                                  const KeptDraft& draft) {
  DraftState out = draft.is_reversal ? DraftState::cancelled : DraftState::waiting;
  bool is_reported = false;
  bool is_outdated = false;
  TRY(const std::vector<Hash> stays, stays_with_number(services, draft.number));
  for (const Hash& id : stays) {
    const auto report = reported.report_of(contracts::id_cast<EncounterId>(id));
    if (!report || report->state.reporter != services.self) continue;
    // A reversal has no invoice by which to find a stay whose days differ, so a clerk looks at it.
    out = DraftState::waiting;
    if (!is_draft_of(services, reported, draft, *report)) continue;
    const StayFacts other = reported.facts_of_report(report->encounter, report->state);
    const bool is_same = report->bill == draft.bill;
    if (other.person == draft.person &&
        contracts::is_erased(services.state(), report->state.payload.record)) {
      return DraftState::erased;
    }
    const contracts::RecordRef bill{report->state.payload.record, report->state.payload.version};
    const bool renames = is_same && report->arrived < draft.arrived &&
                         corrects_name(services, bill, {draft.name, draft.arrived});
    is_reported = is_reported || (is_same && !renames);
    if (report->arrived <= draft.arrived || other.person != draft.person) continue;
    TRY(const auto totals, services.store.get(kBillTotals, report->state.record_list));
    const bool was_reported = totals && std::ranges::count(totals->bills, draft.bill) > 0;
    is_outdated = is_outdated || was_reported || !draft.is_final;
  }
  if (is_reported) return DraftState::reported;
  return is_outdated ? DraftState::outdated : out;
}

Result<bool> was_cancelled_since(const Services& services, const KeptDraft& draft) {
  TRY(const auto rows,
      services.store.scan_of(kOtherVersions, cancelled_name(services, draft.number)));
  return std::ranges::any_of(rows, [&](const auto& row) {
    return row.value.until > draft.arrived &&
           has_same_time(person_and_days(services, draft), person_and_days(services, row.value));
  });
}

Error ended_draft_error(DraftState state) {
  if (state == DraftState::erased) {
    return refuse(Errc::rejected, contracts::Code::record_erased,
                  "the stay of this draft was erased at the person's request");
  }
  if (state == DraftState::outdated) return refuse(ApiCode::draft_outdated, kDraftReplaced);
  return refuse(ApiCode::draft_outdated, state == DraftState::reported
                                             ? "this draft is reported already; open its stay"
                                             : "this draft was discarded; nothing was done");
}

Result<DraftRow> find_draft(const Services& services, const DraftId& id) {
  TRY(const auto keys, services.store.keys(kDrafts, std::nullopt, LocalStore::kAllRows));
  if (const auto key = std::ranges::find(keys, id, &DraftKey::second); key != keys.end()) {
    TRY(auto draft, services.store.get(kDrafts, *key));
    if (draft && !has_expired(services, *draft)) return DraftRow{*key, *std::move(draft)};
  }
  TRY(const auto ended, services.store.get(kEndedDrafts, id));
  if (ended) return ended_draft_error(ended->state);
  return fail(Errc::not_found, "no draft has this id, or it has expired");
}

}  // namespace baolian::node
