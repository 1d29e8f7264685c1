/// The route by which an institution's auditors read its staff log (node/base/staff_log.h).
#pragma once

#include <vector>

#include "node/api/api_route.h"

namespace baolian::node {

std::vector<ApiRoute> staff_log_routes();

/// Adds this authority's own staff who read letters or decisions to the answer about a person or a
/// record. It holds no bill, so the chain does not name them as readers.
ApiHandler with_staff(ApiHandler ask);

}  // namespace baolian::node
