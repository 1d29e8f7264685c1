#include "node/runtime/tasks/staff_tasks.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "node/runtime/base/node_keys.h"
#include "node/runtime/tasks/task_routes.h"

namespace baolian::node {
namespace {

struct FingerprintInput {
  std::string kind;
  Hash subject;
  std::vector<TaskFact> facts;
  std::optional<std::uint64_t> earlier_answers;

  FIELDS(FingerprintInput){
      FIELD(kind, at_most(64), "of the task"),
      FIELD(subject, "of the task"),
      FIELD(facts, at_most(UINT32_MAX), "as shown"),
      FIELD(earlier_answers, "for this subject"),
  };
};

Error facts_changed() {
  return fail(Errc::request_conflict,
              "the facts are not those that were accepted, so nothing was done");
}

}  // namespace

const TaskKind* StaffTasks::kind_named(std::string_view name) const {
  const auto found = std::ranges::find(kinds_, name, &TaskKind::name);
  return found == kinds_.end() ? nullptr : &*found;
}

Result<std::optional<StaffTask>> StaffTasks::open_task(const TaskKind& kind,
                                                       const Hash& subject) const {
  TRY(std::optional<StaffTask> task, kind.find(subject));
  if (!task) return task;
  task->kind = kind.name;
  task->subject = subject;
  if (!kind.ends_with_answer) return task;
  TRY(const auto last, last_answer(kind.name, subject));
  if (last && last->facts == hash_of(*task, std::nullopt)) task.reset();
  return task;
}

Result<std::optional<StaffTask>> StaffTasks::detailed_task(const TaskKind& kind,
                                                           const Hash& subject) const {
  TRY(std::optional<StaffTask> task, open_task(kind, subject));
  if (task && kind.details) TRY(kind.details(*task));
  return task;
}

Result<std::vector<StaffTask>> StaffTasks::holding(Held action, const Hash& subject) const {
  std::vector<StaffTask> out;
  for (const TaskKind& kind : kinds_) {
    if (std::ranges::count(kind.may_hold, action) == 0) continue;
    std::vector<Hash> asked = {kind.subjects ? subject : Hash{}};
    if (kind.holders) {
      TRY(asked, kind.holders(action, subject));
    }
    for (const Hash& one : asked) {
      TRY(std::optional<StaffTask> task, open_task(kind, one));
      if (task && std::ranges::count(task->holds, action) > 0) out.push_back(*std::move(task));
    }
  }
  return out;
}

Result<bool> StaffTasks::holds(Held action, const Hash& subject) const {
  TRY(const std::vector<StaffTask> tasks, holding(action, subject));
  return !tasks.empty();
}

Result<std::vector<TaskAnswer>> StaffTasks::answers(const Hash& subject) const {
  TRY(auto rows, store_.scan_of(kTaskAnswers, subject));
  std::vector<TaskAnswer> out;
  out.reserve(rows.size());
  for (auto& row : rows) out.push_back(std::move(row.value));
  return out;
}

Result<std::optional<TaskAnswer>> StaffTasks::last_answer(std::string_view kind,
                                                          const Hash& subject) const {
  TRY(const std::vector<TaskAnswer> all, answers(subject));
  const auto found = std::ranges::find(all.rbegin(), all.rend(), kind, &TaskAnswer::kind);
  return found == all.rend() ? std::nullopt : std::optional(*found);
}

Hash StaffTasks::hash_of(const StaffTask& task,
                         std::optional<std::uint64_t> earlier_answers) const {
  const FingerprintInput input{task.kind, task.subject, task.facts, earlier_answers};
  return as_subject(keys_.keyed_hash("task", encode(input)));
}

Result<Hash> StaffTasks::fingerprint(const StaffTask& task) const {
  TRY(const std::vector<TaskAnswer> earlier, answers(task.subject));
  return hash_of(task, earlier.size());
}

Result<Changes> StaffTasks::answer_row(const StaffTask& task, TaskAnswer answer) const {
  TRY(const auto earlier, store_.scan_of(kTaskAnswers, task.subject));
  answer.kind = task.kind;
  answer.fingerprint = hash_of(task, earlier.size());
  answer.facts = hash_of(task, std::nullopt);
  // The number is a time, so that the answers of a restored backup and later ones do not collide.
  const std::uint64_t lowest = earlier.empty() ? 0 : earlier.back().key.second.value + 1;
  Changes out;
  out.put(kTaskAnswers, {task.subject, AnswerNumber{std::max(lowest, answer.at.value)}}, answer);
  return out;
}

Error StaffTasks::stopped(const ApiCall& call, const StaffTask& task, Error why) const {
  const auto shown = shown_task(*this, task);
  if (!shown) return shown.error();
  call.task = std::make_shared<const nlohmann::json>(api::answer_json(*shown));
  return why;
}

Result<Changes> StaffTasks::confirm(const ApiCall& call, const StaffTask& task,
                                    const std::optional<Hash>& accept, Error stop) const {
  if (!accept) return stopped(call, task, std::move(stop));
  TRY(const Hash expected, fingerprint(task));
  if (*accept != expected) return stopped(call, task, facts_changed());
  return answer_row(task, {.choice = "accept", .member = call.member.member.id, .at = clock_()});
}

Result<TaskAnswer> StaffTasks::store_answer(const ApiCall& call, const TaskKind& kind,
                                            const Hash& subject, TaskAnswer asked) const {
  TRY(const std::vector<TaskAnswer> earlier, answers(subject));
  const auto first = std::ranges::find(earlier, asked.fingerprint, &TaskAnswer::fingerprint);
  if (first != earlier.end()) {
    if (asked.choice.empty() || asked.choice == first->choice) return *first;
    return fail(Errc::request_conflict, "the task has the answer '" + first->choice + "' already");
  }
  TRY(const std::optional<StaffTask> task, detailed_task(kind, subject));
  if (!task) return fail(Errc::request_conflict, "the task has ended, so nothing was done");
  if (task->choices.empty()) {
    return fail(Errc::bad_argument,
                "this task takes no answer, and ends with its cause. " + std::string(kind.summary));
  }
  if (asked.fingerprint != hash_of(*task, earlier.size())) {
    if (kind.on_show) TRY(kind.on_show(call, *task));
    return stopped(call, *task, facts_changed());
  }
  // Any other choice states a fact or takes a step, so the member names it.
  if (asked.choice.empty() && task->choices == StaffTask().choices) asked.choice = "accept";
  if (std::ranges::count(task->choices, asked.choice) == 0) {
    return fail(Errc::bad_argument,
                fmt::format("'choice' must be one of: {}", fmt::join(task->choices, ", ")));
  }
  asked.kind = kind.name;
  asked.member = call.member.member.id;
  asked.at = clock_();
  TRY(Changes changes, answer_row(*task, asked));
  if (kind.effect) {
    TRY(Changes effect, kind.effect(*task, asked));
    changes.add(std::move(effect));
  }
  store_.commit(std::move(changes));
  return asked;
}

Result<TaskAnswer> StaffTasks::answer(const ApiCall& call, const TaskKind& kind,
                                      const Hash& subject, TaskAnswer asked) {
  TaskAnswer stored;
  const auto work = [&]() -> Result<void> {
    const auto locked = answering_.lock({subject});
    TRY(stored, store_answer(call, kind, subject, asked));
    return ok();
  };
  TRY(kind.locked ? kind.locked(subject, work) : work());
  if (kind.on_answer) kind.on_answer(subject);
  return stored;
}

}  // namespace baolian::node
