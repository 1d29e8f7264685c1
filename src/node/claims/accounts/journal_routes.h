/// Serves the cash journal to the staff of a hospital or an insurer.
#pragma once

#include "node/runtime/api/api_route.h"

namespace baolian::node {

class Counter;

/// `counter` outlives the routes.
std::vector<ApiRoute> journal_routes(Counter& counter);

}  // namespace baolian::node
