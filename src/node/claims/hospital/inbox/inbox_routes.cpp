#include "node/claims/hospital/inbox/inbox_routes.h"

#include <algorithm>

#include "node/claims/hospital/inbox/bill_tasks.h"
#include "node/claims/hospital/inbox/inbox_api.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"

namespace baolian::node {
namespace {

Result<v1::StayOfMessage> stay_of_message(const Services& services, const Hash& id,
                                          const MessageStay& own) {
  v1::StayOfMessage out{.number = own.number, .code = own.code};
  InboxState state = own.code.empty() ? InboxState::waiting : InboxState::refused;
  if (!own.stay.is_zero()) {
    TRY(const StayInbox inbox, stay_inbox(services, own.stay));
    const VersionOrder order = inbox.order();
    const InboxEntry* const entry = inbox.entry_of(id, own.version);
    state = entry != nullptr ? inbox.state_of(*entry, order) : InboxState::outdated;
    if (state == InboxState::refused)
      out.code =
          order.is_known && inbox.refusal ? inbox.refusal->faults.front().code : kOrderUnknown;
    if (contracts::find_encounter(services.state(), own.stay)) out.stay = own.stay;
  }
  out.state = enum_name(state);
  return out;
}

Result<v1::ListInbox::Out> list_inbox(const ApiCall& call, const v1::ListInbox::In& in) {
  const LocalStore& store = call.services.store;
  std::optional<std::pair<TimeMs, Hash>> after;
  if (in.after) {
    TRY(const auto last, store.get(kInboxMessages, *in.after));
    if (!last) return api::bad_body("'after' names no message");
    after = arrival_key(*in.after, *last);
  }
  TRY(const auto keys, store.keys(kInboxArrivals, after, in.limit + 1));
  v1::ListInbox::Out out;
  for (std::size_t i = 0; i < std::min<std::size_t>(keys.size(), in.limit); ++i) {
    const Hash& id = keys[i].second;
    TRY(const auto message, store.get(kInboxMessages, id));
    if (!message) continue;
    v1::ListedMessage listed{id, message->arrived, message->options.sender,
                             std::string(enum_name(message->options.route))};
    for (const MessageStay& one : message->stays) {
      TRY(listed.stays.emplace_back(), stay_of_message(call.services, id, one));
    }
    out.messages.push_back(std::move(listed));
  }
  if (keys.size() > in.limit) out.next = keys[in.limit - 1].second;
  return out;
}

struct RejectedTask {
  StaffTask task;
  Hash fingerprint;
  std::string code;
  TimeMs arrived;
};

/// The first fault or error, as the lists of earlier releases named it.
std::string code_of_task(const StaffTask& task) {
  if (task.kind == "check_bill") return task.facts.front().name;
  for (std::size_t i = 0; i < task.facts.size(); ++i) {
    const TaskFact& fact = task.facts[i];
    if (fact.name == "version") return task.facts.at(i + 1).name;
    if (fact.name == "error") return fact.text.substr(0, fact.text.find(':'));
  }
  return task.kind;
}

/// The oldest first.
Result<std::vector<RejectedTask>> rejected_tasks(const StaffTasks& tasks) {
  std::vector<RejectedTask> out;
  for (const char* const name : kBillTaskKinds) {
    const TaskKind& kind = *tasks.kind_named(name);
    TRY(const auto subjects, kind.subjects(std::nullopt, LocalStore::kAllRows));
    for (const Hash& subject : subjects) {
      TRY(const auto task, tasks.open_task(kind, subject));
      if (!task) continue;
      TRY(const Hash fingerprint, tasks.fingerprint(*task));
      TimeMs arrived;
      for (const TaskFact& fact : task->facts)
        arrived = std::max(arrived, fact.at_ms.value_or(TimeMs{}));
      out.push_back({*task, fingerprint, code_of_task(*task), arrived});
    }
  }
  std::ranges::stable_sort(out, {}, &RejectedTask::arrived);
  return out;
}

Result<v1::ListRejectedStays::Out> list_rejected_stays(const ApiCall& call, v1::NoInputs /*in*/) {
  TRY(const auto rows, rejected_tasks(call.services.tasks));
  v1::ListRejectedStays::Out out;
  for (const RejectedTask& one : rows)
    out.stays.push_back({one.fingerprint, one.task.label, one.code, one.arrived});
  return out;
}

/// The choice that leaves the stay as it is reported.
std::string choice_to_close(const StaffTask& task) {
  for (const TaskFact& fact : task.facts) {
    if (fact.name == "state" && fact.text == "reported") return fact.choice;
  }
  return task.choices.back();
}

Result<v1::CloseRejectedStay::Out> close_rejected_stay(const ApiCall& call,
                                                       const v1::CloseRejectedStay::In& in) {
  StaffTasks& tasks = call.services.tasks;
  TRY(const auto rows, rejected_tasks(tasks));
  const auto found = std::ranges::find(rows, in.id, &RejectedTask::fingerprint);
  if (found == rows.end())
    return fail(Errc::not_found, "no such stay is listed; see 'baolian stay rejected'");
  const StaffTask& task = found->task;
  TRY(api::log_action(call.services, call.member, "stay rejected --close", task.label, ""));
  TRY(tasks.answer(call, *tasks.kind_named(task.kind), task.subject,
                   {.fingerprint = in.id, .choice = choice_to_close(task)}));
  return v1::CloseRejectedStay::Out{task.label};
}

}  // namespace

std::vector<ApiRoute> inbox_routes() {
  return {
      v1::route<v1::ListInbox>(list_inbox),
      v1::route<v1::ListRejectedStays>(list_rejected_stays),
      v1::route<v1::CloseRejectedStay>(close_rejected_stay),
  };
}

}  // namespace baolian::node
