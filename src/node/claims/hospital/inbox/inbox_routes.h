/// Lists the messages of a hospital's inbox, and the stays that a clerk must check.
#pragma once

#include <vector>

#include "node/runtime/api/api_route.h"

namespace baolian::node {

std::vector<ApiRoute> inbox_routes();

}  // namespace baolian::node
