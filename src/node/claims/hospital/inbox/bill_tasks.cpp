#include "node/claims/hospital/inbox/bill_tasks.h"

#include <algorithm>
#include <map>

#include "contracts/calendar.h"
#include "contracts/claims/payers.h"
#include "core/normalized_text.h"
#include "node/claims/common/stays_since.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/records/access/search_words.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/tables/correction_tables.h"

namespace baolian::node {
namespace {

constexpr const char* kFactsDifferCode = "facts_differ";
constexpr const char* kUnreadableCode = "unreadable";
constexpr const char* kMissingBillCode = "missing_bill";
constexpr std::size_t kDifferingItemsMax = 20;

using MaybeTask = Result<std::optional<StaffTask>>;

std::vector<Held> held_by_doubt() { return {Held::report, Held::split, Held::countersignature}; }

EncounterId stay_of_subject(const Hash& subject) { return EncounterId::from(subject.view()); }

std::int64_t signed_fen(std::uint64_t amount) {
  return static_cast<std::int64_t>(std::min<std::uint64_t>(amount, INT64_MAX));
}

TaskFact reported_version_fact(const Services& services, const EncounterId& stay) {
  const auto reported = contracts::find_encounter(services.state(), stay);
  return {"reported_version", std::to_string(reported ? reported->payload.version : 0)};
}

void add_bill_facts(const InboxEntry& entry, const std::string& choice,
                    std::vector<TaskFact>& out) {
  const OtherVersion& outline = entry.outline;
  if (entry.kind != EntryKind::lost)
    out.push_back({"total", "", signed_fen(entry.total()), {}, choice});
  out.push_back({"arrived", "", {}, entry.arrived, choice});
  if (!outline.person.empty()) {
    out.push_back({"person", masked_recipient(outline.person), {}, {}, choice});
    out.push_back({"days",
                   contracts::civil_date_text(outline.admitted_day) + " - " +
                       contracts::civil_date_text(outline.discharged_day),
                   {},
                   {},
                   choice});
  }
  for (const StatedInvoice& one : entry.says.invoices) {
    const auto total =
        entry.message == Hash{} ? std::nullopt : std::optional(signed_fen(one.total));
    out.push_back({"invoice", one.written, total, {}, choice});
  }
  for (const std::string& number : entry.says.cancelled)
    out.push_back({"cancelled_invoice", number, {}, {}, choice});
}

/// One entry for each newest bill, the oldest first. A repetition does not change them.
std::vector<InboxEntry> candidates_in(const StayInbox& inbox, const VersionOrder& order) {
  std::vector<InboxEntry> out;
  for (const InboxEntry& one : inbox.entries) {
    if (!one.takes_part() || !order.newest.contains(one.says.version)) continue;
    const auto same = std::ranges::find_if(
        out, [&](const InboxEntry& other) { return other.says.bill == one.says.bill; });
    if (same == out.end()) {
      out.push_back(one);
      continue;
    }
    const TimeMs first = std::min(same->arrived, one.arrived);
    if (same->details.empty() && one.message != Hash{}) *same = one;
    same->arrived = first;
  }
  std::ranges::sort(out, {}, [](const auto& one) { return std::pair(one.arrived, one.says.bill); });
  return out;
}

void add_candidates(const StayInbox& inbox, const std::vector<InboxEntry>& candidates,
                    StaffTask& task) {
  for (const InboxEntry& entry : candidates) {
    const std::string choice = choice_of_bill(entry.says.bill);
    task.choices.push_back(choice);
    const bool is_reported = entry.says.bill == inbox.reported;
    task.facts.push_back({"state", is_reported ? "reported" : "waiting", {}, {}, choice});
    add_bill_facts(entry, choice, task.facts);
    std::size_t shown = 0;
    for (const TaskFact& detail : entry.details) {
      const auto lacks_it = [&](const InboxEntry& other) {
        return !other.details.empty() && std::ranges::count(other.details, detail) == 0;
      };
      if (std::ranges::any_of(candidates, lacks_it) && shown++ < kDifferingItemsMax)
        task.facts.emplace_back(detail).choice = choice;
    }
  }
}

/// The newest bill can lack its bytes if the versions after it were discarded or erased.
std::optional<BillRefusal> refusal_of_newest(const Services& services, const StayInbox& inbox,
                                             const VersionOrder& order) {
  bool is_missing = false;
  for (const InboxEntry& one : inbox.entries) {
    const InboxState state = inbox.state_of(one, order);
    if (state == InboxState::refused) return inbox.refusal;
    is_missing = is_missing || state == InboxState::waiting;
  }
  const auto has_file = [&](const InboxEntry& one) {
    return one.takes_part() && inbox.is_open(one, order) &&
           services.store.has(kInboxFiles, one.message);
  };
  if (!is_missing || std::ranges::any_of(inbox.entries, has_file)) return std::nullopt;
  return BillRefusal{.faults = {{"file_missing", "this node no longer has the file; send it again",
                                 "本节点已不再保存该文件，请重新发送"}}};
}

MaybeTask find_stay_task(const Services& services, std::string_view kind, const Hash& subject) {
  const EncounterId stay = stay_of_subject(subject);
  if (!services.store.has(kOpenInboxes, stay)) return std::optional<StaffTask>();
  TRY(const StayInbox inbox, stay_inbox(services, stay));
  const auto task = task_of_stay(services, stay, inbox);
  return task && task->kind == kind ? task : std::nullopt;
}

MaybeTask find_old_draft(const Services& services, const Hash& subject) {
  TRY(const StayInbox inbox, stay_inbox(services, stay_of_subject(subject)));
  const VersionOrder order = inbox.order();
  for (const InboxEntry& one : inbox.entries) {
    if (one.kind != EntryKind::draft || !order.is_known || !inbox.is_open(one, order) ||
        one.arrived + kDraftLifeMs >= services.clock()) {
      continue;
    }
    StaffTask task{.label = inbox.number, .choices = {kDiscardChoice}};
    add_bill_facts(one, "", task.facts);
    return std::optional(std::move(task));
  }
  return std::optional<StaffTask>();
}

BillConflictKey check_key(const Services& services, const EncounterId& stay,
                          const std::string& content) {
  return {stay, name_of(services, "", "conflict\n" + stay.hex() + content)};
}

/// A doubt about facts waits until the chain has its decision, and the stay has a second insurer.
bool is_dormant(const Services& services, const BillConflictKey& key, const BillConflict& row) {
  if (row.code == kMissingBillCode) {
    // An office gets its bills again without the inbox.
    const auto reported = contracts::find_encounter(services.state(), key.first);
    return reported && services.store.has(kBills, reported->record_list);
  }
  if (row.code != kFactsDifferCode) return false;
  const auto payers = contracts::payers_of(services.state(), key.first);
  const auto has_decision = [&](const contracts::ClaimOfStay& one) {
    for (std::uint16_t number = 1; number < one.claim.next_decision; ++number) {
      const auto found = contracts::find_decision(services.state(), one.id, number);
      if (found && check_key(services, key.first, found->decision.hex()) == key) return true;
    }
    return false;
  };
  return payers.size() < 2 || std::ranges::none_of(payers, has_decision);
}

using CheckRow = LocalStore::Row<BillConflictKey, BillConflict>;

Result<std::vector<CheckRow>> open_checks(const Services& services, const Hash& subject) {
  TRY(auto rows, services.store.scan_of(kBillConflicts, stay_of_subject(subject)));
  std::erase_if(rows, [&](const CheckRow& row) {
    return row.value.code == kUnreadableCode || is_dormant(services, row.key, row.value);
  });
  return rows;
}

MaybeTask find_check(const Services& services, const Hash& subject) {
  TRY(const auto rows, open_checks(services, subject));
  if (rows.empty()) return std::optional<StaffTask>();
  StaffTask task{.label = rows.front().value.number, .holds = {Held::split}};
  for (const CheckRow& row : rows) {
    task.facts.push_back({row.value.code, "", {}, row.value.arrived});
    if (row.value.code != kFactsDifferCode) task.holds = {Held::split, Held::countersignature};
  }
  return std::optional(std::move(task));
}

Result<std::vector<Hash>> checked_stays(const LocalStore& store, std::optional<Hash> after,
                                        std::size_t limit) {
  const Salt last = Salt::from(Bytes(Salt::kSize, 0xFF));
  std::vector<Hash> out;
  while (out.size() < limit) {
    const auto from =
        after ? std::optional(BillConflictKey(stay_of_subject(*after), last)) : std::nullopt;
    TRY(const auto keys, store.keys(kBillConflicts, from, 1));
    if (keys.empty()) break;
    after = out.emplace_back(as_subject(keys.front().first));
  }
  return out;
}

/// Whether the stay could not be read, and has got no version since that states the same time.
Result<bool> is_still_unread(const Services& services, const MessageStay& own,
                             const InboxMessage& message) {
  if (own.error.empty() || own.number.empty() || own.cancels) return !own.error.empty();
  TRY(const auto stays, stays_with_number(services, own.number));
  for (const Hash& stay : stays) {
    TRY(const StayInbox inbox, stay_inbox(services, stay_of_subject(stay)));
    const auto repairs = [&](const InboxEntry& one) {
      return one.kind == EntryKind::bill && one.arrived >= message.arrived &&
             one.says.updated == message.updated;
    };
    if (inbox.reported_at > message.arrived && std::ranges::any_of(inbox.entries, repairs))
      return false;
  }
  return true;
}

/// Takes the place of the stay in the rows that lead from a number to unreadable messages.
EncounterId unread_number_key(const Services& services, const std::string& number) {
  return EncounterId::from(name_of(services, number, kUnreadableCode).view());
}

MaybeTask find_unreadable(const Services& services, const Hash& id) {
  TRY(const auto message, services.store.get(kInboxMessages, id));
  if (!message || message->awaits_end_mark()) return std::optional<StaffTask>();
  TRY(const auto sender, services.store.get(kMemberNames, message->options.sender));
  StaffTask task{.facts = {{"arrived", sender.value_or(""), {}, message->arrived}},
                 .holds = {Held::split, Held::countersignature}};
  bool is_open = false;
  for (const MessageStay& one : message->stays) {
    if (one.error.empty()) continue;
    TRY(const bool is_unread, is_still_unread(services, one, *message));
    is_open = is_open || is_unread;
    if (task.label.empty()) task.label = one.number;
    if (!one.number.empty()) task.facts.push_back({"stay", one.number});
    task.facts.push_back({"error", one.code + ": " + one.error});
  }
  return is_open ? std::optional(std::move(task)) : std::nullopt;
}

bool is_outside(const MessageStay& one, const InboxMessage& message) {
  return !message.is_done && one.stay.is_zero() && one.code.empty();
}

/// The messages with a bill of this reported stay that is not in its StayInbox: it cannot be read,
/// or it waits for an end mark. `or_turn`: or for its turn.
Result<std::vector<Hash>> unreadable_about(const Services& services, const EncounterId& stay,
                                           bool or_turn = false) {
  std::vector<Hash> out;
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported) return out;
  const std::string number = stay_number(services, stay, reported->record_list);
  TRY(const auto rows, services.store.scan_of(kBillConflicts, unread_number_key(services, number)));
  for (const CheckRow& row : rows) {
    const Hash id = as_subject(row.key.second);
    TRY(const auto message, services.store.get(kInboxMessages, id));
    for (const MessageStay& one : message ? message->stays : std::vector<MessageStay>()) {
      if (!same_normalized(one.number, number)) continue;
      TRY(const bool is_unread, is_still_unread(services, one, *message));
      TRY(const auto hashes, services.store.get(kBills, reported->record_list));
      const bool waits =
          is_outside(one, *message) && (!hashes || hashes->bill != one.bill) &&
          (or_turn ? message->options.route != BillRoute::draft : message->awaits_end_mark());
      if (((is_unread && !or_turn) || waits) && std::ranges::count(out, id) == 0) out.push_back(id);
    }
  }
  return out;
}

auto holding_messages(const Services& services) {
  return [&services](Held, const Hash& stay) {
    return unreadable_about(services, stay_of_subject(stay));
  };
}

TaskKind stay_kind(const Services& services, const BillTaskParts& parts, std::string_view name,
                   std::string_view summary) {
  return {.name = name,
          .summary = summary,
          .roles = {Role::data_officer},
          .may_hold = held_by_doubt(),
          .subjects = subjects_in(services.store, kOpenInboxes),
          .find = std::bind_front(find_stay_task, std::cref(services), name),
          .ends_with_answer = false,
          .locked = [&services, parts](const Hash& subject, const auto& work) -> Result<void> {
            TRY(const StayInbox inbox, stay_inbox(services, stay_of_subject(subject)));
            TRY(const BillGate::Locked locked, parts.gate.lock_number(inbox.number));
            return work();
          },
          .effect = [&services](const StaffTask& task, const auto& answer) -> Result<Changes> {
            const EncounterId stay = stay_of_subject(task.subject);
            TRY(StayInbox inbox, stay_inbox(services, stay));
            answer_stay(inbox, answer.choice);
            Changes out;
            put_stay_inbox(services, stay, std::move(inbox), out);
            return out;
          },
          .on_answer = [parts](const Hash&) { parts.wake(); },
          .on_show =
              [&services](const ApiCall& call, const StaffTask& task) {
                return log_task_look(services, call.member, task);
              }};
}

TaskKind check_kind(const Services& services) {
  return {.name = "check_bill",
          .summary =
              "The reported bill may be wrong or missing. Compare the stay with the billing "
              "system, send the right bill if it differs, and accept.",
          .roles = {Role::data_officer},
          .may_hold = {Held::split, Held::countersignature},
          .subjects = std::bind_front(checked_stays, std::cref(services.store)),
          .find = std::bind_front(find_check, std::cref(services)),
          .ends_with_answer = false,
          .effect = [&services](const StaffTask& task, const TaskAnswer&) -> Result<Changes> {
            TRY(const auto rows, open_checks(services, task.subject));
            Changes out;
            for (const CheckRow& row : rows) {
              const TaskFact fact{row.value.code, "", {}, row.value.arrived};
              if (std::ranges::count(task.facts, fact) > 0) out.erase(kBillConflicts, row.key);
            }
            return out;
          }};
}

TaskKind end_mark_kind(const Services& services, const BillTaskParts& parts) {
  return {.name = "end_mark_missing",
          .summary =
              "An NDJSON export has no end mark, so it may be cut off. Accept it only if it "
              "is whole.",
          .roles = {Role::data_officer},
          .may_hold = {Held::split, Held::countersignature},
          .subjects = subjects_in(services.store, kInboxFiles),
          .find = [&services](const Hash& id) -> MaybeTask {
            TRY(const auto message, services.store.get(kInboxMessages, id));
            return message ? end_mark_task(id, *message) : std::nullopt;
          },
          .holders = holding_messages(services),
          .ends_with_answer = false,
          .locked =
              [parts](const Hash& id, const auto& work) {
                const auto locked = parts.messages.lock({id});
                return work();
              },
          .effect = [&services](const StaffTask& task, const auto& answer) -> Result<Changes> {
            TRY(auto message, services.store.get(kInboxMessages, task.subject));
            if (!message) return Changes();
            message->is_whole = answer.choice == kAcceptChoice;
            message->is_done = !message->is_whole;
            for (MessageStay& one : message->stays) {
              if (message->is_done) one.code = "end_mark_missing";
            }
            Changes out;
            put_message(task.subject, *message, std::nullopt, out);
            return out;
          },
          .on_answer = [parts](const Hash&) { parts.wake(); }};
}

/// The stays whose newest version only the chain has, and for which no bill waits.
Result<std::vector<EarlierReport>> missing_bills(const Services& services,
                                                 const ReportedStays& reported,
                                                 const Restore& restore) {
  TRY(const auto stays, stays_reported_since(services, restore.backup_at));
  std::vector<EarlierReport> out;
  for (const EncounterId& stay : stays) {
    auto report = reported.report_of(stay);
    if (report && report->bill == Hash{} && !report->state.invoices.empty() &&
        !services.store.has(kOpenInboxes, stay) &&
        !contracts::is_erased(services.state(), report->state.payload.record)) {
      out.push_back(*std::move(report));
    }
  }
  return out;
}

Result<std::vector<TaskFact>> recovery_facts(const Services& services,
                                             const ReportedStays& reported,
                                             const Restore& restore) {
  std::vector<TaskFact> out;
  TRY(const auto missing, missing_bills(services, reported, restore));
  for (const EarlierReport& one : missing) {
    TRY(const StayInbox inbox, stay_inbox(services, one.encounter));
    out.push_back({kMissingBillCode, inbox.number.empty() ? one.encounter.hex() : inbox.number});
  }
  TRY(const auto open, services.store.keys(kOpenInboxes, std::nullopt, LocalStore::kAllRows));
  for (const EncounterId& stay : open) {
    TRY(const StayInbox inbox, stay_inbox(services, stay));
    const VersionOrder order = inbox.order();
    for (const InboxEntry& one : candidates_in(inbox, order)) {
      if (one.kind != EntryKind::bill || !inbox.is_open(one, order) ||
          !restore.is_after(one.says.discharged)) {
        continue;
      }
      out.push_back({restore.is_after(one.arrived) ? "queued_bill" : "resent_bill", inbox.number,
                     signed_fen(one.total())});
    }
  }
  return out;
}

}  // namespace

std::string choice_of_bill(const Hash& bill) { return bill.hex().substr(0, 8); }

std::optional<StaffTask> task_of_stay(const Services& services, const EncounterId& stay,
                                      const StayInbox& inbox) {
  const VersionOrder order = inbox.order();
  const std::vector<InboxEntry> candidates = candidates_in(inbox, order);
  StaffTask task{.kind = order.is_known ? "bill_faults" : kOrderUnknown,
                 .subject = as_subject(stay),
                 .label = inbox.number,
                 .facts = {reported_version_fact(services, stay)},
                 .choices = {},
                 .holds = held_by_doubt()};
  if (!order.is_known) {
    add_candidates(inbox, candidates, task);
  } else if (const auto refusal = refusal_of_newest(services, inbox, order)) {
    add_bill_facts(candidates.front(), "", task.facts);
    task.facts.push_back({"version", choice_of_bill(candidates.front().says.bill)});
    for (const BillFault& one : refusal->faults) {
      task.facts.push_back({one.code, one.text});
      if (!one.text_zh.empty()) task.facts.push_back({"fault_zh", one.text_zh});
    }
    if (refusal->may_pass) task.choices.emplace_back(kAcceptChoice);
  } else {
    return std::nullopt;
  }
  task.choices.emplace_back(kDiscardChoice);
  return task;
}

void answer_stay(StayInbox& inbox, const std::string& choice) {
  if (choice == kDiscardChoice) return inbox.discard_open();
  if (choice == kAcceptChoice && inbox.refusal) {
    inbox.accepted = *std::move(inbox.refusal);
    return inbox.refusal.reset();
  }
  for (const InboxEntry& one : candidates_in(inbox, inbox.order())) {
    if (choice_of_bill(one.says.bill) == choice) return inbox.accept(one.says.version);
  }
}

Result<void> log_task_look(const Services& services, const contracts::MemberState& member,
                           const StaffTask& task) {
  TRY(const StayInbox inbox, stay_inbox(services, stay_of_subject(task.subject)));
  std::set<std::string> persons;
  for (const InboxEntry& one : inbox.entries) persons.insert(one.outline.person);
  persons.erase("");
  return persons.empty() ? ok() : api::log_looks(services, member, "task show", persons);
}

std::optional<StaffTask> end_mark_task(const Hash& id, const InboxMessage& message) {
  if (!message.awaits_end_mark()) return std::nullopt;
  std::uint64_t total = 0;
  for (const MessageStay& one : message.stays) total += std::min(one.total, UINT64_MAX - total);
  return StaffTask{.kind = "end_mark_missing",
                   .subject = id,
                   .label = message.stays.empty() ? "" : message.stays.front().number,
                   .facts = {{"arrived", "", {}, message.arrived},
                             {"stays", std::to_string(message.stays.size())},
                             {"total", "", signed_fen(total)}},
                   .choices = {kAcceptChoice, kDiscardChoice},
                   .holds = held_by_doubt()};
}

Result<bool> has_message_task(const Services& services, const Hash& id) {
  TRY(const auto task, services.tasks.open_task(*services.tasks.kind_named(kUnreadableCode), id));
  TRY(const auto message, services.store.get(kInboxMessages, id));
  return task || (message && message->awaits_end_mark());
}

Result<bool> has_newer_bill(const Services& services, const EncounterId& stay) {
  TRY(const auto outside, unreadable_about(services, stay, /*or_turn=*/true));
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!outside.empty() || !reported || !services.store.has(kOpenInboxes, stay))
    return !outside.empty();
  // Not StayInbox::reported, which follows the chain a moment later.
  TRY(const auto hashes, services.store.get(kBills, reported->record_list));
  TRY(const StayInbox inbox, stay_inbox(services, stay));
  const VersionOrder order = inbox.order();
  return hashes && std::ranges::any_of(inbox.entries, [&](const InboxEntry& one) {
           return inbox.state_of(one, order) == InboxState::waiting &&
                  one.says.bill != hashes->bill;
         });
}

Result<bool> has_unassigned_message(const Services& services) {
  TRY(const auto ids, services.store.keys(kInboxFiles, std::nullopt, LocalStore::kAllRows));
  const TaskKind& kind = *services.tasks.kind_named(kUnreadableCode);
  for (const Hash& id : ids) {
    TRY(const auto task, services.tasks.open_task(kind, id));
    if (task && task->label.empty()) return true;
  }
  return false;
}

Result<StayDoubts> doubts_of_stay(const Services& services, const EncounterId& stay) {
  StayDoubts out;
  if (services.store.has(kOpenInboxes, stay)) {
    TRY(const StayInbox inbox, stay_inbox(services, stay));
    const VersionOrder order = inbox.order();
    for (const InboxEntry& one : inbox.entries) {
      if (one.takes_part() && inbox.is_open(one, order))
        (one.is_draft() ? out.draft_waits : out.file_refused) = true;
    }
  }
  TRY(const auto unread, unreadable_about(services, stay));
  for (const Hash& id : unread) {
    TRY(const bool is_open, has_message_task(services, id));
    out.file_refused = out.file_refused || is_open;
  }
  TRY(const auto rows, services.store.scan_of(kBillConflicts, stay));
  for (const auto& [key, row] : rows) {
    if (row.code == kFactsDifferCode) {
      out.facts_may_differ = out.facts_may_differ || !is_dormant(services, key, row);
    } else if (!is_dormant(services, key, row)) {
      (row.code == "may_be_older" ? out.may_be_older : out.file_refused) = true;
    }
  }
  return out;
}

void list_other_facts(const Services& services, const EncounterId& stay,
                      const Commitment& decision) {
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported || reported->reporter != services.self) return;
  Changes changes;
  changes.put(kBillConflicts, check_key(services, stay, decision.hex()),
              {.number = stay_number(services, stay, reported->record_list),
               .code = kFactsDifferCode,
               .arrived = services.clock()});
  changes.put(kCounterStays, stay, Mark());
  services.store.commit(std::move(changes));
}

Result<void> link_unread_stays(const Services& services, const Hash& id,
                               const InboxMessage& message, Changes& changes) {
  std::set<BillConflictKey> linked;  // two stays of a file can have one number
  for (const MessageStay& one : message.stays) {
    if (one.number.empty()) continue;
    const BillConflictKey key{unread_number_key(services, one.number), Salt::from(id.view())};
    if (!one.error.empty() || is_outside(one, message)) linked.insert(key);
    linked.contains(key) ? changes.put(kBillConflicts, key, {.code = kUnreadableCode})
                         : changes.erase(kBillConflicts, key);
    if (one.error.empty() && !message.awaits_end_mark()) continue;
    TRY(const auto stays, stays_with_number(services, one.number));
    for (const Hash& subject : stays) {
      const auto reported = contracts::find_encounter(services.state(), stay_of_subject(subject));
      if (reported && reported->reporter == services.self)
        changes.put(kCounterStays, stay_of_subject(subject), Mark());
    }
  }
  return ok();
}

void unlink_unread_stays(const Services& services, const Hash& id, const InboxMessage& message,
                         Changes& changes) {
  for (const MessageStay& one : message.stays) {
    changes.erase(kBillConflicts, {unread_number_key(services, one.number), Salt::from(id.view())});
  }
}

Result<void> end_checks(const Services& services, const EncounterId& stay, const Hash& bill,
                        Changes& changes) {
  TRY(const auto unread, unreadable_about(services, stay));
  if (!unread.empty()) changes.put(kCounterStays, stay, Mark());
  TRY(const auto rows, services.store.scan_of(kBillConflicts, stay));
  for (const auto& [key, row] : rows) {
    if (row.code == kFactsDifferCode || row.code == kMissingBillCode ||
        key == check_key(services, stay, bill.hex())) {
      changes.erase(kBillConflicts, key);
    }
  }
  return ok();
}

void add_bill_tasks(const Services& services, const BillTaskParts& parts) {
  StaffTasks& tasks = services.tasks;
  tasks.add(stay_kind(services, parts, kOrderUnknown,
                      "Nothing shows which bill of the stay is the newest. Compare them with the "
                      "billing system, and choose one. For a patient at the counter, repeat "
                      "`counter settle` with --accept instead."));
  tasks.add(stay_kind(services, parts, "bill_faults",
                      "The newest bill of the stay is not reported. Send it again with the error "
                      "corrected, or take one of the choices."));
  TaskKind draft = stay_kind(services, parts, "draft_waits",
                             "A draft has waited for 14 days. Settle it, or discard it.");
  draft.may_hold.clear();
  draft.find = std::bind_front(find_old_draft, std::cref(services));
  tasks.add(std::move(draft));
  tasks.add(check_kind(services));
  tasks.add({.name = kUnreadableCode,
             .summary = "A file or some of its stays cannot be read. Have them sent again, and "
                        "accept.",
             .roles = {Role::data_officer},
             .may_hold = {Held::split, Held::countersignature},
             .subjects = subjects_in(services.store, kInboxFiles),
             .find = std::bind_front(find_unreadable, std::cref(services)),
             .holders = holding_messages(services),
             .on_answer = [parts](const Hash&) { parts.wake(); }});
  tasks.add(end_mark_kind(services, parts));
}

RecoveryPart bills_to_recover(const Services& services, const ReportedStays& reported,
                              std::function<void()> wake) {
  const auto list_missing = [&services, &reported](const Restore& restore) -> Result<Changes> {
    TRY(const auto missing, missing_bills(services, reported, restore));
    Changes out;
    for (const EarlierReport& one : missing) {
      TRY(const StayInbox inbox, stay_inbox(services, one.encounter));
      out.put(kBillConflicts, check_key(services, one.encounter, kMissingBillCode),
              {.number = inbox.number, .code = kMissingBillCode, .arrived = one.state.reported_at});
    }
    return out;
  };
  return {std::bind_front(recovery_facts, std::cref(services), std::cref(reported)), list_missing,
          std::move(wake)};
}

}  // namespace baolian::node
