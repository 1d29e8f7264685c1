#include "node/claims/insurer/decisions/held_payments.h"

#include <algorithm>

#include "node/claims/insurer/cases/payout_checks.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/payments/payee.h"
#include "node/claims/years/held_years.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/payout_cases.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

std::vector<PaymentOrder> orders_of(const PaymentOutbox& payments, const claims::ClaimRows& rows) {
  std::vector<PaymentOrder> out;
  for (const claims::DecisionRow& one : rows.decisions) {
    if (auto order = payments.find(decision_id(rows.id, one.number)))
      out.push_back(*std::move(order));
  }
  return out;
}

bool is_open_order(const PaymentOrder& order) {
  return order.state == PaymentState::ordered || order.state == PaymentState::refused;
}

/// It reads the order's row, because the outbox may be locked.
Result<std::uint64_t> taken_off_order(const Services& services, const ClaimId& claim,
                                      std::uint16_t number) {
  const auto decided = services.openings.amounts(services.state(), claim, number);
  const Hash decision = decision_id(claim, number);
  TRY(auto order, services.store.get(kOpenPayments, decision));
  if (!order) {
    TRY(order, services.store.get(kPostedPayments, decision));
  }
  if (!decided || !order) return std::uint64_t{0};
  return decided->by_bank() - std::min(decided->by_bank(), order->instruction.amount);
}

Result<std::uint64_t> taken_off_orders(const Services& services, const claims::ClaimRows& rows) {
  std::uint64_t out = 0;
  for (const claims::DecisionRow& one : rows.decisions) {
    TRY(const std::uint64_t part, taken_off_order(services, rows.id, one.number));
    out += part;
  }
  return out;
}

/// What the decisions from `first` to `last` say was taken off orders.
Result<std::uint64_t> booked_lowerings(const Services& services, const claims::ClaimRows& rows,
                                       int first, int last = UINT16_MAX) {
  std::uint64_t out = 0;
  for (const claims::DecisionRow& one : rows.decisions) {
    if (!one.payable || one.number < first || one.number > last) continue;
    TRY(const KeptDecision kept, services.openings.find(one.payable->decision));
    const auto& settlement = kept.file.settlement;
    if (settlement && settlement->reference.empty()) out += settlement->facts.returned;
  }
  return out;
}

/// Whether later decisions say that more was taken off than the orders show. A restore brings an
/// order back with its first amount.
Result<bool> lacks_lowering(const Services& services, const claims::ClaimRows& rows,
                            const PaymentOrder& order) {
  TRY(const std::uint64_t booked, booked_lowerings(services, rows, order.number + 1));
  if (booked == 0) return false;
  TRY(const std::uint64_t taken_off, taken_off_orders(services, rows));
  return taken_off < booked;
}

Hold hold_for_bill(const Services& services, const claims::ClaimRows& rows,
                   const PaymentOrder& order) {
  if (!is_open_order(order) || !rows.payout) return Hold::none;
  // The amount due is unknown until the insurer has decided again.
  if (!rows.payout->is_current(rows.claim) && !contracts::is_over(rows.claim.phase)) {
    return Hold::bill_corrected;
  }
  if (rows.payout->number == order.number) return Hold::none;
  const Result<bool> is_too_high = lacks_lowering(services, rows, order);
  if (!is_too_high) return Hold::unreadable;
  return *is_too_high || open_kept_money(services, rows) > 0 ? Hold::money_kept : Hold::none;
}

Result<bool> has_overpayment_case(const Services& services, const ClaimId& claim) {
  TRY(const auto stored, services.store.get(kPayoutCases, claim));
  return stored && std::ranges::any_of(stored->cases, [&](const PayoutCase& one) {
           return holds_orders(one.kind) && !services.store.has(kClosedPayoutCases, one.cause);
         });
}

/// Whether the year's other claims, or a payment outside the network, make the order too high.
Result<bool> is_year_overpaid(const Services& services, const claims::ClaimRows& rows,
                              const PaymentOrder& order) {
  const ledger::StateReader& state = services.state();
  const auto ordered = contracts::find_decision(state, rows.id, order.number);
  if (!ordered) return false;
  TRY(const auto policies, policies_of_year(services, rows.claim.policy));
  for (const PolicyId& policy : policies) {
    TRY(const auto indexed, services.store.keys_of(kClaimsOfPolicies, {policy}));
    for (const auto& [under, id] : indexed) {
      const auto payout = id == rows.id ? std::nullopt : contracts::find_payout(state, id);
      const auto decided =
          payout ? contracts::find_decision(state, id, payout->number) : std::nullopt;
      // The order's own decision has set older overpayments off.
      if (!decided || decided->decided_at < ordered->decided_at) continue;
      const auto other = claims::read_claim(state, services.epoch(), id);
      if (other && open_kept_money(services, *other) > 0) return true;
    }
  }
  return has_unbooked_payment(services, rows.claim.policy);
}

Result<OrderCheck> check_payee(const Services& services, const claims::ClaimRows& rows,
                               const PaymentOrder& order) {
  TRY(std::string insured, ClaimantIndex(services.store).find(rows.id));
  TRY(std::string payee, payee_of_claim(services, rows.claim, std::move(insured)));
  TRY(const bool has_died, is_dead(services, payee));
  if (has_died) return OrderCheck{Hold::payee_dead};
  TRY(const bool is_child, is_minor_payee(services, rows.claim.policy, payee));
  if (is_child) return OrderCheck{Hold::payee_minor};
  if (payee == order.instruction.payee) return OrderCheck{};
  if (!order.is_known_unpaid()) return OrderCheck{Hold::payee_changed};
  return OrderCheck{Hold::none, std::move(payee)};
}

}  // namespace

OrderCheck check_order(const Services& services, const PaymentOrder& order) {
  if (!is_open_order(order)) return {};
  if (are_payouts_paused(services.store)) return {Hold::paused};
  const auto rows = claims::read_claim(services.state(), services.epoch(), order.claim);
  if (!rows) return {};
  if (const Hold hold = hold_for_bill(services, *rows, order); hold != Hold::none) return {hold};
  Result<bool> pays_too_much = has_overpayment_case(services, order.claim);
  if (pays_too_much && !*pays_too_much) pays_too_much = is_year_overpaid(services, *rows, order);
  if (!pays_too_much || *pays_too_much) {
    return {pays_too_much ? Hold::overpayment : Hold::unreadable};
  }
  const Result<bool> may_be_dead = has_death_case(services, order.claim, rows->claim);
  if (!may_be_dead || *may_be_dead) return {may_be_dead ? Hold::possible_death : Hold::unreadable};
  const Result<OrderCheck> out = check_payee(services, *rows, order);
  return out ? *out : OrderCheck{Hold::unreadable};
}

std::string hold_text(Hold hold, const PaymentOrder& order) {
  constexpr auto kTexts = std::to_array<std::string_view>({
      "",
      "held until the corrected bill is decided",
      "held after a correction: see 'baolian claim lower-payment'",
      "held, because the payee has died: name the heir with 'baolian policy payee'. 'policy end "
      "--reason alive' takes a wrong record back",
      "held, because another payee was named",
      "held, because this node cannot read payee or payout: see 'baolian node status'",
      "held after a loss of data: see 'baolian payment resume'",
      "held, because a case says that it pays too much: see 'baolian claim cases'",
      "held, because the insured person may have died: see 'baolian claim cases'",
      "held, because the payee is under 18: name the guardian with 'baolian policy payee'",
  });
  static_assert(kTexts.size() == enum_names(Hold{}).size());
  return std::string(kTexts[static_cast<std::size_t>(hold)]) +
         (order.is_known_unpaid()
              ? ""
              : ". It may have been paid: ask the bank, then run 'baolian payment outcome'");
}

bool has_held_order(const Services& services, const PaymentOutbox& payments,
                    const claims::ClaimRows& rows) {
  return std::ranges::any_of(orders_of(payments, rows), [&](const PaymentOrder& one) {
    return hold_for_bill(services, rows, one) != Hold::none;
  });
}

bool has_open_order(const PaymentOutbox& payments, const claims::ClaimRows& rows) {
  return std::ranges::any_of(orders_of(payments, rows), is_open_order);
}

Result<std::int64_t> moved_amount(const Services& services, const ClaimId& claim,
                                  std::uint16_t number, std::int64_t difference) {
  if (difference >= 0) {
    TRY(const std::uint64_t taken_off, taken_off_order(services, claim, number));
    return difference - static_cast<std::int64_t>(taken_off);
  }
  const auto rows = claims::read_claim(services.state(), services.epoch(), claim);
  if (!rows) return difference;
  TRY(const std::uint64_t taken_off, taken_off_orders(services, *rows));
  if (taken_off == 0) return difference;
  TRY(const std::uint64_t before, booked_lowerings(services, *rows, 1, number - 1));
  TRY(const std::uint64_t own, booked_lowerings(services, *rows, number, number));
  return difference +
         static_cast<std::int64_t>(std::min(own, taken_off - std::min(taken_off, before)));
}

Result<std::uint64_t> lower_held_orders(const Services& services, PaymentOutbox& payments,
                                        const claims::ClaimRows& rows, std::uint64_t limit) {
  TRY(std::uint64_t out, taken_off_orders(services, rows));
  for (const PaymentOrder& one : orders_of(payments, rows)) {
    if (out >= limit || !one.is_known_unpaid() ||
        hold_for_bill(services, rows, one) != Hold::money_kept) {
      continue;
    }
    const std::uint64_t part = std::min(limit - out, one.instruction.amount);
    TRY(payments.lower(one.instruction.decision, part));
    out += part;
  }
  return std::min(out, limit);
}

}  // namespace baolian::node
