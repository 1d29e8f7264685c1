/// A bank order that is known to be unpaid is not repeated once a correction shows that it is too
/// high. It waits until an adjuster has closed the claim's case of kept money.
#pragma once

#include "node/base/services.h"
#include "node/payments/payment_outbox.h"

namespace baolian::node {

bool is_held(const Services& services, const PaymentOrder& order);

}  // namespace baolian::node
