#include "node/claims/hospital/drafts/draft_conflicts.h"

#include <algorithm>
#include <string>
#include <utility>

#include "node/claims/hospital/discharges/call_history.h"
#include "node/claims/hospital/duplicates/source_checks.h"
#include "node/records/access/search_words.h"

namespace baolian::node {
namespace {

std::size_t shared_draft_invoices(const std::vector<DraftInvoice>& some,
                                  const std::vector<DraftInvoice>& others) {
  return static_cast<std::size_t>(std::ranges::count_if(some, [&](const DraftInvoice& one) {
    return std::ranges::count(others, one.number, &DraftInvoice::number) > 0;
  }));
}

Result<std::vector<KeptDraft>> unreported_drafts(const Services& services,
                                                 const ReportedStays& reported,
                                                 const std::string& number,
                                                 bool with_expired = false) {
  TRY(auto rows, services.store.scan_of(kDrafts, name_of(services, number, "drafts")));
  std::vector<KeptDraft> out;
  for (DraftRow& row : rows) {
    if (!row.value.is_final || (!with_expired && has_expired(services, row.value))) continue;
    TRY(const DraftState state, state_of_draft(services, reported, row.value));
    if (state == DraftState::waiting || state == DraftState::cancelled)
      out.push_back(std::move(row.value));
  }
  return out;
}

/// Whether the stay got a bill or cancellation while the draft waited, which it does not succeed.
Result<bool> was_draft_passed_over(const Services& services, const ReportedStays& reported,
                                   const KeptDraft& draft, const fhir::Discharge& discharge,
                                   const std::optional<EarlierReport>& earlier) {
  if (!earlier) return was_cancelled_since(services, draft);
  if (earlier->arrived <= draft.arrived) return false;
  TRY(const bool is_newer, continues_calls(services, discharge, earlier->state.record_list));
  return !is_newer && std::ranges::none_of(draft.void_invoices, [&](const DraftInvoice& one) {
    return earlier->bill && reported.has_invoice(*earlier->bill, one.number) &&
           shared_draft_invoices({one}, draft.invoices) == 0;
  });
}

/// Whether `next` is dated before the draft, or cancels another issue of the draft's invoices.
bool may_precede(const KeptDraft& next, const KeptDraft& draft) {
  if (next.source.exported != TimeMs{} && next.source.exported < draft.source.exported) return true;
  std::uint64_t cancelled = 0;
  for (const DraftInvoice& one : draft.invoices) {
    const auto found =
        std::ranges::find(next.source.cancelled, one.number, &CancelledInvoice::number);
    if (found == next.source.cancelled.end()) return false;
    cancelled += found->total;
  }
  return cancelled != draft.total;
}

}  // namespace

KeptDraft as_draft(const Services& services, const fhir::Discharge& read) {
  KeptDraft out;
  out.arrived = services.clock();
  const contracts::ClaimPayload& bill = read.payload;
  const StayFacts facts = outline_of(services, bill, read.numbered_by_id);
  out.bill = hashes_of(bill).bill;
  out.number = bill.encounter_number;
  out.person = facts.person;
  out.name = read.patient_name;
  out.admitted_day = bill.admitted_day;
  out.discharged_day = bill.discharged_day;
  out.times = {{}, bill.admitted, bill.discharged};
  for (const std::string& number : facts.numbers) out.invoices.push_back({number});
  for (const contracts::Invoice& invoice : bill.invoices) {
    out.total += std::min(invoice.total.value_or(0), UINT64_MAX - out.total);
  }
  out.is_reversal = bill.invoices.empty();
  out.is_final = true;
  for (const std::string& number : read.void_invoices)
    out.void_invoices.push_back({bare_number(number)});
  for (const std::string& call : read.calls) out.calls.push_back({call});
  out.source.exported = export_time(services, read);
  for (const auto& [number, total] : cancelled_totals(read))
    out.source.cancelled.push_back({bare_number(number), total});
  return out;
}

bool has_same_content(const KeptDraft& one, const KeptDraft& other) {
  return one.bill == other.bill && one.name == other.name && one.is_final == other.is_final &&
         std::ranges::equal(one.calls, other.calls, {}, &KeptCall::name, &KeptCall::name) &&
         std::ranges::equal(one.void_invoices, other.void_invoices, {}, &DraftInvoice::number,
                            &DraftInvoice::number);
}

bool succeeds(const KeptDraft& next, const KeptDraft& draft) {
  if (next.person != draft.person) return false;
  // An estimate cannot be settled, so any later bill replaces it.
  if (!draft.is_final || !next.is_final) return !draft.is_final;
  if (!next.calls.empty() && !draft.calls.empty()) {
    return next.calls.size() > draft.calls.size() &&
           std::ranges::includes(next.calls, draft.calls, {}, &KeptCall::name, &KeptCall::name);
  }
  const auto& replaced = draft.is_reversal ? draft.void_invoices : draft.invoices;
  // A number that is issued again does not show which issue was cancelled.
  return next.bill != draft.bill && !replaced.empty() && !may_precede(next, draft) &&
         shared_draft_invoices(replaced, next.void_invoices) == replaced.size() &&
         shared_draft_invoices(next.invoices, draft.void_invoices) == 0 &&
         shared_draft_invoices(draft.invoices, draft.void_invoices) == 0 &&
         shared_draft_invoices(next.invoices, draft.invoices) == 0;
}

Result<std::vector<KeptDraft>> conflicting_drafts(const Services& services,
                                                  const ReportedStays& reported,
                                                  const KeptDraft& bill) {
  TRY(auto out, unreported_drafts(services, reported, bill.number));
  std::erase_if(out, [&](const KeptDraft& one) {
    const bool is_equal = one.bill == bill.bill && (one.name == bill.name || one.name.empty());
    // A reversal of the wrong person's stay makes room for the right person's bill.
    const bool makes_room = one.person != bill.person && (one.is_reversal || bill.is_reversal);
    return is_equal || makes_room || !are_of_one_stay(services, bill, one) || succeeds(bill, one) ||
           (!bill.is_final && one.person == bill.person);
  });
  return out;
}

Result<std::optional<BillFault>> draft_fault(const Services& services,
                                             const ReportedStays& reported,
                                             const fhir::Discharge& discharge,
                                             const std::optional<EarlierReport>& earlier) {
  TRY(const auto drafts, unreported_drafts(services, reported, discharge.payload.encounter_number));
  if (drafts.empty()) return std::optional<BillFault>();
  const KeptDraft bill = as_draft(services, discharge);
  TRY(const auto rivals, conflicting_drafts(services, reported, bill));
  if (!rivals.empty()) {
    return std::optional(
        BillFault{"draft_conflict",
                  "the billing system has sent a different bill or a cancellation for this stay "
                  "number. Check which is right, and discard a wrong draft",
                  "收费系统就该住院号另发来一份不同的账单或冲红；"
                  "请核实以哪份为准，并移除有误的待结算账单"});
  }
  for (const KeptDraft& draft : drafts) {
    if (draft.bill != bill.bill) continue;
    TRY(const bool is_passed, was_draft_passed_over(services, reported, draft, discharge, earlier));
    if (!is_passed) continue;
    return std::optional(BillFault{
        "draft_conflict",
        "while this draft waited, its stay got another bill or was cancelled. Check which is right",
        "该账单待结算期间，本次就诊已另行上报或冲红；请核实以哪份为准"});
  }
  return std::optional<BillFault>();
}

Result<void> end_succeeded_drafts(const Services& services, const fhir::Discharge& discharge) {
  TRY(const auto rows,
      services.store.scan_of(kDrafts,
                             name_of(services, discharge.payload.encounter_number, "drafts")));
  if (rows.empty()) return ok();
  const KeptDraft bill = as_draft(services, discharge);
  Changes changes;
  for (const DraftRow& row : rows) {
    if (!are_of_one_stay(services, bill, row.value) || !succeeds(bill, row.value)) continue;
    erase_draft(row.key, changes);
    changes.put(kEndedDrafts, row.key.second, {{}, DraftState::outdated, bill.arrived});
  }
  if (changes.size() > 0) services.store.commit(std::move(changes));
  return ok();
}

Result<std::vector<EarlierReport>> reports_of_draft(const Services& services,
                                                    const ReportedStays& reported,
                                                    const KeptDraft& draft) {
  std::vector<EarlierReport> out;
  if (!draft.is_final) return out;
  TRY(const std::vector<Hash> stays, stays_with_number(services, draft.number));
  for (const Hash& id : stays) {
    auto report = reported.report_of(contracts::id_cast<EncounterId>(id));
    if (report && report->state.reporter == services.self &&
        is_draft_of(services, reported, draft, *report))
      out.push_back(*std::move(report));
  }
  return out;
}

Result<bool> has_waiting_draft(const Services& services, const ReportedStays& reported,
                               const EncounterId& stay, const std::string& number) {
  // An expired draft counts until DraftBills::remove_ended() has put an entry in its place.
  TRY(const auto drafts, unreported_drafts(services, reported, number, /*with_expired=*/true));
  const auto report = drafts.empty() ? std::nullopt : reported.report_of(stay);
  return report && std::ranges::any_of(drafts, [&](const KeptDraft& draft) {
           return is_draft_of(services, reported, draft, *report);
         });
}

}  // namespace baolian::node
