/// The routes that an outlet may call: those of a hospital's counter, for its own stays.
#pragma once

#include <vector>

#include "core/clock.h"
#include "node/regions/office/daily_limits.h"
#include "node/regions/office/office_limits.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node::regions {

/// `all`: the node's routes. The other arguments outlive the result.
std::vector<ApiRoute> outlet_routes(const std::vector<ApiRoute>& all, OfficeLimits& limits,
                                    DailyLimits& daily, const Stopwatch& running);

}  // namespace baolian::node::regions
