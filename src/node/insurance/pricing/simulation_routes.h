/// The simulation of products for the console.
#pragma once

#include <vector>

#include "node/runtime/api/api_route.h"

namespace baolian::node::pricing {

std::vector<ApiRoute> simulation_routes();

}  // namespace baolian::node::pricing
