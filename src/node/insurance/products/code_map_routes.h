/// The code maps in use, and the preview of a new one. POST /v1/catalog publishes it.
#pragma once

#include <vector>

#include "node/runtime/api/api_route.h"

namespace baolian::node {

std::vector<ApiRoute> code_map_routes();

}  // namespace baolian::node
