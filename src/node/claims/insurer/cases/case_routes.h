/// An insurer's tasks as cases, its overpayments, and its manual reviews.
#pragma once

#include <vector>

#include "node/runtime/api/api_route.h"

namespace baolian::node {

class CaseTasks;
class PendingDecisions;

/// The arguments outlive the routes.
std::vector<ApiRoute> case_routes(const Services& services, const CaseTasks& cases,
                                  const PendingDecisions& pending);

}  // namespace baolian::node
