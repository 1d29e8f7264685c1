#include "claims/stay_money.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>

#include "claims/available_money.h"
#include "claims/patient_account.h"
#include "claims/wrong_person.h"
#include "core/seeded_bug.h"

namespace baolian::claims {
namespace {

using Standing = std::map<ClaimId, const StayPayout*>;

std::int64_t signed_amount(std::uint64_t amount) { return static_cast<std::int64_t>(amount); }

/// Negative if the bill went up.
std::int64_t refund_of(const BillVersion& before, const BillVersion& version) {
  const bool is_stated = version.refund && !seeded_bug(Bug::settlement_refund_ignored);
  return is_stated ? signed_amount(*version.refund)
                   : signed_amount(before.open) - signed_amount(version.open);
}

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

/// The sum begins anew when the patient is paid out: on leaving the counter, and once all insurers
/// have answered a correction.
std::int64_t StayMoney::gets_back() const {
  std::int64_t out = 0;
  Standing standing;
  std::size_t next = 0;
  for (std::size_t v = 0; v < versions.size(); ++v) {
    const std::uint32_t number = versions[v].number;
    const auto is_outdated = [&](const auto& one) { return one.second->version + 1 < number; };
    if (std::ranges::none_of(standing, is_outdated)) out = 0;
    if (v > 0) out += refund_of(versions[v - 1], versions[v]);
    for (;; ++next) {
      if (departure == Departure{number, static_cast<std::uint32_t>(next)}) out = 0;
      if (next == payouts.size() || payouts[next].version > number) break;
      const StayPayout& one = payouts[next];
      if (one.payee == PayeeKind::institution && one.version == number) out += one.difference;
      standing[one.claim] = &one;
    }
  }
  return out;
}

std::uint64_t StayMoney::certain() const {
  std::int64_t out = gets_back();
  for (const auto& [claim, one] : standing_payouts(*this)) {
    const std::uint64_t at_stake = one->version < versions.back().number ? one->payout : one->kept;
    const bool is_undone = versions.back().is_of_other_person && !is_at_counter;
    out -= signed_amount(is_undone ? terms_of(claim).available : at_stake);
  }
  return not_negative(out);
}

PayoutTerms StayMoney::terms() const {
  if (is_at_counter) return {true, 0};
  return {false, not_negative(gets_back())};
}

PayoutTerms StayMoney::terms_of(const ClaimId& claim) const {
  if (is_at_counter || !versions.back().is_of_other_person) return terms();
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

std::int64_t StayMoney::due_now(std::int64_t paid) const {
  const std::int64_t due = due_to_hospital() - paid;
  if (due >= 0 || is_at_counter) return due;
  const std::int64_t uncertain = std::max<std::int64_t>(gets_back(), 0) - signed_amount(certain());
  return std::min<std::int64_t>(due + uncertain, 0);
}

Result<void> StayMoney::check(const StayPayout& proposed) const {
  const StayPayout none;
  const StayPayout* const found = standing(proposed.claim);
  const StayPayout& before = found != nullptr ? *found : none;
  const bool is_unchanged = before.version == proposed.version;
  if (is_unchanged && proposed.payout - proposed.kept < before.payout - before.kept) {
    return fail(Errc::bad_amount, "an unchanged bill never pays less than before");
  }
  const PayoutTerms allowed = terms_of(proposed.claim);
  if (proposed.kept > 0 && proposed.payout > before.payout + allowed.restored) {
    return fail(Errc::bad_amount, "more is kept than was paid");
  }
  const bool falls = proposed.payout < before.payout;
  // The person returned a kept amount to the insurer, and the hospital's money is not touched.
  if (is_unchanged && falls && proposed.payee == PayeeKind::person) return ok();
  if (proposed.payee != payee_of(is_at_counter, {proposed.version > 1 && !is_unchanged, falls})) {
    return fail(Errc::bad_argument, proposed.payee == PayeeKind::person
                                        ? "the difference goes to the hospital"
                                        : "the patient is not at the counter");
  }
  if (seeded_bug(Bug::settlement_fall_unbounded)) return ok();
  if (falls && !is_at_counter && before.payout - proposed.payout > allowed.available) {
    return fail(Errc::bad_amount, "the payout falls further than money is available");
  }
  return ok();
}

bool PatientAccount::is_unconfirmed() const {
  if (is_in_doubt) return true;
  if (!is_assumed || refunds_assumed) return false;
  const std::vector<BillVersion>& versions = money.versions;
  bool has_refund = false;
  for (std::size_t v = 1; v < versions.size(); ++v) {
    if (versions[v].open >= versions[v - 1].open) continue;
    if (!versions[v].refund || versions[v].is_of_other_person) return true;
    has_refund = true;
  }
  return !has_refund;
}

bool PatientAccount::lacks_receipt() const {
  return is_in_doubt || (is_unconfirmed() && paid > money.due_to_hospital());
}

std::int64_t PatientAccount::counted() const {
  if (!lacks_receipt()) return paid;
  const std::uint32_t paid_for = money.departure ? money.departure->version : 0;
  std::uint64_t fall = 0;
  for (const BillVersion& one : money.versions) {
    if (one.number < paid_for) continue;
    fall = one.open - std::min(one.open, money.versions.back().open);
    break;
  }
  return std::max(paid - signed_amount(fall), money.due_to_hospital());
}

bool PatientAccount::is_above_bill(std::int64_t amount) const {
  const auto is_open_amount = [&](const BillVersion& one) {
    return signed_amount(one.open) == amount;
  };
  return amount > std::max({counted(), money.due_to_hospital(),
                            signed_amount(money.versions.back().open)}) &&
         std::ranges::none_of(money.versions, is_open_amount);
}

std::uint64_t PatientAccount::held() const {
  return is_assumed ? 0 : not_negative(paid - money.due_to_hospital());
}

PayoutTerms PatientAccount::terms_of(const ClaimId& claim) const {
  if (money.replays_years) return grant_terms(*this, claim);
  PayoutTerms out = money.terms_of(claim);
  if (out.is_at_counter || money.versions.back().is_of_other_person) return out;
  if (!refunds_assumed && (!is_assumed || is_unconfirmed())) {
    out.available = std::min(out.available, not_negative(credited_to_hospital(money, claim)));
  }
  out.available = std::max(out.available, held());
  return out;
}

bool PatientAccount::has_uncollected_payout() const {
  if (money.is_at_counter || (!is_in_doubt && paid <= money.due_to_hospital())) return false;
  if (money.replays_years) {
    const std::size_t left = money.departure ? money.departure->decisions : 0;
    const auto is_credit = [](const StayPayout& one) {
      return one.payee == PayeeKind::institution && one.difference > 0;
    };
    return due_now() < 0 &&
           std::ranges::any_of(
               std::span(money.payouts).subspan(std::min(left, money.payouts.size())), is_credit);
  }
  std::set<ClaimId> decided;
  for (std::size_t i = 0; i < money.payouts.size(); ++i) {
    const StayPayout& one = money.payouts[i];
    const bool is_first = decided.insert(one.claim).second;
    const bool had_left = one.version > 1 && (!money.departure || i >= money.departure->decisions);
    if (is_first && had_left && one.payee == PayeeKind::institution && one.payout > 0) return true;
  }
  return false;
}

std::int64_t PatientAccount::due_now() const {
  const BillVersion& bill = money.versions.back();
  std::int64_t due = money.replays_years ? due_under_grants(*this) : money.due_now(counted());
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
  if (bill.is_of_other_person && counted() > 0) due = std::max(due, -counted());
  if (money.replays_years || held() == 0) return due;
  std::uint64_t rest = held();
  for (const auto& [claim, one] : standing_payouts(money)) {
    std::uint64_t at_stake = one->version == bill.number ? one->kept : one->payout;
    if (bill.is_of_other_person && !money.is_at_counter) {
      at_stake = std::min(at_stake, terms_of(claim).available);
    }
    rest -= std::min(rest, at_stake);
  }
  return std::max(due, -signed_amount(rest));
}

Result<void> PatientAccount::check(const StayPayout& proposed) const {
  if (money.replays_years) return check_grant(*this, proposed);
  const StayPayout* const before = money.standing(proposed.claim);
  const bool falls = before != nullptr && proposed.payout < before->payout;
  if (!falls || money.is_at_counter) return money.check(proposed);
  if (before->payout - proposed.payout > terms_of(proposed.claim).available) {
    TRY(money.check(proposed));
    if (proposed.payee == PayeeKind::person) return ok();  // who has returned the money
    return fail(Errc::bad_amount, "the payout falls further than money is available");
  }
  // The fall is within its bound, and all other rules for it are the same as at the counter.
  StayMoney unbounded = money;
  unbounded.is_at_counter = true;
  return unbounded.check(proposed);
}

}  // namespace baolian::claims
