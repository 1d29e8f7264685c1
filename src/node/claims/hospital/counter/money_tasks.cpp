#include "node/claims/hospital/counter/money_tasks.h"

#include "claims/claim_rows.h"
#include "contracts/events.h"
#include "core/clock.h"
#include "node/claims/common/stays_since.h"
#include "node/claims/hospital/counter/exported_stays.h"
#include "node/claims/hospital/counter/looks.h"
#include "node/claims/hospital/counter/old_receipts.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/submit/submitter.h"
#include "node/runtime/tables/office_tables.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {
namespace {

StaffTask task_of_split(const Split& split) {
  StaffTask out{.label = split.number, .choices = {}};
  out.facts = {
      {.name = "bill_version", .text = std::to_string(split.bill_version)},
      {.name = "open", .fen = static_cast<std::int64_t>(split.total - split.public_funds)}};
  if (!split.paid_is_assumed) out.facts.push_back({.name = "paid", .fen = split.paid_fen});
  return out;
}

Result<std::optional<StaffTask>> find_rejected_export(const Services& services,
                                                      const Hash& subject) {
  const auto stay = contracts::id_cast<EncounterId>(subject);
  if (!services.store.has(kExportTasks, stay)) return std::optional<StaffTask>();
  TRY(const auto bill, read_export(services, stay));
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!bill || !reported || bill->is_closed || bill->task.rejected_version != bill->newest.version)
    return std::optional<StaffTask>();
  return std::optional(
      StaffTask{.label = stay_number(services, stay, reported->record_list),
                .facts = {{.name = "bill_version", .text = std::to_string(bill->newest.version)},
                          {.name = "region", .text = bill->task.region},
                          {.name = "reason", .text = bill->task.rejection}},
                .choices = {}});
}

/// The report of a `settle` can come after its clerk has given up, and has taken the whole amount.
bool was_not_answered(const Split& split, const StayJournal& journal) {
  return split.at_counter && journal.entries.empty() && !journal.visit.answered_total;
}

bool has_uncollected_payout(const Services& services, const EncounterId& stay) {
  // Missing amounts have their own warning.
  const auto money = read_stay_money(services, stay);
  if (!money) return false;
  const auto account = patient_account(services, stay, *money);
  return account && account->has_uncollected_payout();
}

/// Of the stays before the restore, as the journal of the backup has it.
Result<std::map<EncounterId, TaskFact>> money_due_before(const Services& services,
                                                         const Restore& restore) {
  std::map<EncounterId, TaskFact> out;
  if (services.config.region_office) return out;
  TRY(const auto stays, services.store.keys(kCounterStays, std::nullopt, LocalStore::kAllRows));
  for (const EncounterId& stay : stays) {
    const auto reported = contracts::find_encounter(services.state(), stay);
    const auto money = read_stay_money(services, stay);
    if (!reported || !money || !restore.is_after(reported->reported_at)) continue;
    TRY(const StayJournal journal, read_stay_journal(services, stay));
    TRY(const auto task, find_export(services, stay));
    const std::int64_t due =
        task && task->split ? task->split->due_now_fen : journal.account(*money).due_now();
    const std::string number = stay_number(services, stay, reported->record_list);
    if (due != 0)
      out[stay] = {.name = "money_due", .text = number.empty() ? stay.hex() : number, .fen = due};
  }
  return out;
}

Result<std::vector<TaskFact>> money_to_recover(const Services& services, const Restore& restore) {
  TRY(const auto due, money_due_before(services, restore));
  std::vector<TaskFact> out;
  out.reserve(due.size());
  for (const auto& one : due) out.push_back(one.second);
  return out;
}

/// A total from the backup does not count for a stay that has changed since, or had money due. An
/// office has no cash book to enter: its hospitals answer the question with their totals.
Result<Changes> reopen_after_restore(const Services& services, const Restore& restore) {
  Changes out;
  TRY(auto stays, stays_reported_since(services, restore.backup_at));
  for (const EncounterId& stay : stays) out.put(kCounterStays, stay, Mark());
  TRY(const auto relayed, services.store.keys(kOfficeStays, std::nullopt, LocalStore::kAllRows));
  stays.insert(stays.end(), relayed.begin(), relayed.end());
  TRY(const auto due, money_due_before(services, restore));
  for (const auto& one : due) stays.push_back(one.first);
  for (const EncounterId& stay : stays) {
    TRY(StayJournal journal, read_stay_journal(services, stay));
    if (journal.entries.empty() ? !due.contains(stay)
                                : !restore.is_after(journal.entries.back().at))
      continue;
    journal.visit.question = ReceiptQuestion::not_booked;
    out.put(kCounterVisits, stay, journal.visit);
  }
  return out;
}

}  // namespace

std::optional<StaffTask> receipt_missing_task(const Split& split, const StayJournal& journal) {
  const bool is_unanswered = was_not_answered(split, journal);
  if (!split.receipt_missing && !split.refund_unconfirmed && !is_unanswered) return std::nullopt;
  std::string cause = journal.entries.empty() ? "no_entry" : "office";
  if (is_unanswered) cause = "not_answered";
  if (journal.visit.question == ReceiptQuestion::cancelled_settlement)
    cause = "cancelled_settlement";
  if (journal.is_in_question()) cause = "not_booked";
  StaffTask out = task_of_split(split);
  out.facts.push_back({.name = "cause", .text = cause});
  return out;
}

std::optional<StaffTask> money_due_task(const Split& split) {
  const bool has_open_part = split.wrong_person_paid_fen.value_or(split.paid_fen) != split.paid_fen;
  const bool lacks_parts = split.two_persons && !split.wrong_person_paid_fen && !split.complete;
  if (split.receipt_missing || split.refund_unconfirmed ||
      (!split.at_counter && split.due_now_fen == 0 && !has_open_part && !lacks_parts)) {
    return std::nullopt;
  }
  StaffTask out = task_of_split(split);
  if (split.at_counter) out.facts.push_back({.name = "at_counter", .text = "yes"});
  if (const auto part = split.wrong_person_paid_fen)
    out.facts.push_back({.name = "wrong_person_paid", .fen = part});
  out.facts.push_back({.name = "due", .fen = split.due_now_fen});
  return out;
}

MoneyTasks::MoneyTasks(const SplitReader& splits, Counter& counter, Monitor& monitor)
    : services_(splits.services),
      splits_(splits),
      monitor_(monitor),
      mover_(services_.reconciler, {.name = "old_receipts", .in_upgrade_mode = true},
             [this] { return move_receipts(); }),
      sweeper_(services_.reconciler, {.name = "counter_list"}, [this] { return sweep(); }) {
  // The hospitals of other regions have the patients, and their own tasks.
  if (services_.config.region_office) return;
  const auto add = [&](std::string_view name, std::string_view summary, auto find) {
    services_.tasks.add({.name = name,
                         .summary = summary,
                         .roles = {Role::data_officer},
                         .subjects = subjects_in(services_.store, kCounterStays),
                         .find = find,
                         .ends_with_answer = false,
                         .on_show = [&counter](const ApiCall& call, const StaffTask& task) {
                           return record_looks(counter, call,
                                               {contracts::id_cast<EncounterId>(task.subject)});
                         }});
  };
  add("receipt_missing",
      "The journal does not show what the patient has paid. Record the total with `counter leave "
      "--paid`.",
      std::bind_front(&MoneyTasks::find_missing_receipt, this));
  add("money_due",
      "The patient is at the counter, or money is due. Settle it, and record the total with "
      "`counter leave --paid`.",
      std::bind_front(&MoneyTasks::find_due_money, this));
  add("export_rejected",
      "The patient's region has not taken the bill. Correct it, or send it again with `stay send`.",
      std::bind_front(find_rejected_export, std::cref(services_)));
}

/// nullopt while the node lacks the stay or its amounts, or the task `recovering` stands for it.
Result<std::optional<Split>> MoneyTasks::split_for_task(const EncounterId& stay) const {
  TRY(const bool is_held, services_.tasks.holds(Held::refund, as_subject(stay)));
  if (is_held) return std::optional<Split>();
  Result<Split> split = splits_.read(stay);
  if (split) return std::optional(*std::move(split));
  if (split.error().code == Errc::not_found || split.error().code == Errc::busy)
    return std::optional<Split>();
  return split.error();
}

Result<std::optional<StaffTask>> MoneyTasks::find_missing_receipt(const Hash& subject) const {
  const auto stay = contracts::id_cast<EncounterId>(subject);
  TRY(const StayJournal journal, read_stay_journal(services_, stay));
  const bool is_known = !journal.entries.empty() && !journal.is_in_question() &&
                        journal.visit.question == ReceiptQuestion::none;
  if (is_known && !services_.store.has(kExportTasks, stay)) return std::optional<StaffTask>();
  TRY(const auto split, split_for_task(stay));
  return split ? receipt_missing_task(*split, journal) : std::nullopt;
}

Result<std::optional<StaffTask>> MoneyTasks::find_due_money(const Hash& subject) const {
  const auto stay = contracts::id_cast<EncounterId>(subject);
  TRY(const auto split, split_for_task(stay));
  TRY(const StayJournal journal, read_stay_journal(services_, stay));
  return split && !was_not_answered(*split, journal) ? money_due_task(*split) : std::nullopt;
}

void MoneyTasks::on_event(const ledger::Event& event) const {
  if (const auto amended = contracts::event_as<contracts::EncounterAmended>(event)) {
    if (amended->reporter == services_.self) watch_stay(services_, amended->encounter);
  } else if (const auto decided = contracts::event_as<contracts::ClaimDecided>(event)) {
    const auto claim = contracts::find_claim(services_.state(), decided->claim);
    if (!claim || claim->reporter != services_.self) return;
    const auto row = contracts::find_decision(services_.state(), decided->claim, decided->number);
    if (row && row->settled && row->settled->payee == contracts::PayeeKind::institution)
      watch_stay(services_, claim->encounter);
  }
  // A payout that goes back to adjusters can change.
  for (const ClaimId& id : claims::claims_of(services_.state(), event)) {
    const auto claim = contracts::find_claim(services_.state(), id);
    if (claim && claim->reporter == services_.self &&
        claim->phase == contracts::ClaimPhase::in_review &&
        contracts::find_payout(services_.state(), id))
      watch_stay(services_, claim->encounter);
  }
}

RecoveryPart MoneyTasks::recovery_part() const {
  return {.facts = std::bind_front(money_to_recover, std::cref(services_)),
          .on_accept = std::bind_front(reopen_after_restore, std::cref(services_)),
          .wake = [this] { sweeper_.wake(); }};
}

/// Not in a constructor: after a crash, the chain's state is then older than the rows.
Result<Next> MoneyTasks::move_receipts() {
  const bool is_current = monitor_.has_caught_up() && !services_.submitter.has_unanswered();
  if (is_current || !has_moved_receipts_)
    TRY(move_old_receipts(services_, is_current ? ChainState::current : ChainState::may_be_behind));
  has_moved_receipts_ = true;
  return is_current ? Next::done() : Next::within(200);
}

Result<Next> MoneyTasks::sweep() {
  const Stopwatch spent;
  std::vector<EncounterId> finished;
  std::uint64_t uncollected = 0;
  TRY(services_.store.find_key(kCounterStays, EncounterId(), [&](const EncounterId& stay) {
    const auto found = split_for_task(stay);
    if (const std::optional<Split> split = found ? *found : std::nullopt) {
      if (!split->is_open()) finished.push_back(stay);
      const bool has_patient = split->is_open() && !services_.config.region_office;
      if (has_patient && has_uncollected_payout(services_, stay)) ++uncollected;
    }
    return services_.reconciler.stopping().load();
  }));
  if (!finished.empty()) splits_.unlist(finished);
  const std::string text =
      "stays whose payout went to this hospital after the patient had left: " +
      std::to_string(uncollected) +
      ". The hospital owes it to the patients. A clerk finds them with `baolian counter show`";
  monitor_.set_problem("uncollected payouts", uncollected > 0 ? std::optional(text) : std::nullopt);
  return Next::within(5'000 + 50 * spent.ms());  // a long list takes a small share of the time
}

}  // namespace baolian::node
