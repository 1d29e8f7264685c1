/// A validator's node sweeps deadlines that have passed, about every 30 s. Only a sweep makes a
/// missed deadline visible on the chain, and it must also happen when no other operation comes.
#pragma once

#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

class DeadlineSweeper {
 public:
  explicit DeadlineSweeper(const Services& services) : services_(services) {}

 private:
  Next reconcile();
  std::uint64_t delay_ms() const;
  /// Returns the time of a block that refused the sweep because this node's clock is ahead.
  std::optional<TimeMs> sweep(TimeMs up_to) const;

  const Services& services_;
  bool is_first_ = true;
  Task task_{services_.reconciler, {.name = "deadlines", .from = StartPhase::recovered}, [this] {
               return reconcile();
             }};
};

}  // namespace baolian::node
