/// Keeps the dashboard's totals up with the chain, with low priority and off the path of a claim.
///
/// Blocks say which stays to count again; the state says what they count. At the first start, and
/// when a block is missing, all stays of the state are counted. The blocks that were passed over
/// are read once the node has them.
///
/// Threads:     safe for concurrent use.
/// Persistence: without syncs. Totals and position change in one commit.
#pragma once

#include <atomic>
#include <chrono>
#include <vector>

#include "node/runtime/api/api_route.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/scheduling/progress.h"

namespace baolian::node::dashboard {

class Totals {
 public:
  /// `services` must outlive this object.
  explicit Totals(const Services& services);

  /// Waits a moment until the totals cover this block.
  void wait_for(Height height) const;

 private:
  Result<Next> count_stays();
  Result<Next> count_policies();

  const Services& services_;
  Progress progress_;
  std::atomic<Height> reached_{Height{}};
  std::chrono::steady_clock::time_point policies_rest_until_;
  Task policies_;
  Task stays_;
};

std::vector<ApiRoute> dashboard_routes(const Totals& totals);

}  // namespace baolian::node::dashboard
