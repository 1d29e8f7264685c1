/// The public figures of a product.
#pragma once

#include <vector>

#include "node/runtime/api/api_route.h"

namespace baolian::node {

std::vector<ApiRoute> statistics_routes();

}  // namespace baolian::node
