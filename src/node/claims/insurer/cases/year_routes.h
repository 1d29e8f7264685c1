/// The handlers of years_api.h.
#pragma once

#include "node/runtime/api/resources.h"

namespace baolian::node {

class CaseTasks;
class PayoutChecker;

/// The arguments outlive the routes.
ApiRoute overpayments_route(const CaseTasks& cases);
ApiRoute recompute_route(PayoutChecker& payouts);

}  // namespace baolian::node
