#include "node/claims/insurer/payments/stored_orders.h"

#include "crypto/hash.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

Hash next_order_id(const PaymentOrder& order) {
  const Hash first = decision_id(order.claim, order.number);
  const std::uint32_t counter = order.earlier_returns + 1;
  return crypto::hash_in_domain("step", {as_bytes("returned"), first.view(), encode(counter)});
}

Result<std::optional<PaymentOrder>> stored_order(const LocalStore& store, const Hash& id) {
  // An order only moves to kPostedPayments, so in this sequence a reader cannot miss it.
  TRY(std::optional<PaymentOrder> out, store.get(kOpenPayments, id));
  if (!out) {
    TRY(out, store.get(kPostedPayments, id));
  }
  if (!out) {
    TRY(out, store.get(kRebuiltPayments, id));
  }
  if (out && out->state == PaymentState::posted) {
    const Hash next = next_order_id(*out);
    if (store.has(kOpenPayments, next) || store.has(kPostedPayments, next)) {
      out->state = PaymentState::returned;
    }
  }
  return out;
}

Result<std::vector<PaymentOrder>> orders_from(const LocalStore& store, const Hash& id) {
  std::vector<PaymentOrder> out;
  while (out.empty() || out.back().state == PaymentState::returned) {
    TRY(auto order, stored_order(store, out.empty() ? id : next_order_id(out.back())));
    if (!order) break;
    out.push_back(*std::move(order));
  }
  return out;
}

Result<std::optional<PaymentOrder>> current_order(const LocalStore& store, const Hash& id) {
  TRY(std::vector<PaymentOrder> all, orders_from(store, id));
  return all.empty() ? std::nullopt : std::optional(std::move(all.back()));
}

Result<std::vector<PaymentOrder>> current_orders(const LocalStore& store, const ClaimId& id,
                                                 const contracts::ClaimState& claim) {
  std::vector<PaymentOrder> out;
  for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
    TRY(auto order, current_order(store, decision_id(id, number)));
    if (order) out.push_back(*std::move(order));
  }
  return out;
}

}  // namespace baolian::node
