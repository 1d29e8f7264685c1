/// The bills that a hospital's system sends for the counter (docs/spec/counter.md, "Drafts").
#pragma once

#include <vector>

#include "node/runtime/api/api_route.h"

namespace baolian::node {

std::vector<ApiRoute> draft_routes();

}  // namespace baolian::node
