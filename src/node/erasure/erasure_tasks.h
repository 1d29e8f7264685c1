/// The erasures that persons asked this institution for, and the controller that sends them
/// (docs/spec/erasure.md, "Requests for erasure").
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/erasure/erasure_api.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/scheduling/key_locks.h"
#include "node/runtime/tasks/recovery_part.h"

namespace baolian::node {

class ClaimIndex;
class NotificationOutbox;
class RecordDestroyer;

/// It is never deleted, so `restore --missing` cannot bring a cancelled one back.
struct ErasureTask {
  RecordId record{};
  std::string form{};
  MemberId officer{};
  TimeMs asked_at{};
  Hash notice{};
  std::optional<std::uint32_t> confirmed_version{};
  TimeMs postponed_to{};
  std::optional<RequestId> attempt{};
  bool is_cancelled = false;
  std::optional<v1::ErasureReason> held_for{};

  FIELDS(ErasureTask){
      FIELD(record, "with its source documents"),
      FIELD(form, at_most(128), "its number"),
      FIELD(officer, "who took the request"),
      FIELD(asked_at, "block time, ms"),
      FIELD(notice, "id of the notice to the person"),
      FIELD(confirmed_version, "of a doubtful record: version_of_report() when it was named"),
      FIELD(postponed_to, "because another visit was sent at its time, ms"),
      FIELD(attempt, "of the last operation that was sent"),
      FIELD(is_cancelled, "nothing more is sent"),
      FIELD(held_for, "the custodian knows of another person, or it did not answer"),
  };
};

struct TasksOfPerson {
  static constexpr std::uint32_t kTasksMax = 1U << 16U;
  Version<1> version{};
  std::string number{};
  TimeMs old_loss{};
  TimeMs old_pause_end{};
  std::vector<ErasureTask> tasks{};

  /// Null if the record has none.
  const ErasureTask* find(const RecordId& record) const;
  FIELDS(TasksOfPerson){
      FIELD(number, at_most(128), "normalized"),
      FIELD(old_loss, "only release 0.4 set it: the newest loss of rows for which it paused"),
      FIELD(old_pause_end, "only release 0.4 set it, ms"),
      FIELD(tasks, at_most(kTasksMax), "one for each record"),
  };
};

/// What the controller acts on, and what the lists show.
struct ErasureProgress {
  v1::ErasureStep step = v1::ErasureStep::not_asked;
  std::optional<v1::ErasureReason> reason{};
  std::optional<TimeMs> not_before{};
};
/// Requires: ClaimIndex::wait_for_records().
Result<ErasureProgress> erasure_progress(const Services& services, const TasksOfPerson& person,
                                         const RecordId& record);

/// Threads: safe for concurrent use.
class ErasureTasks {
 public:
  /// The controller holds it from its last look at a task until the outcome of the operation.
  using Locked = KeyLocks<Salt>::Locked;

  /// All arguments outlive this object.
  ErasureTasks(const Services& services, const ClaimIndex& index, NotificationOutbox& notices);

  Locked lock(const std::string& number) { return locks_.lock({key_of(number)}); }
  Result<TasksOfPerson> read(const std::string& number) const;
  /// Durable when it returns.
  void write(const Locked& locked, const TasksOfPerson& person) const;
  RecoveryPart recovery_part() const;

 private:
  struct Schedule;

  Salt key_of(const std::string& number) const;
  Result<KeyPage<Salt>> scan(const std::optional<Salt>& after) const;
  Result<Next> reconcile(const Salt& key);
  Result<Schedule> schedule(const Locked& locked, const std::string& number);
  Result<void> send_visit(const Locked& locked, Schedule due, TimeMs now);

  const Services& services_;
  const ClaimIndex& index_;
  NotificationOutbox& notices_;
  KeyLocks<Salt> locks_;
  Controller<Salt> controller_;
};

std::vector<ApiRoute> erasure_routes(ErasureTasks& tasks, const RecordDestroyer& destroyer);

}  // namespace baolian::node
