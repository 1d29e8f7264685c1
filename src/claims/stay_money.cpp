#include "claims/stay_money.h"

#include <algorithm>
#include <map>
#include <span>

#include "claims/available_money.h"
#include "claims/patient_account.h"
#include "claims/wrong_person.h"

namespace baolian::claims {
namespace {

using Standing = std::map<ClaimId, const StayPayout*>;

std::int64_t signed_amount(std::uint64_t amount) { return static_cast<std::int64_t>(amount); }

Standing standing_payouts(const StayMoney& money) {
  Standing out;
  for (const StayPayout& one : money.payouts) out[one.claim] = &one;
  return out;
}

std::int64_t credited_to_hospital(const StayMoney& money, const ClaimId& claim) {
  std::int64_t out = 0;
  for (const StayPayout& one : money.payouts) {
    if (one.claim == claim && one.payee == PayeeKind::institution) out += one.difference;
  }
  return out;
}

std::uint64_t not_negative(std::int64_t amount) {
  return static_cast<std::uint64_t>(std::max<std::int64_t>(amount, 0));
}

}  // namespace

PayeeKind payee_of(bool is_at_counter, const PayoutChange& change) {
  return is_at_counter || change.is_on_corrected_bill || change.falls ? PayeeKind::institution
                                                                      : PayeeKind::person;
}

const StayPayout* StayMoney::standing(const ClaimId& claim) const {
  const auto found = std::find_if(payouts.rbegin(), payouts.rend(),
                                  [&](const StayPayout& one) { return one.claim == claim; });
  return found == payouts.rend() ? nullptr : &*found;
}

PayoutTerms StayMoney::undoing_terms(const ClaimId& claim) const {
  const std::int64_t credited = credited_to_hospital(*this, claim);
  return {false, not_negative(credited), not_negative(-credited)};
}

std::uint64_t StayMoney::patients_share() const {
  std::uint64_t out = versions.back().open;
  for (const auto& [claim, one] : standing_payouts(*this)) out -= std::min(out, one->payout);
  return out;
}

std::int64_t StayMoney::due_to_hospital() const {
  std::int64_t out = signed_amount(versions.back().open);
  for (const StayPayout& one : payouts) {
    if (one.payee == PayeeKind::institution) out -= one.difference;
  }
  return out;
}

bool PatientAccount::is_above_bill(std::int64_t amount) const {
  const auto is_open_amount = [&](const BillVersion& one) {
    return signed_amount(one.open) == amount;
  };
  return amount >
             std::max({paid, money.due_to_hospital(), signed_amount(money.versions.back().open)}) &&
         std::ranges::none_of(money.versions, is_open_amount);
}

bool PatientAccount::has_uncollected_payout() const {
  if (money.is_at_counter || paid <= money.due_to_hospital()) return false;
  const std::size_t left = money.departure ? money.departure->decisions : 0;
  const auto is_credit = [](const StayPayout& one) {
    return one.payee == PayeeKind::institution && one.difference > 0;
  };
  return due_now() < 0 &&
         std::ranges::any_of(std::span(money.payouts).subspan(std::min(left, money.payouts.size())),
                             is_credit);
}

std::int64_t PatientAccount::due_now() const {
  if (is_unconfirmed) return 0;
  const BillVersion& bill = money.versions.back();
  std::int64_t due = due_under_grants(*this);
  if (is_of_two_persons(*this)) {
    // The patient comes first, and one person's debt never lowers the other's refund.
    const auto other = paid_by_wrong_person(*this);
    if (other && *other != paid) return *other - paid;
    const auto is_open = [&](const auto& one) { return money.is_open(*one.second); };
    // No insurer restores money after its decision on the reversal.
    const std::int64_t debt = money.due_to_hospital() - paid;
    return debt > 0 && std::ranges::none_of(standing_payouts(money), is_open) ? debt : due;
  }
  // Anything beyond the receipt is what the wrong person has repaid. It is a refund of its own.
  if (bill.is_of_other_person && paid > 0) due = std::max(due, -paid);
  return due;
}

}  // namespace baolian::claims
