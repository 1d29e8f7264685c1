/// ClaimAdjudicator: money that a person returns to the insurer (docs/spec/payouts.md).
#include <algorithm>
#include <map>

#include "core/normalized_text.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/decisions/held_payments.h"
#include "node/claims/insurer/duplicates/repeated_repayments.h"
#include "node/claims/insurer/payments/chain_bookings.h"
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {
namespace {

/// The decisions that booked money back, by their numbers.
std::map<std::uint16_t, SettlementFile> bookings_of(const Services& services,
                                                    const claims::ClaimRows& rows) {
  std::map<std::uint16_t, SettlementFile> out;
  for (const claims::DecisionRow& one : rows.decisions) {
    if (!one.payable) continue;
    const auto kept = services.openings.find(one.payable->decision);
    if (kept && kept->file.settlement && kept->file.settlement->facts.returned > 0) {
      out.emplace(one.number, *kept->file.settlement);
    }
  }
  return out;
}

Result<claims::ClaimRows> decided_claim(const Services& services, const ClaimId& id) {
  auto rows = claims::read_claim(services.state(), services.epoch(), id);
  if (contracts::is_decided(rows->claim.phase)) return *std::move(rows);
  return fail(Errc::bad_argument, "the claim is " + std::string(enum_name(rows->claim.phase)) +
                                      "; try again after its next decision");
}

}  // namespace

Result<std::uint16_t> ClaimAdjudicator::book_money_back(const ClaimId& id,
                                                        const Repayment& repayment,
                                                        const contracts::MemberState& adjuster) {
  TRY(const contracts::ClaimState own, claim_of_insurer(services_, id));
  TRY(const LockedPolicy locked, lock_policy(own.policy));
  const std::uint64_t amount = repayment.amount;
  const std::string& reference = repayment.reference;
  const auto known = claims::read_claim(services_.state(), services_.epoch(), id);
  for (const auto& [number, booking] : bookings_of(services_, *known)) {
    if (!same_normalized(booking.reference, reference)) continue;
    const Cancelled cancelled = cancelled_of(services_, id, number);
    const std::uint64_t left = booking.facts.returned - cancelled.amount;
    if (left == amount) return std::max(number, cancelled.last);
    if (booking.facts.returned == amount) {
      if (left == 0) TRY(reserve_repayment(services_, own.policy, {amount, reference}));
      // This may be a late copy of the wrong request, which can be confirmed too.
      return fail(Errc::request_conflict,
                  "this booking was cancelled. If it was right after all, book the cancelled "
                  "part and add a number to the reference, as in BANK-71/2");
    }
    if (left == 0) continue;
    return fail(Errc::request_conflict,
                "another amount was booked under this reference. If that was too little, "
                "book the rest as in BANK-71/2. If it was too much, run 'baolian claim "
                "cancel-money-back' with --right-amount and --decision " +
                    std::to_string(number));
  }
  // Before the amount: the advice about an excess is wrong for a transfer that is booked already.
  TRY(const auto reserved, reserve_repayment(services_, own.policy, repayment));
  TRY(const std::uint64_t kept, overpayment_now(*known));
  if (amount == 0 || amount > kept) {
    return fail(
        Errc::bad_argument,
        "the amount must be above 0 and at most the claim's overpayment; 'baolian claim "
        "explain' shows it. If a later bill or a charge to the hospital has recovered the money "
        "meanwhile, transfer the excess back. The person has paid twice, or owes that money to the "
        "hospital");
  }
  TRY(const claims::ClaimRows rows, decided_claim(services_, id));
  if (rows.claim.unpaid > 0 || has_open_order(services_, rows)) {
    return fail(Errc::bad_argument,
                "a payment of this claim is still open ('baolian payment list'). Book the money "
                "when it is done, or lower a held order with 'baolian claim lower-payment'");
  }
  TRY(const std::uint16_t number, post_money_back(rows, amount, reference, adjuster));
  TRY(book_repayments(services_, id, number, adjuster.member.id));
  return number;
}

Result<std::uint16_t> ClaimAdjudicator::cancel_money_back(const ClaimId& id, std::uint16_t number,
                                                          std::uint64_t right_amount,
                                                          const contracts::MemberState& adjuster) {
  TRY(const contracts::ClaimState own, claim_of_insurer(services_, id));
  TRY(const LockedPolicy locked, lock_policy(own.policy));
  TRY(const claims::ClaimRows rows, decided_claim(services_, id));
  // A decision that does not open may be the cancellation.
  for (const claims::DecisionRow& one : rows.decisions) {
    if (one.payable && one.number >= number) TRY(services_.openings.find(one.payable->decision));
  }
  const auto bookings = bookings_of(services_, rows);
  const auto booking = bookings.find(number);
  if (booking == bookings.end() || booking->second.reference.empty()) {
    return fail(Errc::bad_argument,
                "this decision booked no repayment; 'baolian payment list' shows those that did");
  }
  const Cancelled cancelled = cancelled_of(services_, id, number);
  const std::uint64_t left = booking->second.facts.returned - cancelled.amount;
  if (cancelled.last > 0 && left == right_amount) return cancelled.last;
  if (left <= right_amount) {
    return fail(Errc::bad_argument,
                "the right amount must be below what is booked. Book a missing part with 'baolian "
                "claim money-back', and add a number to the reference, as in BANK-71/2");
  }
  TRY(overpayment_now(rows));  // fails while the claim is owed another grant
  TRY(const std::uint16_t cancelling,
      post_money_back(rows, left - right_amount, booking->second.reference, adjuster, number));
  TRY(book_repayments(services_, id, cancelling, adjuster.member.id));
  return cancelling;
}

/// The orders are lowered first. If the decision then fails, they stay held, and the next call
/// books what this one took off.
Result<std::uint16_t> ClaimAdjudicator::lower_payment(const ClaimId& id, PaymentOutbox& payments,
                                                      const contracts::MemberState& adjuster) {
  TRY(const contracts::ClaimState own, claim_of_insurer(services_, id));
  TRY(const LockedPolicy locked, lock_policy(own.policy));
  TRY(const claims::ClaimRows rows, decided_claim(services_, id));
  std::uint64_t booked = 0;
  std::uint16_t last = 0;
  for (const auto& [number, booking] : bookings_of(services_, rows)) {
    if (!booking.reference.empty()) continue;
    booked += booking.facts.returned;
    last = number;
  }
  TRY(const std::uint64_t kept, overpayment_now(rows));
  TRY(const std::uint64_t taken_off, lower_held_orders(services_, payments, rows, booked + kept));
  if (taken_off > booked) return post_money_back(rows, taken_off - booked, "", adjuster);
  const bool is_owed_again = kept > 0 &&
                             (rows.claim.unpaid > 0 || has_open_order(services_, rows)) &&
                             rows.payout->number != last;
  if (last > 0 && !is_owed_again) return last;
  return fail(Errc::bad_argument,
              "no order of this claim is held after a correction; 'baolian payment list' says why "
              "an order waits. Only an order that is known to be unpaid can be lowered, and only "
              "by the overpayment. If it may have been paid, first run 'baolian payment outcome'");
}

}  // namespace baolian::node
