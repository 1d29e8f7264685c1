/// DischargeReporter: reports a file again if another report was in its way, or if the network did
/// not take it.
#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "contracts/codes.h"
#include "node/claims/common/tag_scope.h"
#include "node/claims/hospital/discharges/call_history.h"
#include "node/claims/hospital/discharges/prepared_report.h"
#include "node/claims/hospital/discharges/stated_receipts.h"
#include "node/claims/hospital/discharges/stay_persons.h"
#include "node/claims/hospital/duplicates/bill_order.h"
#include "node/claims/hospital/duplicates/rejected_files.h"
#include "node/claims/hospital/duplicates/source_checks.h"
#include "node/claims/hospital/duplicates/unreported_files.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/runtime/scheduling/freed_memory.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/tables/office_tables.h"

namespace baolian::node {
namespace {

constexpr const char* kNetworkSilent = "the network does not answer";
constexpr const char* kInvoicesHeld = "insurers have not decided a reversed stay again";
constexpr std::uint64_t kUnsentPauseMs = 600'000;
/// For the insurers of a reversed stay to decide again.
constexpr auto kInvoicesFreeAfter = std::chrono::seconds(8);

/// All stays of a kept file, as rejected with this code.
std::vector<RejectedStay> stays_of(const Result<fhir::DischargeFile>& file,
                                   const std::string& code) {
  if (!file) return {{{}, "", code, {}, {}}};
  std::vector<RejectedStay> out = rejected_stays_of({{}, file->skipped, {}});
  for (const fhir::Discharge& one : file->discharges) {
    out.push_back({{}, one.payload.encounter_number, code, {}, {}});
  }
  return out;
}

/// A restore brings such a file back, but not the cancellation or correction that came after it.
bool is_from_backup(const Services& services, TimeMs arrived) {
  const auto gaps = or_throw(services.store.keys(kStoreGaps, std::nullopt, LocalStore::kAllRows));
  return std::ranges::any_of(gaps, [&](const StoreGap& gap) { return arrived < gap.second; });
}

/// Whether the stay lacks the receipt or the refund that came with a kept file.
bool lacks_statement(const Services& services, const CounterOptions& stated,
                     const DischargeOutcome& outcome) {
  if (stated.refund.value_or(0) > 0 && !outcome.is_corrected && !outcome.is_repeated) return true;
  if (!stated.paid) return false;
  const Result<bool> is_recorded = has_receipt(services, outcome.encounter, stated);
  return !is_recorded || !*is_recorded;
}

/// The invoices of those bills that the chain takes once insurers have decided again.
std::vector<InvoiceTag> awaited_invoices(const Services& services, const DischargeReport& report) {
  std::vector<InvoiceTag> out;
  for (const DischargeOutcome& one : report.outcomes) {
    for (const InvoiceTag& tag : one.taken_invoices) {
      if (waits_for_invoice(services, {tag})) out.push_back(tag);
    }
  }
  return out;
}

/// Whether the invoices of a refused bill have become free since.
bool is_freed(const Services& services, const DischargeOutcome& outcome) {
  const auto is_held = [&](const InvoiceTag& tag) {
    return contracts::find_invoice(services.state(), tag, services.self).has_value();
  };
  return !outcome.taken_invoices.empty() && std::ranges::none_of(outcome.taken_invoices, is_held);
}

/// Other files are not read a second time.
bool may_change_other_stays(const DischargeReport& report, const GateOptions& gate) {
  return gate.anyway || !gate.anyway_for.empty() ||
         std::ranges::count(report.outcomes, "rejected", &DischargeOutcome::outcome) > 0;
}

void reject_for_fault(DischargeOutcome& outcome, const BillFault& fault) {
  outcome.outcome = "rejected";
  outcome.code = kBillHasFaults;
  outcome.faults = {fault};
  outcome.message = faults_message(outcome.faults);
}

}  // namespace

Result<void> DischargeReporter::keep_refused(const Locked& locked, const fhir::Discharge& discharge,
                                             const std::optional<EarlierReport>& earlier,
                                             const Source& source) const {
  if (source.has_second_turn) return ok();
  note_missing_file(services_, stores_.reported, discharge, earlier);
  return gate_.keep_refused(locked, discharge, source.gate.sender);
}

/// For a stay without a report: true if this file or a later one cancels it. Older files may still
/// wait for the network, so the cancellation is kept.
Result<bool> DischargeReporter::refuse_cancelled(const Locked& locked,
                                                 const fhir::Discharge& discharge,
                                                 const Source& source, TimeMs latest,
                                                 DischargeOutcome& out) const {
  const contracts::ClaimPayload& bill = discharge.payload;
  const TimeMs cancelled = stores_.reported.cancelled_at(bill, latest);
  if (!bill.invoices.empty() && cancelled <= source.arrived) return false;
  TRY(const auto conflict, gate_.check_cancelled(locked, discharge, source.gate.sender));
  if (conflict) {
    reject_for_fault(out, *conflict);
    return true;
  }
  if (bill.invoices.empty()) {
    Changes changes;
    TRY(add_sender(services_, discharge, source.gate.sender, cancellation_key(services_, bill),
                   changes));
    services_.store.commit_later(std::move(changes));  // the next row follows with a sync
  }
  if (cancelled != TimeMs{})
    note_missing_file(services_, stores_.reported, discharge, std::nullopt);
  stores_.reported.keep_cancelled(bill, std::max(cancelled, source.arrived));
  gate_.keep_cancelled(locked, discharge);
  out.outcome = "rejected";
  out.code = std::string(contracts::code_name(contracts::Code::encounter_unknown));
  out.message = bill.invoices.empty()
                    ? "all invoices of the stay are cancelled, and no report of it is there to "
                      "reverse; a bill of this stay must now show that it is newer"
                    : "a newer file has cancelled this stay, so it is not reported";
  return true;
}

/// Whether the reported bill arrived after this file, and the file does not show that it is newer.
Result<bool> DischargeReporter::is_overtaken(const fhir::Discharge& discharge,
                                             const std::optional<EarlierReport>& earlier,
                                             const Source& source, TimeMs latest) const {
  if (!earlier || earlier->arrived <= source.arrived || earlier->arrived > latest || source.relayed)
    return false;
  TRY(const bool has_newer_calls,
      continues_calls(services_, discharge, earlier->state.record_list));
  if (has_newer_calls || !source.was_queued() || earlier->bill == Hash{}) return !has_newer_calls;
  TRY(const BillOrder order,
      order_of_file(services_, stores_.reported, discharge, source.gate.sender, earlier));
  return order > BillOrder::dated_later;
}

/// For a bill that is the reported one, or whose stay a newer file has reported.
Result<DischargeOutcome> DischargeReporter::answer_again(const Locked& locked,
                                                         const fhir::Discharge& discharge,
                                                         const ReportedStays::Place& place,
                                                         const Source& source, bool is_same,
                                                         bool is_newer) {
  const contracts::ClaimPayload& bill = discharge.payload;
  const EarlierReport& earlier = *place.earlier;
  DischargeOutcome out;
  if (!is_same) {
    if (source.gate.draft_arrived) return refuse(ApiCode::draft_outdated, kDraftReplaced);
    // Yet older files may share more with this version than with the newest one.
    stores_.reported.keep_version(place, bill, source.arrived + 1);
    TRY(const auto conflict, gate_.check_overtaken(locked, discharge, source.gate.sender, earlier));
    if (conflict) {
      out.encounter_number = bill.encounter_number;
      reject_for_fault(out, *conflict);
      return out;
    }
  }
  // Also the reported bill can come with a further cancellation.
  if (is_same) note_missing_file(services_, stores_.reported, discharge, earlier);
  if (source.made == nullptr) gate_.keep_cancelled(locked, discharge);
  // A file that is only sent again must not overtake its correction, which may still be kept.
  if (source.gate.anyway) stores_.reported.keep_repeated(earlier, source.arrived);
  if (!is_newer) TRY(confirm_report(earlier, bill));
  TRY(check_repeated(earlier, source));
  TRY(restate_receipt(services_, earlier, source.counter, source.was_queued() || is_newer));
  if (source.relayed)
    services_.store.put(kRelayedVersions, earlier.state.record_list, *source.relayed);
  out = first_result(earlier, bill);
  if (is_same && !is_newer) {
    const std::string note =
        correct_patient_name(services_, earlier.encounter, bill.person.value,
                             {discharge.patient_name, source.arrived, source.gate.anyway});
    if (!note.empty()) add_to_message(out.message, note);
  }
  if (is_same && source.made == nullptr) {
    Changes changes;
    TRY(raise_source_times(services_, discharge, changes));
    TRY(add_sender(services_, discharge, source.gate.sender,
                   senders_key(services_, earlier.state.record_list), changes));
    if (changes.size() > 0) services_.store.commit(std::move(changes));
  }
  if (is_same) return out;
  out.message = "a newer file has this stay; this is its result";
  out.problems.clear();
  return out;
}

void DischargeReporter::wait_for_invoices(const DischargeReport& report) const {
  const auto end = std::chrono::steady_clock::now() + kInvoicesFreeAfter;
  for (const DischargeOutcome& one : report.outcomes) {
    for (const InvoiceTag& tag : one.reversed.value_or(std::vector<InvoiceTag>())) {
      services_.submitter.wait_until(
          [&] { return !contracts::find_invoice(services_.state(), tag, services_.self); }, end);
    }
  }
}

/// Another report can overtake one of this file: another hospital's with the same invoice number
/// and no code, or this node's own from before a restart. The second attempt finds it on the chain.
/// It also reports a bill for the right person, after the first one has reversed the wrong stay.
Result<DischargeReport> DischargeReporter::report_file(Source source) {
  const auto is_unfinished = [](const DischargeOutcome& one) {
    return one.was_overtaken || one.reversed;
  };
  TagScope tags(services_);
  TRY(Reportable file, read_reportable(source, tags));
  source.gate.sender.is_batch = file.discharges.size() > 1;
  // Single bills come too often for it.
  if (file.discharges.size() > 10) return_freed_memory(source.content.size());
  // For both attempts: between them, a stay can be half corrected.
  TRY(const Locked locked, gate_.lock(file.discharges));
  auto out = report_once(locked, std::move(file), source);
  if (!out || std::ranges::none_of(out->outcomes, is_unfinished)) return out;
  wait_for_invoices(*out);
  Source second = source;
  second.counter.refund.reset();
  TagScope second_tags(services_);
  TRY(Reportable same_file, read_reportable(second, second_tags));
  TRY(DischargeReport again, report_once(locked, std::move(same_file), second));
  if (again.outcomes.size() != out->outcomes.size()) return out;
  for (std::size_t i = 0; i < out->outcomes.size(); ++i) {
    DischargeOutcome& outcome = out->outcomes[i];
    // The first attempt may have reversed the stay for which it rejected another bill.
    const bool is_taken_now =
        outcome.outcome == "rejected" && again.outcomes[i].outcome != "rejected";
    if (!is_unfinished(outcome) && !is_taken_now) continue;
    const bool was_reversed = outcome.reversed.has_value();
    outcome = std::move(again.outcomes[i]);
    if (!was_reversed) continue;
    outcome.is_corrected = true;
    outcome.message =
        wrong_person_note(source.counter.is_present) +
        (is_duplicate(outcome.code) ? ". Its invoice is free once that person's insurers have "
                                      "decided again; send this bill again then"
         : outcome.message.empty()  ? ""
                                    : "; " + outcome.message);
  }
  return out;
}

/// The time of arrival, as which a file is kept. A file that is dated before a kept one counts as
/// the first, or the queue would begin with it and report it.
Result<TimeMs> DischargeReporter::place_in_queue(const Source& source) const {
  TimeMs out = source.arrived;
  const auto file = read_source(source);
  TRY(const auto first, stores_.unsent.arrival_of(source.content, source.base_cost_item));
  if (!file || first) return out;
  const std::vector<UnsentDischarges::File> kept = stores_.unsent.files();
  Changes changes;
  for (const fhir::Discharge& one : file->discharges) {
    const Salt key = name_of(services_, one.payload.encounter_number, "senders of kept files");
    TRY(const BillOrder of_kept, order_of_version(services_, key, one, source.gate.sender));
    if (of_kept == BillOrder::newer && !kept.empty())
      out = std::min(out, TimeMs{kept.back().arrived.value - 1});
    TRY(add_sender(services_, one, source.gate.sender, key, changes));
  }
  if (changes.size() > 0) services_.store.commit(std::move(changes));
  return out;
}

Result<DischargeReport> DischargeReporter::report_or_keep(Source source) {
  const GateOptions& gate = source.gate;
  if (gate.draft_arrived) source.picked = std::exchange(source.arrived, *gate.draft_arrived);
  if (!gate.anyway && gate.anyway_for.empty()) {
    // A kept file that is only sent again must not overtake the corrections that came after it.
    TRY(const auto first, stores_.unsent.arrival_of(source.content, source.base_cost_item));
    source.arrived = first.value_or(source.arrived);
  }
  auto out = report_file(source);
  const bool is_answered = out || (out.error().code != Errc::busy && !is_unanswered(out.error()));
  if (out ? may_change_other_stays(*out, gate) : !is_answered) {
    const UnreportedFile file(services_, stores_.reported, source.content, gate.sender);
    if (auto read = read_source(source))
      TRY(out ? file.note_outcomes(*std::move(read), *out) : file.note_failed(*std::move(read)));
  }
  if (out || !is_unanswered(out.error())) {
    // The report counts also if the list cannot be read; the node's warning stays then.
    if (is_answered) (void)close_answered(services_, source.content, out, gate.sender.is_selected);
    return out;
  }
  if (source.counter.is_present && source.counter.refund) return out;
  // A kept file does not record this confirmation.
  if (source.counter.is_refund_confirmed && (source.counter.refund || source.counter.paid))
    return out;
  // A file waits with one statement. Whether another one may replace it depends on the bill.
  TRY(const CounterOptions waiting, kept_statement(services_, source.content));
  if ((waiting.paid || waiting.refund) && (source.counter.paid || source.counter.refund) &&
      (waiting.paid != source.counter.paid || waiting.refund != source.counter.refund)) {
    return fail(Errc::busy,
                "nothing was done. This file waits for the network with another receipt or refund. "
                "Send it again when the node is ready");
  }
  // Only the counter finds these faults, so they would not stop the kept file.
  if (!gate.found.empty()) return out;
  // A kept file does not record the confirmed stay, so that stay would be rejected unnoticed.
  if (!gate.anyway && !gate.anyway_for.empty()) return out;
  keep_statement(services_, source.content, source.counter);
  TRY(const TimeMs place, place_in_queue(source));
  if (!stores_.unsent.keep(source.content, source.base_cost_item, place, gate.sender,
                           gate.anyway)) {
    return out;
  }
  sender_.wake_at(services_.clock() + kUnsentEveryMs);
  return fail(Errc::not_certified,
              "the network has not answered in time. This node keeps the file and reports it as "
              "soon as the network answers; the same file sent again shows the result (" +
                  cause_of(out.error()) + ")");
}

Result<DischargeReport> DischargeReporter::report(
    std::string_view file, fhir::BaseCostItem base_cost_item, const Result<void>& network,
    std::uint64_t wait_ms, const CounterOptions& counter, const GateOptions& gate) {
  return report_or_keep({file, base_cost_item, services_.clock(), network,
                         std::max(wait_ms, kWaitMs), counter, nullptr, gate});
}

Result<DischargeReport> DischargeReporter::settle(std::string_view file,
                                                  fhir::BaseCostItem base_cost_item,
                                                  const Result<void>& network,
                                                  CounterOptions counter, const GateOptions& gate) {
  counter.is_present = true;
  Source source{file, base_cost_item, services_.clock(), network, kWaitMs, counter};
  source.gate = gate;
  return report_or_keep(std::move(source));
}

Result<DischargeReport> DischargeReporter::reverse_stay(const EncounterId& stay,
                                                        const contracts::ClaimPayload& bill,
                                                        const Result<void>& network,
                                                        const CounterOptions& counter,
                                                        const MemberId& member) {
  fhir::Discharge reversal = reversal_of(bill, bill.person.value);
  reversal.has_bill = reversal.is_reversed = true;
  TagScope tags(services_);
  TRY(ask_for_stays(services_, {reversal}, tags));
  const TimeMs now = services_.clock();
  const auto earlier = stores_.reported.place_of(reversal.payload, {}, now).earlier;
  if (!earlier || earlier->encounter != stay) {
    return fail(Errc::request_conflict,
                "another stay has the same number, person and time; send this one's bill with "
                "its invoices cancelled");
  }
  Source source{"", fhir::BaseCostItem::leave_out, now, network, kWaitMs, counter, &reversal};
  source.gate.sender.member = member;
  return report_file(source);
}

Result<DischargeOutcome> DischargeReporter::relay(const fhir::Discharge& discharge,
                                                  std::uint32_t version,
                                                  const CounterOptions& counter) {
  Source source{"", fhir::BaseCostItem::leave_out, services_.clock()};
  source.counter = counter;
  source.made = &discharge;
  source.relayed = version;
  TRY(DischargeReport report, report_file(source));
  return std::move(report.outcomes.front());
}

/// Each attempt seals the bills again. So it waits until there are new blocks, or until the node
/// knows no reason why the network should not answer.
Next DischargeReporter::send_unsent() {
  std::vector<UnsentDischarges::File> files = stores_.unsent.files();
  if (files.empty()) return Next::done();
  // A node that has just started is not connected yet.
  const TimeMs first = started_ + kUnsentEveryMs;
  if (!Backoff::is_due(first.value, services_.clock().value, kUnsentEveryMs))
    return Next::at(first);
  const Height height = services_.chain.certified_height();
  const bool may_succeed = height > failed_at_ || services_.submitter.warnings().empty() ||
                           services_.clock() >= next_attempt_;
  if (!may_succeed) return Next::retry(kNetworkSilent);
  Next next = Next::done();
  const std::size_t count = files.size();
  for (std::size_t i = 0; i < files.size() && !services_.reconciler.stopping(); ++i) {
    const UnsentDischarges::File file = files[i];
    // One free invoice is reason enough, or a silent insurer would hold back the bills of others.
    const auto is_held = [&](const InvoiceTag& tag) { return waits_for_invoice(services_, {tag}); };
    if (awaited_.contains(file.name) && std::ranges::all_of(awaited_[file.name], is_held)) {
      next = Next::retry(kInvoicesHeld);
      continue;
    }
    awaited_.erase(file.name);
    const auto content = stores_.unsent.content(file);
    const auto stated = content ? kept_statement(services_, as_text(content->view()))
                                : Result<CounterOptions>(content.error());
    if (!stated) {
      spdlog::error("the discharges in unsent-discharges/{}.sealed cannot be read: {}", file.name,
                    errc_name(stated.error().code));
      continue;
    }
    Source source{as_text(content->view()), file.base_cost_item, file.arrived};
    source.counter = *stated;
    source.gate = {.anyway = file.anyway, .sender = file.sender};
    source.has_second_turn = i + 1 < count;
    if (is_from_backup(services_, file.arrived)) {
      end_kept(file, source, stays_of(read_source(source), "versions_unknown"));
      continue;
    }
    const auto report = report_file(source);
    if (!report && report.error().code == Errc::busy) {
      next = Next::retry("a stay of a kept file is busy");
      continue;
    }
    if (!report && (is_unanswered(report.error()) || services_.reconciler.stopping())) {
      failed_at_ = services_.chain.certified_height();
      next_attempt_ = services_.clock() + kUnsentPauseMs;
      return Next::retry(kNetworkSilent);
    }
    if (auto awaited = report ? awaited_invoices(services_, *report) : std::vector<InvoiceTag>();
        !awaited.empty()) {
      spdlog::warn("a kept discharge waits until insurers have decided a reversed stay again");
      awaited_[file.name] = std::move(awaited);
      next = Next::retry(kInvoicesHeld);
      continue;
    }
    // An older file may correct the stay that has an invoice of this one by mistake, or remove
    // the cause of a fault. So this file has a second turn after all older ones.
    const auto may_pass = [&](const DischargeOutcome& one) {
      return (is_duplicate(one.code) || one.code == kBillHasFaults) &&
             (i + 1 < count || is_freed(services_, one));
    };
    if (report && i < count && std::ranges::any_of(report->outcomes, may_pass)) {
      files.insert(files.begin() + static_cast<std::ptrdiff_t>(count), file);
      continue;
    }
    end_kept(file, source, note_result(source, report));
  }
  return next;
}

/// The client of a kept file has gone. Returns the stays that are not reported.
std::vector<RejectedStay> DischargeReporter::note_result(
    const Source& source, const Result<DischargeReport>& report) const {
  if (report && may_change_other_stays(*report, source.gate)) {
    const UnreportedFile file(services_, stores_.reported, source.content, source.gate.sender);
    DischargeReport unanswered = *report;
    if (auto read = read_source(source)) (void)file.note_outcomes(*std::move(read), unanswered);
  }
  std::vector<RejectedStay> rejected =
      report ? rejected_stays_of(*report)
             : stays_of(read_source(source), std::string(errc_name(report.error().code)));
  if (report && rejected.empty() && report->outcomes.size() == 1 &&
      lacks_statement(services_, source.counter, report->outcomes[0])) {
    spdlog::warn("the receipt or refund of a kept discharge was left out; see `counter show`");
    Changes changes;
    changes.put(kUnrecordedStatements, report->outcomes[0].encounter, source.counter.paid_at);
    changes.put(kCounterStays, report->outcomes[0].encounter, Mark());
    services_.store.commit(std::move(changes));
  }
  if (report) {
    const auto reported = std::ranges::count_if(
        report->outcomes, [](const DischargeOutcome& one) { return one.outcome != "rejected"; });
    if (reported > 0) {
      spdlog::info("{} discharges that waited for the network were reported", reported);
    }
  }
  return rejected;
}

/// Numbers of stays do not belong in the log.
void DischargeReporter::end_kept(const UnsentDischarges::File& file, const Source& source,
                                 std::vector<RejectedStay> rejected) const {
  std::map<std::string, std::size_t> counts;
  for (const RejectedStay& one : rejected) ++counts[one.code];
  for (const auto& [code, count] : counts) {
    spdlog::warn("{} discharges that waited for the network were refused with {}", count, code);
  }
  list_rejected(services_, source.content, source.arrived, std::move(rejected));
  stores_.unsent.forget(file);
  forget_statement(services_, source.content);
}

}  // namespace baolian::node
