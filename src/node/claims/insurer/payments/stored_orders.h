/// Bank orders as the local store has them. A decision has one order, and one more after each
/// transfer that came back. These functions take no lock.
#pragma once

#include <optional>
#include <vector>

#include "contracts/state.h"
#include "node/runtime/store/local_store.h"
#include "node/runtime/store/payment_order.h"

namespace baolian::node {

/// The id of the order that follows when this one comes back.
Hash next_order_id(const PaymentOrder& order);

/// The order with this id. A posted one is `returned` if another follows it. Returns: the errors of
/// LocalStore::get(), as all below.
Result<std::optional<PaymentOrder>> stored_order(const LocalStore& store, const Hash& id);
/// That order and those that follow it.
Result<std::vector<PaymentOrder>> orders_from(const LocalStore& store, const Hash& id);
/// The last of them.
Result<std::optional<PaymentOrder>> current_order(const LocalStore& store, const Hash& id);
/// The current order of each decision that has one.
Result<std::vector<PaymentOrder>> current_orders(const LocalStore& store, const ClaimId& id,
                                                 const contracts::ClaimState& claim);

}  // namespace baolian::node
