/// What a function of the node adds to the task `recovering`.
#pragma once

#include <functional>
#include <vector>

#include "node/runtime/store/restores.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {

/// Every member is optional.
struct RecoveryPart {
  /// Runs only to show or answer the task, once the node has caught up. It may scan and wait.
  std::function<Result<std::vector<TaskFact>>(const Restore&)> facts = {};
  /// Rows that are committed with the answer. No lock of a stay is held.
  std::function<Result<Changes>(const Restore&)> on_accept = {};
  /// After the answer is durable.
  std::function<void()> wake = {};
};

}  // namespace baolian::node
