/// The task `recovering`. A restored store lacks what staff entered since its backup, such as a
/// payee, a refund or a cancelled erasure. So the node takes no step that depends on such rows
/// until staff have entered them again and accepted the task (docs/spec/recovery.md).
///
/// Threads: safe for concurrent use, once all parts are added.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "node/runtime/base/services.h"
#include "node/runtime/tasks/recovery_part.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {

class Recovering {
 public:
  /// `has_caught_up`: the node has all blocks, and has handled their events. It may wait a moment.
  Recovering(const Services& services, std::function<bool()> has_caught_up);

  /// Requires: the node does not serve yet.
  void add(RecoveryPart part) { parts_.push_back(std::move(part)); }
  /// For the operator, while the task is open.
  std::optional<std::string> warning() const;

 private:
  Result<std::optional<StaffTask>> find() const;
  Result<std::vector<Hash>> holders(Held action, const Hash& held) const;
  Result<void> add_details(StaffTask& task) const;
  Result<Changes> accept(const StaffTask& task, const TaskAnswer& answer) const;
  void wake() const;

  const Services& services_;
  const std::function<bool()> has_caught_up_;
  std::vector<RecoveryPart> parts_;
};

std::vector<ApiRoute> recovering_routes();

}  // namespace baolian::node
