#include "node/claims/insurer/decisions/held_payments.h"

#include <algorithm>

#include "node/claims/common/deaths.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/payments/bank_tasks.h"
#include "node/claims/insurer/payments/payee.h"
#include "node/claims/insurer/payments/stored_orders.h"
#include "node/claims/years/held_years.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/restores.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tasks/staff_tasks.h"
#include "node/runtime/tasks/task_routes.h"

namespace baolian::node {
namespace {

Result<std::uint64_t> taken_off_orders(const Services& services, const claims::ClaimRows& rows) {
  TRY(const std::vector<PaymentOrder> orders, current_orders(services.store, rows.id, rows.claim));
  std::uint64_t out = 0;
  for (const PaymentOrder& one : orders) {
    const auto decided = services.openings.amounts(services.state(), rows.id, one.number);
    if (decided) out += decided->by_bank() - std::min(decided->by_bank(), one.instruction.amount);
  }
  return out;
}

Hold hold_for_bill(const Services& services, const claims::ClaimRows& rows,
                   const PaymentOrder& order) {
  if (!order.is_open() || !rows.payout) return Hold::none;
  // The amount due is unknown until the insurer has decided again.
  if (!rows.payout->is_current(rows.claim) && !contracts::is_over(rows.claim.phase)) {
    return Hold::bill_corrected;
  }
  if (rows.payout->number == order.number) return Hold::none;
  const Result<std::uint64_t> excess = unshown_lowerings(services, rows, order.number);
  if (!excess) return Hold::unreadable;
  return *excess > 0 || open_kept_money(services, rows) > 0 ? Hold::money_kept : Hold::none;
}

Hold hold_for_task(std::string_view kind) {
  if (kind == kRecovering) return Hold::paused;
  if (kind == "possible_death" || kind == "deaths_unchecked") return Hold::possible_death;
  return kind == "paid_without_cover" || kind == "paid_duplicate" ? Hold::overpayment : Hold::task;
}

/// Whether the year's other claims, or a payment outside the network, make the order too high.
Result<bool> is_year_overpaid(const Services& services, const claims::ClaimRows& rows,
                              const PaymentOrder& order) {
  const ledger::StateReader& state = services.state();
  const auto ordered = contracts::find_decision(state, rows.id, order.number);
  if (!ordered) return false;
  TRY(const auto policies, policies_of_year(services, rows.claim.policy));
  TRY(const auto indexed, services.store.keys_of(kClaimsOfPolicies, policies));
  for (const auto& [under, id] : indexed) {
    const auto payout = id == rows.id ? std::nullopt : contracts::find_payout(state, id);
    const auto decided =
        payout ? contracts::find_decision(state, id, payout->number) : std::nullopt;
    // The order's own decision has set older overpayments off.
    if (!decided || decided->decided_at < ordered->decided_at) continue;
    const auto other = claims::read_claim(state, services.epoch(), id);
    if (other && open_kept_money(services, *other) > 0) return true;
  }
  return has_unbooked_payment(services, rows.claim.policy);
}

/// `for_task`: why a task holds the order. Bill and a dead payee say better what staff must do.
Result<OrderCheck> check_claim_and_payee(const Services& services, const claims::ClaimRows& rows,
                                         const PaymentOrder& order, Hold for_task) {
  if (for_task == Hold::paused) return OrderCheck{for_task};
  if (const Hold hold = hold_for_bill(services, rows, order); hold != Hold::none)
    return OrderCheck{hold};
  TRY(const bool pays_too_much, is_year_overpaid(services, rows, order));
  if (pays_too_much || for_task == Hold::overpayment) return OrderCheck{Hold::overpayment};
  TRY(std::string insured, ClaimantIndex(services.store).find(rows.id));
  TRY(std::string payee, payee_of_claim(services, rows.claim, std::move(insured)));
  TRY(const bool has_died, is_dead(services, payee, /*or_by_bill=*/for_task == Hold::none));
  if (has_died) return OrderCheck{Hold::payee_dead};
  if (for_task != Hold::none) return OrderCheck{for_task};
  TRY(const bool is_child, is_minor_payee(services, rows.claim.policy, payee));
  if (is_child) return OrderCheck{Hold::payee_minor};
  if (payee == order.instruction.payee) payee.clear();
  if (!payee.empty() && !order.is_known_unpaid()) return OrderCheck{Hold::payee_changed};
  TRY(const bool waits, waits_after_return(services, order));
  return OrderCheck{waits ? Hold::returned : Hold::none, std::move(payee)};
}

}  // namespace

bool is_order_owed(const ledger::StateReader& state, const PaymentOrder& order) {
  const auto decision = contracts::find_decision(state, order.claim, order.number);
  return decision && (order.earlier_returns > 0 || decision->paid_at == TimeMs{});
}

OrderCheck check_order(const Services& services, const PaymentOrder& order) {
  auto tasks = services.tasks.holding(Held::bank_order, as_subject(order.claim));
  if (!tasks) return {Hold::unreadable};
  std::stable_partition(tasks->begin(), tasks->end(),
                        [](const StaffTask& one) { return one.kind == kRecovering; });
  const Hold for_task = tasks->empty() ? Hold::none : hold_for_task(tasks->front().kind);
  const auto rows = claims::read_claim(services.state(), services.epoch(), order.claim);
  Result<OrderCheck> found = OrderCheck{for_task};
  if (rows) found = check_claim_and_payee(services, *rows, order, for_task);
  OrderCheck out = found ? *std::move(found) : OrderCheck{Hold::unreadable};
  if (!tasks->empty()) out.task = task_id(tasks->front());
  return out;
}

Result<bool> waits_after_return(const Services& services, const PaymentOrder& order) {
  if (order.earlier_returns == 0) return false;
  TRY(const auto answer, services.tasks.last_answer(kPaymentReturned, order.instruction.decision));
  TRY(const TimeMs restored_at, last_restore(services.store));
  return !answer || answer->at < restored_at;
}

bool is_failing(const PaymentOrder& order, Hold hold) {
  return hold == Hold::none && order.is_open() && order.attempts >= PaymentOutbox::kFailingAttempts;
}

std::string hold_text(const OrderCheck& check, const PaymentOrder& order) {
  constexpr auto kTexts = std::to_array<std::string_view>({
      "the bank has not answered",
      "held until the corrected bill is decided",
      "held after a correction: see 'baolian claim lower-payment'",
      "held, because the payee has died: name the heir with 'baolian policy payee'. 'policy end "
      "--reason alive' takes a wrong record back",
      "held, because another payee was named",
      "held, because this node cannot read payee or payout: see 'baolian node status'",
      "held after a loss of data: see 'baolian node resume'",
      "held, because a case says that it pays too much: see 'baolian claim cases'",
      "held, because the insured person may have died: see 'baolian task list'",
      "held, because the payee is under 18: name the guardian with 'baolian policy payee'",
      "held by a task: see 'baolian task list'",
      "held, because the transfer came back: see 'baolian task list'",
      "waits, because this node has no payment_program",
  });
  static_assert(kTexts.size() == enum_names(Hold{}).size());
  return std::string(kTexts[static_cast<std::size_t>(check.hold)]) +
         (order.is_known_unpaid()
              ? ""
              : ". It may have been paid: ask the bank, then run 'baolian payment outcome'");
}

bool has_held_order(const Services& services, const claims::ClaimRows& rows) {
  return std::ranges::any_of(
      or_throw(current_orders(services.store, rows.id, rows.claim)),
      [&](const PaymentOrder& one) { return hold_for_bill(services, rows, one) != Hold::none; });
}

bool has_open_order(const Services& services, const claims::ClaimRows& rows) {
  return std::ranges::any_of(or_throw(current_orders(services.store, rows.id, rows.claim)),
                             &PaymentOrder::is_open);
}

Result<std::uint64_t> booked_lowerings(const Services& services, const claims::ClaimRows& rows,
                                       std::uint16_t after) {
  std::uint64_t out = 0;
  for (const claims::DecisionRow& one : rows.decisions) {
    if (!one.payable || one.number <= after) continue;
    TRY(const KeptDecision kept, services.openings.find(one.payable->decision));
    const auto& settlement = kept.file.settlement;
    if (settlement && settlement->reference.empty()) out += settlement->facts.returned;
  }
  return out;
}

Result<std::uint64_t> unshown_lowerings(const Services& services, const claims::ClaimRows& rows,
                                        std::uint16_t after) {
  TRY(const std::uint64_t booked, booked_lowerings(services, rows, after));
  if (booked == 0) return booked;
  TRY(const std::uint64_t taken_off, taken_off_orders(services, rows));
  return booked - std::min(booked, taken_off);
}

Result<std::uint64_t> lower_held_orders(const Services& services, PaymentOutbox& payments,
                                        const claims::ClaimRows& rows, std::uint64_t limit) {
  TRY(std::uint64_t out, taken_off_orders(services, rows));
  TRY(const std::vector<PaymentOrder> orders, current_orders(services.store, rows.id, rows.claim));
  for (const PaymentOrder& one : orders) {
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
