/// Bill and payee are checked before each attempt at the bank. An order that may be too high waits
/// until an adjuster has lowered it or closed the claim's case of kept money. An order for a dead
/// person or a minor waits until staff have named another payee.
#pragma once

#include "claims/claim_rows.h"
#include "node/claims/insurer/payments/payment_outbox.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

OrderCheck check_order(const Services& services, const PaymentOrder& order);

/// Why the order is held, and what staff can do.
std::string hold_text(Hold hold, const PaymentOrder& order);

/// Whether an order is held for the claim's bill.
bool has_held_order(const Services& services, const PaymentOutbox& payments,
                    const claims::ClaimRows& rows);

bool has_open_order(const PaymentOutbox& payments, const claims::ClaimRows& rows);

/// The money that a decision of this insurer moves. What was taken off an order counts with that
/// order, not with the decision that booked it. Returns: the errors of LocalStore::get().
Result<std::int64_t> moved_amount(const Services& services, const ClaimId& claim,
                                  std::uint16_t number, std::int64_t difference);

/// Lowers held orders that are known to be unpaid until the claim's orders are together `limit`
/// below its decisions, as far as they reach. Returns by how much they are below.
Result<std::uint64_t> lower_held_orders(const Services& services, PaymentOutbox& payments,
                                        const claims::ClaimRows& rows, std::uint64_t limit);

}  // namespace baolian::node
