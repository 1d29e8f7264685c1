/// Bill and payee are checked before each attempt at the bank. An order that may be too high waits
/// until an adjuster has lowered it or closed the claim's case of kept money. An order for a dead
/// person or a minor waits until staff have named another payee. Tasks can hold a claim's orders
/// too.
#pragma once

#include "claims/claim_rows.h"
#include "node/claims/insurer/payments/payment_outbox.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Whether the decision stands, and the chain has not closed this order.
bool is_order_owed(const ledger::StateReader& state, const PaymentOrder& order);

/// For PaymentOutbox::Config::check. It runs under the outbox's lock, and so do the tasks that it
/// asks. They may use the functions here that take no outbox.
OrderCheck check_order(const Services& services, const PaymentOrder& order);

/// Whether the order follows a returned transfer, and no adjuster has said to send it since
/// the last loss of data.
Result<bool> waits_after_return(const Services& services, const PaymentOrder& order);

/// Whether nothing holds the order, and several attempts have not paid it.
bool is_failing(const PaymentOrder& order, Hold hold);

/// Why the order is held or has no answer, and what staff can do.
std::string hold_text(const OrderCheck& check, const PaymentOrder& order);

/// Whether an order is held for the claim's bill.
bool has_held_order(const Services& services, const claims::ClaimRows& rows);

/// Also after a return, when the chain has closed the first order.
bool has_open_order(const Services& services, const claims::ClaimRows& rows);

/// What the decisions after the number `after` say was taken off orders. Returns: the errors of
/// CommitmentOpenings::find().
Result<std::uint64_t> booked_lowerings(const Services& services, const claims::ClaimRows& rows,
                                       std::uint16_t after);
/// The part of it that the orders do not show: a restore brings an order back with its first
/// amount.
Result<std::uint64_t> unshown_lowerings(const Services& services, const claims::ClaimRows& rows,
                                        std::uint16_t after);

/// Lowers held orders that are known to be unpaid until the claim's orders are together `limit`
/// below its decisions, as far as they reach. Returns by how much they are below.
Result<std::uint64_t> lower_held_orders(const Services& services, PaymentOutbox& payments,
                                        const claims::ClaimRows& rows, std::uint64_t limit);

}  // namespace baolian::node
