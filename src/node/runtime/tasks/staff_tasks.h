/// The kinds of tasks of a node, and the one way to confirm: by the fingerprint of the facts that
/// were shown. It also covers the number of earlier answers for the subject. So an acceptance has
/// no effect after the facts changed, or changed and changed back.
///
/// Threads: safe for concurrent use, once all kinds are added.
#pragma once

#include <deque>
#include <functional>
#include <string_view>

#include "node/runtime/api/api_route.h"
#include "node/runtime/scheduling/key_locks.h"
#include "node/runtime/store/local_store.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {

class NodeKeys;

using AnswerNumber = Number<struct AnswerNumberTag>;
inline constexpr Table<std::pair<Hash, AnswerNumber>, TaskAnswer> kTaskAnswers{
    54, "task_answers", TableClass::permanent};

struct TaskKind {
  using Work = std::function<Result<void>()>;

  std::string_view name;
  std::string_view summary;  ///< one sentence: what is the matter, and what staff do
  Roles roles;
  std::vector<Held> may_hold = {};
  /// Subjects that may have such a task, ascending, from an index; fewer than `limit` only at the
  /// end. Not set: the only subject is the whole node, and its task holds every subject.
  std::function<Result<std::vector<Hash>>(const std::optional<Hash>& after, std::size_t limit)>
      subjects = {};
  /// Reads the state, and never waits.
  std::function<Result<std::optional<StaffTask>>(const Hash& subject)> find;
  /// Adds facts that are costly to read. It runs only to show or answer the task, and may wait.
  /// Requires: not `ends_with_answer`.
  std::function<Result<void>(StaffTask&)> details = {};
  /// Only for a task that holds something else than its subject, as a claim's holds its orders: the
  /// subjects to ask about.
  std::function<Result<std::vector<Hash>>(Held, const Hash& held)> holders = {};
  /// True: the same facts are not asked again after their answer. False: only `find` ends a task.
  bool ends_with_answer = true;
  /// Runs the work under the lock that the subject's other writers take.
  std::function<Result<void>(const Hash& subject, const Work&)> locked = {};
  /// Rows that are written together with the answer. An error refuses the answer.
  std::function<Result<Changes>(const StaffTask&, const TaskAnswer&)> effect = {};
  /// After the answer is durable, without the lock. It only wakes controllers.
  std::function<void(const Hash& subject)> on_answer = {};
  /// Before a member sees the facts; for facts whose access is recorded.
  std::function<Result<void>(const ApiCall&, const StaffTask&)> on_show = {};
};

class StaffTasks {
 public:
  StaffTasks(const LocalStore& store, const NodeKeys& keys, std::function<TimeMs()> clock,
             std::string of_amounts)
      : store_(store), keys_(keys), clock_(std::move(clock)), currency_(std::move(of_amounts)) {}

  const std::string& currency() const { return currency_; }

  /// Requires: the node does not serve yet.
  void add(TaskKind kind) { kinds_.push_back(std::move(kind)); }
  const std::deque<TaskKind>& kinds() const { return kinds_; }
  const TaskKind* kind_named(std::string_view name) const;

  Result<std::optional<StaffTask>> open_task(const TaskKind& kind, const Hash& subject) const;
  /// The same with TaskKind::details.
  Result<std::optional<StaffTask>> detailed_task(const TaskKind& kind, const Hash& subject) const;
  /// The open tasks that hold an action.
  Result<std::vector<StaffTask>> holding(Held action, const Hash& subject = {}) const;
  Result<bool> holds(Held action, const Hash& subject = {}) const;

  /// Of all kinds, the oldest first.
  Result<std::vector<TaskAnswer>> answers(const Hash& subject) const;
  Result<std::optional<TaskAnswer>> last_answer(std::string_view kind, const Hash& subject) const;
  Result<Hash> fingerprint(const StaffTask& task) const;
  /// The row of an answer to these facts, for a migration or a command that states one fact.
  /// Of `answer` it reads choice, note, member and time. Requires: the subject's lock.
  Result<Changes> answer_row(const StaffTask& task, TaskAnswer answer) const;

  /// Answers an open task. Of `asked` it reads fingerprint, choice and note. A repeated answer
  /// returns the first one. Returns: Errc::request_conflict for other facts, with them in `call`.
  Result<TaskAnswer> answer(const ApiCall& call, const TaskKind& kind, const Hash& subject,
                            TaskAnswer asked);

  /// For a request that stops unless a person accepts the facts of `task`, whose kind need not be
  /// added. Returns the answer's row, which the caller commits with its effect. Returns: `stop`
  /// without `accept`, Errc::request_conflict with another one; both put the task into `call`.
  /// Requires: the subject's lock.
  Result<Changes> confirm(const ApiCall& call, const StaffTask& task,
                          const std::optional<Hash>& accept, Error stop) const;

 private:
  Hash hash_of(const StaffTask& task, std::optional<std::uint64_t> earlier_answers) const;
  Error stopped(const ApiCall& call, const StaffTask& task, Error why) const;
  Result<TaskAnswer> store_answer(const ApiCall& call, const TaskKind& kind, const Hash& subject,
                                  TaskAnswer asked) const;

  const LocalStore& store_;
  const NodeKeys& keys_;
  std::function<TimeMs()> clock_;
  std::string currency_;
  std::deque<TaskKind> kinds_;
  KeyLocks<Hash> answering_;
};

/// TaskKind::subjects from a table whose keys are ids.
template <typename Id, typename Value>
auto subjects_in(const LocalStore& store, const Table<Id, Value>& table) {
  return [&store, table](const std::optional<Hash>& after,
                         std::size_t limit) -> Result<std::vector<Hash>> {
    const auto from = after ? std::optional(Id::from(after->view())) : std::nullopt;
    TRY(const std::vector<Id> ids, store.keys(table, from, limit));
    std::vector<Hash> out;
    std::ranges::transform(ids, std::back_inserter(out), as_subject<Id>);
    return out;
  };
}

}  // namespace baolian::node
