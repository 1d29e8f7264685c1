/// Bank orders that wait for staff. The facts have no amounts, so showing them records no access.
#pragma once

#include <string_view>

#include "node/claims/insurer/payments/payment_outbox.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

inline constexpr std::string_view kPaymentReturned = "payment_returned";

/// Adds `payment_failing`, `payment_returned`, `payment_held` and `no_bank`. They describe what the
/// outbox does, so the outbox does not ask them. The arguments outlive the node's tasks.
void add_bank_tasks(const Services& services, const PaymentOutbox& payments);

}  // namespace baolian::node
