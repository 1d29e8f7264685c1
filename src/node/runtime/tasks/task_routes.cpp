#include "node/runtime/tasks/task_routes.h"

#include <set>

#include "node/runtime/base/services.h"

namespace baolian::node {
namespace {

constexpr std::size_t kSubjectDigitsMin = 8;
constexpr std::size_t kSubjectsAtOnce = 256;

struct TaskPlace {
  const TaskKind* kind = nullptr;
  Hash subject = {};
};

v1::ListedTask listed_task(const StaffTasks& tasks, const StaffTask& task) {
  const TaskKind* const kind = tasks.kind_named(task.kind);
  return {task_id(task),
          task.kind,
          task.subject,
          task.label,
          std::string(kind != nullptr ? kind->summary : ""),
          task.holds};
}

/// An answered task has left its index, so its answers complete the digits too.
Result<TaskPlace> place_of_task(const ApiCall& call, const std::string& id) {
  const Error unknown = fail(Errc::not_found, "there is no such task; `task list` has the ids");
  const std::size_t dash = id.find('-');
  const TaskKind* const kind = call.services.tasks.kind_named(id.substr(0, dash));
  if (kind == nullptr || (dash == std::string::npos) == bool(kind->subjects)) return unknown;
  TRY(kind->roles.require(call.member));
  if (!kind->subjects) return TaskPlace{kind};
  const std::string digits = id.substr(dash + 1);
  if (digits.size() < kSubjectDigitsMin || digits.size() > 2 * Hash::kSize) return unknown;
  const auto low = Hash::from_hex_text(digits + std::string(2 * Hash::kSize - digits.size(), '0'));
  if (!low) return unknown;
  if (digits.size() == 2 * Hash::kSize) return TaskPlace{kind, *low};
  TRY(std::vector<Hash> near, kind->subjects(*low, 2));
  TRY(const auto answered, call.services.store.keys(kTaskAnswers, {{*low, {}}}, 1));
  for (const auto& key : answered) near.push_back(key.first);
  std::erase_if(near, [&](const Hash& one) { return !one.hex().starts_with(digits); });
  if (near.empty()) return unknown;
  if (std::set(near.begin(), near.end()).size() > 1) {
    return fail(Errc::bad_argument, "several tasks begin so; give more digits (--whole-ids)");
  }
  return TaskPlace{kind, near.front()};
}

/// Until `out` has more than `limit` tasks.
Result<void> add_open_tasks(const StaffTasks& tasks, const TaskKind& kind,
                            std::optional<Hash> after, std::size_t limit,
                            std::vector<v1::ListedTask>& out) {
  for (;;) {
    std::vector<Hash> page(after ? 0 : 1);
    if (kind.subjects) {
      TRY(page, kind.subjects(after, kSubjectsAtOnce));
    }
    for (const Hash& subject : page) {
      if (out.size() > limit) return ok();
      TRY(const auto task, tasks.open_task(kind, subject));
      if (task) out.push_back(listed_task(tasks, *task));
    }
    if (page.size() < kSubjectsAtOnce) return ok();
    after = page.back();
  }
}

Result<v1::ListTasks::Out> list_tasks(const ApiCall& call, const v1::ListTasks::In& in) {
  const StaffTasks& tasks = call.services.tasks;
  if (!in.kind.empty() && tasks.kind_named(in.kind) == nullptr) {
    return fail(Errc::bad_argument, "'kind' names no kind of task");
  }
  TaskPlace from;
  if (!in.after.empty()) {
    TRY(from, place_of_task(call, in.after));
  }
  v1::ListTasks::Out out;
  for (const TaskKind& kind : tasks.kinds()) {
    if (from.kind != nullptr && from.kind != &kind) continue;
    const auto after = from.kind != nullptr ? std::optional(from.subject) : std::nullopt;
    from = {};
    if (!kind.roles.allow(call.member) || (!in.kind.empty() && in.kind != kind.name)) continue;
    if (("," + in.without + ",").find("," + std::string(kind.name) + ",") != std::string::npos)
      continue;
    TRY(add_open_tasks(tasks, kind, after, in.limit, out.tasks));
  }
  if (out.tasks.size() > in.limit) {
    out.tasks.pop_back();
    out.next = out.tasks.back().id;
  }
  return out;
}

Result<v1::ShownTask> show_task(const ApiCall& call, const v1::ShowTask::In& in) {
  TRY(const TaskPlace place, place_of_task(call, in.task));
  TRY(const auto task, call.services.tasks.detailed_task(*place.kind, place.subject));
  if (!task) return fail(Errc::not_found, "this task is not open");
  if (place.kind->on_show) TRY(place.kind->on_show(call, *task));
  return shown_task(call.services.tasks, *task);
}

Result<v1::AnswerTask::Out> answer_task(const ApiCall& call, const v1::AnswerTask::In& in) {
  TRY(const TaskPlace place, place_of_task(call, in.task));
  TRY(const TaskAnswer answer,
      call.services.tasks.answer(call, *place.kind, place.subject,
                                 {.fingerprint = in.accept, .choice = in.choice, .note = in.note}));
  return v1::AnswerTask::Out{task_id({.kind = answer.kind, .subject = place.subject}),
                             answer.choice, answer.member, answer.at};
}

}  // namespace

std::string task_id(const StaffTask& task) {
  return task.subject == Hash{} ? task.kind : task.kind + "-" + task.subject.hex();
}

Result<v1::ShownTask> shown_task(const StaffTasks& tasks, const StaffTask& task) {
  TRY(const Hash fingerprint, tasks.fingerprint(task));
  return v1::ShownTask{listed_task(tasks, task), task.facts, task.choices, fingerprint,
                       tasks.currency()};
}

std::vector<ApiRoute> task_routes() {
  return {v1::route<v1::ListTasks>(list_tasks), v1::route<v1::ShowTask>(show_task),
          v1::route<v1::AnswerTask>(answer_task)};
}

}  // namespace baolian::node
