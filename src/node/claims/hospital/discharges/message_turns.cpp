/// DischargeReporter: stores a message, and gives each of its stays its turn in the inbox.
#include <algorithm>
#include <chrono>
#include <utility>

#include "contracts/claims/encounter_id.h"
#include "node/claims/common/tag_scope.h"
#include "node/claims/hospital/counter/exported_stays.h"
#include "node/claims/hospital/discharges/other_stays.h"
#include "node/claims/hospital/discharges/prepared_report.h"
#include "node/claims/hospital/discharges/stay_persons.h"
#include "node/claims/hospital/duplicates/source_checks.h"
#include "node/claims/hospital/outlets/outlet_stays.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/search_words.h"
#include "node/runtime/base/staff_log.h"
#include "node/runtime/scheduling/freed_memory.h"
#include "node/runtime/store/restores.h"

namespace baolian::node {
namespace {

/// For the insurers of a reversed stay to decide again.
constexpr auto kInvoicesFreeAfter = std::chrono::seconds(8);
/// For the same bill of a report that takes no corrections.
constexpr const char* kReportedBefore = "encounter_already_reported";
constexpr auto kSameMessageWait = std::chrono::seconds(10);
constexpr const char* kSameMessageBusy =
    "another request reports this file, and waits for the network";

/// Whether the same attempt can succeed later.
bool is_passing_error(const Error& error) {
  return is_unanswered(error) || error.code == Errc::busy;
}

std::string code_of_error(const Error& error) {
  const std::string_view name = refusal_name(error);
  return std::string(name.empty() ? errc_name(error.code) : name);
}

Result<void> check_one_stay(const MessageOptions& options, const fhir::DischargeFile& file) {
  const std::size_t stays = file.discharges.size() + file.skipped.size();
  if (stays <= 1 || (!options.paid && !options.refund && !options.bill_version)) return ok();
  if (!file.skipped.empty() && file.skipped.back().is_lost_end) return file.skipped.back().error;
  return fail(Errc::bad_argument,
              "a payment, refund or bill version is for one stay, and this file has " +
                  std::to_string(stays) + "; send each stay alone");
}

/// An outlet gets the error of a file that cannot be read. The staff of its clearing centre need to
/// know only if the file may correct a reported bill.
bool is_outlets_concern(const Services& services, const InboxMessage& message) {
  const auto is_unread_and_new = [&](const MessageStay& one) {
    return !one.error.empty() && one.stay.is_zero() &&
           or_throw(stays_with_number(services, one.number)).empty();
  };
  return regions::outlet_of_member(services, message.options.sender) && !message.stays.empty() &&
         std::ranges::all_of(message.stays, is_unread_and_new);
}

void note_update_time(const Services& services, std::string_view file, InboxMessage& message) {
  if (std::ranges::any_of(message.stays, [](const auto& one) { return !one.error.empty(); }))
    message.updated = update_time(services, file, message.arrived);
}

void note_read(const Result<fhir::DischargeFile>& read, InboxMessage& message) {
  if (!read) return note_unread({{"", read.error(), /*has_bill=*/true}}, {}, message);
  note_unread(read->skipped, read->discharges, message);
  message.lacks_end_mark = std::ranges::any_of(read->discharges, &fhir::Discharge::lacks_end_mark);
}

MessageStay& stay_in_message(InboxMessage& message, const Hash& bill) {
  const auto found = std::ranges::find(message.stays, bill, &MessageStay::bill);
  return found != message.stays.end() ? *found : message.stays.emplace_back();
}

/// Another report has taken the tag under which the bill waited, or is more like it.
Result<void> leave_stay(const Services& services, const MessageStay& before, const Hash& id,
                        Changes& changes) {
  TRY(StayInbox inbox, stay_inbox(services, before.stay));
  std::erase_if(inbox.entries, [&](const InboxEntry& one) {
    return one.message == id && one.says.version == before.version &&
           one.says.bill != inbox.reported;
  });
  put_stay_inbox(services, before.stay, std::move(inbox), changes);
  return ok();
}

BillRefusal refusal_of(const Services& services, const Hash& bill,
                       const DischargeOutcome& outcome) {
  BillRefusal out{
      .bill = bill,
      .faults = {{outcome.code, reason_text(fail(Errc::rejected, outcome.message)), ""}}};
  for (const InvoiceTag& tag : outcome.taken_invoices) {
    if (waits_for_invoice(services, {tag})) out.awaited.push_back(tag);
  }
  return out;
}

/// Whether a stay without a report has a bill that is no ordinary visit.
Result<bool> has_bill_of_other_kind(const Services& services, const EncounterId& stay) {
  if (services.store.has(kOrdinaryVisits, stay)) return false;
  TRY(const StayInbox inbox, stay_inbox(services, stay));
  return std::ranges::any_of(inbox.entries, [](const InboxEntry& one) {
    return one.takes_part() && !one.says.is_cancellation();
  });
}

/// A version that cancels an invoice keeps its place in the order, but loses its bill. Otherwise an
/// older version would be paid once the visit has cover.
void keep_only_cancellations(StayInbox& inbox) {
  std::erase_if(inbox.entries, [](const InboxEntry& one) {
    return one.is_draft() || (one.says.cancelled.empty() && !one.says.is_cancellation());
  });
  for (InboxEntry& one : inbox.entries) {
    one.says.bill = {};
    one.details.clear();
  }
  inbox.refusal.reset();
  inbox.accepted = {};
}

}  // namespace

void note_unread(const std::vector<fhir::SkippedStay>& skipped,
                 const std::vector<fhir::Discharge>& valid, InboxMessage& message) {
  std::vector<MessageStay> stays;
  stays.reserve(valid.size() + skipped.size());
  for (const fhir::Discharge& one : valid) {
    const Hash bill = hashes_of(one.payload).bill;
    const auto known = std::ranges::find(message.stays, bill, &MessageStay::bill);
    stays.push_back(known != message.stays.end() ? *known
                                                 : MessageStay{one.payload.encounter_number, bill,
                                                               amounts_of(one.payload).total});
  }
  for (const fhir::SkippedStay& one : skipped) {
    const bool needs_task = one.has_bill || one.cancels || one.is_lost_end;
    stays.push_back({.number = one.encounter_number,
                     .code = std::string(errc_name(one.error.code)),
                     .error = needs_task ? reason_text(one.error) : "",
                     .cancels = one.cancels});
  }
  message.stays = std::move(stays);
}

Result<void> DischargeReporter::store_message(const Source& source,
                                              const Result<fhir::DischargeFile>& read) const {
  Inbound& inbound = *source.inbound;
  if (inbound.is_stored && read && !read->discharges.empty()) return ok();
  if (read) TRY(check_one_stay(inbound.message.options, *read));
  if (inbound.message.stays.empty() || !read || read->discharges.empty())
    note_read(read, inbound.message);
  inbound.is_stored = true;
  Changes changes;
  put_message(source.id, inbound.message, source.request.file, changes);
  TRY(link_unread_stays(services_, source.id, inbound.message, changes));
  if (read && inbound.message.awaits_end_mark())
    index_waiting_export(services_, source.id, read->discharges, changes);
  services_.store.commit_later(std::move(changes));  // store_prepared() and handle() sync
  return ok();
}

Result<void> DischargeReporter::keep_unreadable(const BillRequest& request,
                                                const Result<fhir::DischargeFile>& read) {
  const Hash id = message_id(services_, request.file, request.options);
  TRY(const auto locked, messages_.lock({id}, kSameMessageWait, kSameMessageBusy));
  if (services_.store.has(kInboxMessages, id)) return ok();
  InboxMessage message{.arrived = services_.clock(), .options = request.options, .is_done = true};
  read ? note_unread(read->skipped, {}, message) : note_read(read, message);
  if (is_outlets_concern(services_, message)) return ok();
  note_update_time(services_, request.file, message);
  return close_message(id, message);
}

Result<std::optional<StaffTask>> DischargeReporter::ask_for_end_mark(const Source& source) const {
  if (source.inbound == nullptr) return std::optional<StaffTask>();
  InboxMessage& message = source.inbound->message;
  const auto task = end_mark_task(source.id, message);
  if (!task) return task;
  TRY(const Hash fingerprint, services_.tasks.fingerprint(*task));
  if (source.request.accept != fingerprint) return task;
  TRY(Changes changes, services_.tasks.answer_row(*task, {.choice = kAcceptChoice,
                                                          .member = source.request.member,
                                                          .at = services_.clock()}));
  message.is_whole = true;
  put_message(source.id, message, std::nullopt, changes);
  services_.store.commit(std::move(changes));
  return std::optional<StaffTask>();
}

/// Answers the stay's task for this bill, if the request has its fingerprint.
Result<bool> DischargeReporter::take_answer(const Source& source, Open& open) const {
  EnteredBill& entered = *open.entered;
  const auto task =
      source.request.accept ? task_of_stay(services_, entered.stay, entered.inbox) : std::nullopt;
  if (!task) return false;
  const std::string choice =
      task->kind == kOrderUnknown ? choice_of_bill(entered.entry().says.bill) : kAcceptChoice;
  TRY(const Hash fingerprint, services_.tasks.fingerprint(*task));
  if (source.request.accept != fingerprint || std::ranges::count(task->choices, choice) == 0)
    return false;
  TRY(Changes changes,
      services_.tasks.answer_row(
          *task, {.choice = choice, .member = source.request.member, .at = services_.clock()}));
  // Of equal bills, this one has its file at hand.
  task->kind == kOrderUnknown ? entered.inbox.accept(entered.version)
                              : answer_stay(entered.inbox, choice);
  put_stay_inbox(services_, entered.stay, entered.inbox, changes);
  services_.store.commit(std::move(changes));
  return true;
}

Result<VisitCover> DischargeReporter::visit_cover(const contracts::ClaimPayload& bill,
                                                  const ReportedStays::Place& place) const {
  if (place.earlier || bill.kind() != contracts::BillKind::outpatient || bill.is_handed_in())
    return VisitCover::reported;
  const EncounterId stay = contracts::encounter_id(services_.self, place.tag);
  // The patient's policies are on the chain of another region.
  TRY(const auto task, find_export(services_, stay));
  // Then the order of versions decides, as if that bill were reported.
  TRY(const bool has_other_kind, has_bill_of_other_kind(services_, stay));
  if (task || has_other_kind) return VisitCover::reported;
  return filings_.cover_of_visit(stay_without_records(stay, bill));
}

/// Returns whether the bill is a visit that is not reported. Its other versions go with it, so that
/// no outdated one is left, but the node remembers what they cancel.
Result<bool> DischargeReporter::drop_uncovered(const fhir::Discharge& discharge,
                                               const ReportedStays::Place& place,
                                               const Source& source, Open& out) const {
  if (source.inbound == nullptr) return false;
  TRY(const VisitCover cover, visit_cover(discharge.payload, place));
  // The answer tells whether the person is insured, and no report shows who asked.
  if (is_not_covered(cover)) {
    TRY(services_.staff_log.add_looks(
        {services_.clock(), source.request.member, "discharge not covered", {}, {}, {}},
        services_.pseudonyms.today(),
        {vault::normalize_person_id(discharge.payload.person.value)}));
  }
  // The clerk can take the consent while the draft waits.
  const bool is_draft = source.request.options.route == BillRoute::draft;
  if (cover == VisitCover::reported || (is_draft && cover == VisitCover::consent_missing))
    return false;
  // The state may lack a consent, or the first report of this visit.
  out.awaits_cover = cover == VisitCover::unknown || source.only_enters || !source.request.network;
  if (out.awaits_cover) return false;
  const EncounterId stay = contracts::encounter_id(services_.self, place.tag);
  TRY(StayInbox inbox, stay_inbox(services_, stay));
  const bool had_entries = !inbox.entries.empty();
  Changes changes;
  if (!is_draft && (discharge.payload.invoices.empty() || !discharge.void_invoices.empty())) {
    TRY(EnteredBill entered,
        enter_bill(services_, place, discharge, source.id, source.inbound->message));
    inbox = std::move(entered.inbox);
    stores_.reported.keep_identifiers(discharge, place.tag);
    index_invoices(services_, discharge, stay, changes);
  }
  if (!inbox.entries.empty()) {
    keep_only_cancellations(inbox);
    put_stay_inbox(services_, stay, std::move(inbox), changes);
    changes.erase(kOrdinaryVisits, stay);
    services_.store.commit_later(std::move(changes));  // handle() syncs
  }
  if (had_entries) wake();
  out.outcome.outcome = kNotCovered;
  out.outcome.message = not_covered_text(cover);
  return true;
}

/// Enters the bill. Returns whether it is the reported or the newest one, and need not wait.
Result<bool> DischargeReporter::take_turn(const fhir::Discharge& discharge,
                                          const ReportedStays::Place& place, const Source& source,
                                          Open& out) const {
  InboxMessage& message = source.inbound->message;
  auto entered = enter_bill(services_, place, discharge, source.id, message);
  source.inbound->is_withdrawn =
      source.is_attended && !entered && entered.error().code == Errc::request_conflict;
  TRY(out.entered, std::move(entered));
  const EncounterId stay = out.outcome.encounter = out.entered->stay;
  MessageStay& own = stay_in_message(message, out.prepared.hashes.bill);
  Changes changes;
  if (!own.stay.is_zero() && own.stay != stay) TRY(leave_stay(services_, own, source.id, changes));
  own = {own.number, own.bill, own.total, stay, out.entered->version};
  if (message.stays.size() == 1) put_message(source.id, message, std::nullopt, changes);
  index_invoices(services_, discharge, stay, changes);
  // Until its report, a stay is an ordinary visit only if all its bills are.
  if (!place.earlier && !discharge.payload.invoices.empty()) {
    TRY(const bool has_other_kind, has_bill_of_other_kind(services_, stay));
    discharge.payload.kind() == contracts::BillKind::outpatient && !has_other_kind
        ? changes.put(kOrdinaryVisits, stay, Mark())
        : changes.erase(kOrdinaryVisits, stay);
  }
  put_stay_inbox(services_, stay, out.entered->inbox, changes);
  services_.store.commit_later(std::move(changes));  // the stored message enters it again

  out.is_refused_by_order = true;
  if (source.only_enters) return false;
  if (!out.entered->inbox.order().is_known) TRY(take_answer(source, out));
  if (message.options.route == BillRoute::draft) return false;
  if (out.entered->entry().says.bill != out.entered->inbox.reported) {
    if (auto fault = order_fault(services_, *out.entered)) {
      if (fault->code != kOrderUnknown) {
        TRY(note_outdated_money(
            services_, stay, money_message(source.id, source.request, source.counter, discharge)));
      }
      reject_for_faults(out.outcome, {*std::move(fault)});
      return false;
    }
    TRY(const auto restore, open_restore(services_.store));
    if (restore && restore->is_after(discharge.payload.discharged)) {
      out.outcome.outcome = "rejected";
      out.outcome.code = api_code_name(ApiCode::task_open);
      out.outcome.message = std::string("the bill is stored, and waits: ") + kRecoveringText;
      return false;
    }
  }
  out.is_refused_by_order = false;
  return true;
}

/// Writes what came of the bill into the inbox.
Result<void> DischargeReporter::end_turn(Open& open, const Source& source) const {
  DischargeOutcome& outcome = open.outcome;
  if (open.error && !is_passing_error(*open.error) && source.request.network) {
    outcome.outcome = "rejected";
    outcome.code = code_of_error(*open.error);
    outcome.message = open.error->context;
  }
  if (source.inbound == nullptr || outcome.outcome.empty()) return ok();
  MessageStay& own = stay_in_message(source.inbound->message, open.bill);
  if (outcome.outcome == kNotCovered) {
    own = {.code = kNotCovered};
    outcome.warnings.clear();
    return ok();
  }
  if (!open.entered) {
    if (!own.stay.is_zero()) {
      Changes left;
      TRY(leave_stay(services_, own, source.id, left));
      services_.store.commit_later(std::move(left));
      own.stay = {};
    }
    own.code = outcome.is_repeated ? kReportedBefore : outcome.code;
    const bool is_erased = outcome.code == contracts::code_name(contracts::Code::record_erased);
    if (!outcome.is_repeated && !is_erased) own.error = outcome.message;
    return ok();
  }
  EnteredBill& entered = *open.entered;
  StayInbox& inbox = entered.inbox;
  const Hash bill = entered.entry().says.bill;
  const bool is_rejected = outcome.outcome == "rejected";
  Changes changes;
  if (outcome.is_corrected || (!is_rejected && !outcome.is_repeated)) {
    if (open.prepared.is_copy || open.prepared.is_of_other_person) {
      source.inbound->passed = outcome.faults;
      enter_reversal(entered);
    } else {
      inbox.reported = bill;
    }
    inbox.reported_at = services_.clock();
    inbox.refusal.reset();
    inbox.accepted = {};
    TRY(end_checks(services_, entered.stay, open.bill, changes));
  } else if (is_rejected && !open.is_refused_by_order && bill != inbox.reported &&
             outcome.code != kBillHasFaults) {
    inbox.refusal = refusal_of(services_, bill, outcome);
  }
  const InboxEntry* const entry = inbox.entry_of(source.id, entered.version);
  if (is_rejected && entry != nullptr &&
      inbox.state_of(*entry, inbox.order()) == InboxState::refused) {
    outcome.task = task_of_stay(services_, entered.stay, inbox);
  }
  put_stay_inbox(services_, entered.stay, inbox, changes);
  services_.store.commit_later(std::move(changes));  // handle() syncs
  return ok();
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
  if (file.report.task) return std::move(file.report);
  // Single bills come too often for it.
  if (file.discharges.size() > 10) return_freed_memory(source.request.file.size());
  // For both attempts: between them, a stay can be half corrected.
  TRY(const Locked locked, gate_.lock(file.discharges));
  auto out = report_once(locked, std::move(file), source);
  if (!out || std::ranges::none_of(out->outcomes, is_unfinished)) return out;
  wait_for_invoices(*out);
  source.counter.refund.reset();
  TagScope second_tags(services_);
  TRY(Reportable same_file, read_reportable(source, second_tags));
  TRY(DischargeReport again, report_once(locked, std::move(same_file), source));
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
    outcome.message = wrong_person_note(source.counter.is_present) +
                      (outcome.message.empty() ? "" : "; " + outcome.message);
  }
  return out;
}

/// Requires: the lock of the message.
Result<DischargeReport> DischargeReporter::handle(Source source) {
  InboxMessage& message = source.inbound->message;
  const MessageOptions& options = source.request.options = message.options;
  source.arrived = message.arrived;
  source.counter = {.is_present = source.is_attended && options.route == BillRoute::settle,
                    .refund = options.refund,
                    .is_of_other_person = options.is_of_other_person,
                    .paid = options.paid,
                    .is_above_bill = options.is_above_bill,
                    .is_refund_confirmed = options.is_refund_confirmed};
  auto out = report_file(source);
  if (out) out->message = source.id;
  if (!source.inbound->is_stored) return out;
  const auto is_dropped = [](const MessageStay& one) { return one.code == kNotCovered; };
  if (source.inbound->is_withdrawn || is_outlets_concern(services_, message) ||
      (!message.stays.empty() && std::ranges::all_of(message.stays, is_dropped))) {
    Changes changes;
    changes.erase(kInboxMessages, source.id);
    changes.erase(kInboxFiles, source.id);
    unlink_unread_stays(services_, source.id, message, changes);
    changes.erase(kInboxArrivals, arrival_key(source.id, message));
    services_.store.commit(std::move(changes));
    return out;
  }
  const auto is_entered = [](const MessageStay& one) {
    return !one.stay.is_zero() || !one.code.empty();
  };
  const bool has_waited = source.only_enters && options.route != BillRoute::draft;
  message.is_done = std::ranges::all_of(message.stays, is_entered) && !has_waited &&
                    (out ? !out->task : !is_passing_error(out.error()));
  note_update_time(services_, source.request.file, message);
  TRY(close_message(source.id, message));
  return out;
}

Result<DischargeReport> DischargeReporter::receive(const BillRequest& request) {
  const Hash id = message_id(services_, request.file, request.options);
  Inbound inbound;
  auto out = [&]() -> Result<DischargeReport> {
    TRY(const auto locked, messages_.lock({id}, kSameMessageWait, kSameMessageBusy));
    TRY(const auto first, services_.store.get(kInboxMessages, id));
    inbound.message = first.value_or(InboxMessage{
        .arrived = request.drafted.value_or(services_.clock()), .options = request.options});
    inbound.message.found = request.found;
    inbound.message.is_done = false;
    return handle({.request = request, .id = id, .inbound = &inbound});
  }();
  if (!inbound.is_stored) return out;
  if (out && request.network) TRY(resume_newer(inbound.message, id));
  // Not at once: a client that repeats its request still has the patient at the counter.
  if (services_.store.has(kInboxFiles, id) && !inbound.message.options.is_estimate &&
      (request.options.route != BillRoute::draft || !inbound.message.is_done)) {
    inbox_.wake_at(services_.clock() + kInboxEveryMs);
  }
  if (out || !is_unanswered(out.error())) return out;
  return fail(Errc::not_certified,
              "the network has not answered in time. This node keeps the file and reports it as "
              "soon as the network answers; the same file sent again shows the result (" +
                  cause_of(out.error()) + ")");
}

Result<DischargeOutcome> DischargeReporter::relay(const fhir::Discharge& discharge,
                                                  std::uint32_t version,
                                                  const CounterOptions& counter) {
  const MessageOptions options{.bill_version = version, .paid = counter.paid};
  TRY(DischargeReport report,
      report_file({.id = message_id(services_, discharge.source_bundle, options),
                   .arrived = services_.clock(),
                   .counter = counter,
                   .made = &discharge,
                   .relayed = version}));
  return std::move(report.outcomes.front());
}

}  // namespace baolian::node
