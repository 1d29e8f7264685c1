/// The route by which an institution's auditors read its staff log (node/base/staff_log.h).
#pragma once

#include <vector>

#include "node/api/api_route.h"
#include "node/base/services.h"

namespace baolian::node {

/// `services` must outlive the routes.
std::vector<ApiRoute> staff_log_routes(const Services& services);

/// Adds this authority's own staff who read letters or decisions to the answer about a person or a
/// record. It holds no bill, so the chain does not name them as readers.
ApiRoute with_staff(const Services& services, ApiRoute route);

}  // namespace baolian::node
