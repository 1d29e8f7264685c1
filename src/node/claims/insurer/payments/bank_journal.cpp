#include "node/claims/insurer/payments/bank_journal.h"

#include <algorithm>

#include "node/claims/insurer/payments/stored_orders.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {

JournalEntry payment_entry(const PaymentOrder& order, JournalAccount from, TimeMs at,
                           const MemberId& member) {
  ASSERT(order.instruction.amount > 0);
  JournalEntry out;
  out.id = order.instruction.decision;
  out.subject = as_subject(order.claim);
  out.at = at;
  out.member = member;
  out.debit = JournalAccount::payee;
  out.credit = from;
  out.amount = order.instruction.amount;
  if (order.answer) out.reference = order.answer->reference;
  out.decision = order.number;
  return out;
}

Result<std::int64_t> moved_by_bank(const LocalStore& store, const ClaimId& claim,
                                   std::uint16_t number) {
  TRY(std::vector<JournalEntry> entries, journal_of(store, as_subject(claim)));
  std::erase_if(entries, [number](const JournalEntry& one) { return one.decision != number; });
  return -credit_balance(entries, JournalAccount::payee);
}

Result<std::uint64_t> unpaid_amount(const Services& services, const ClaimId& id) {
  TRY(const std::vector<JournalEntry> entries, journal_of(services.store, as_subject(id)));
  std::int64_t out = credit_balance(entries, JournalAccount::payee);
  const auto claim = contracts::find_claim(services.state(), id);
  for (std::uint16_t number = 1; claim && number < claim->next_decision; ++number) {
    const auto amounts = services.openings.amounts(services.state(), id, number);
    if (amounts && amounts->payee == PayeeKind::person) out += amounts->difference;
  }
  return static_cast<std::uint64_t>(std::max<std::int64_t>(out, 0));
}

Result<std::optional<PaymentState>> unpaid_after_all(const Services& services, const ClaimId& id,
                                                     const contracts::ClaimState& claim) {
  std::optional<PaymentState> out;
  if (claim.insurer() != services.self || !contracts::is_decided(claim.phase)) return out;
  TRY(const std::vector<PaymentOrder> orders, current_orders(services.store, id, claim));
  for (const PaymentOrder& one : orders) {
    if (one.is_open() && one.earlier_returns > 0) return std::optional(PaymentState::returned);
    if (one.state != PaymentState::cancelled) continue;
    const auto payout = contracts::find_payout(services.state(), id);
    const auto amounts =
        payout ? services.openings.amounts(services.state(), id, payout->number) : std::nullopt;
    if (amounts && amounts->payout == 0) out = one.state;
  }
  return out;
}

Result<TimeMs> paid_time(const Services& services, const ClaimId& id, std::uint16_t number,
                         TimeMs closed_at) {
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim || claim->insurer() != services.self) return closed_at;
  TRY(const auto unpaid, unpaid_after_all(services, id, *claim));
  if (unpaid) return TimeMs{};
  TRY(const auto order, current_order(services.store, decision_id(id, number)));
  if (!order || order->earlier_returns == 0) return closed_at;
  TRY(const auto payment,
      find_entry_of(services.store, as_subject(id), order->instruction.decision));
  return payment ? payment->at : TimeMs{};
}

}  // namespace baolian::node
