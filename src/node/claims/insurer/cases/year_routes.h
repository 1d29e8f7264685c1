/// The handlers of years_api.h.
#pragma once

#include "node/runtime/api/resources.h"

namespace baolian::node {

/// `payouts` outlives the route.
ApiRoute overpayments_route(const PayoutChecker& payouts);
ApiRoute recompute_route(PayoutChecker& payouts);

}  // namespace baolian::node
