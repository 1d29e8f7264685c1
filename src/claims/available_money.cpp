#include "claims/available_money.h"

#include <algorithm>
#include <map>

#include "claims/wrong_person.h"
#include "core/seeded_bug.h"

namespace baolian::claims {
namespace {

using contracts::CauseKind;

std::int64_t with_sign(std::uint64_t amount) { return static_cast<std::int64_t>(amount); }
std::int64_t positive_part(std::int64_t amount) { return std::max<std::int64_t>(amount, 0); }

/// A receipt without a mark counts from when the patient left.
ReceiptMark mark_of(const PatientAccount& account) {
  const StayMoney& money = account.money;
  if (account.receipt) return *account.receipt;
  if (money.departure) return {money.departure->version, money.departure->decisions};
  return {money.versions.front().number, 0};
}

std::int64_t open_amount_at(const StayMoney& money, std::uint32_t version) {
  const auto found = std::ranges::lower_bound(money.versions, version, {}, &BillVersion::number);
  return with_sign(found == money.versions.end() ? money.versions.back().open : found->open);
}

/// What insurers have credited to the hospital, less their charges.
struct NetCredits {
  std::int64_t before = 0;  ///< the receipt; with what was restored, which undoes such charges
  std::int64_t since = 0;
  std::int64_t lack = 0;              ///< that is not restored yet
  std::int64_t unconfirmed_lack = 0;  ///< in its place while the account is unconfirmed
  bool covers_lack = false;           ///< other money stands in for some of what was to be restored
  std::map<ClaimId, std::int64_t> by_claim{};  ///< has each claim with a decision
};

NetCredits net_credits(const PatientAccount& account) {
  const ReceiptMark mark = mark_of(account);
  NetCredits out{.lack = with_sign(mark.lack)};
  for (std::size_t i = 0; i < account.money.payouts.size(); ++i) {
    const StayPayout& one = account.money.payouts[i];
    std::int64_t& own = out.by_claim[one.claim];
    if (one.payee != PayeeKind::institution) continue;
    if (i < mark.decisions) {
      out.before += one.difference;
    } else {
      const std::int64_t restored = positive_part(std::min({one.difference, -own, out.lack}));
      out.lack -= restored;
      out.before += restored;
      out.since += one.difference - restored;
    }
    own += one.difference;
  }
  // A later credit or fall of the bill may have made up for it.
  const std::int64_t unpaid = positive_part(account.money.due_to_hospital() - account.paid);
  out.covers_lack = unpaid < out.lack;
  out.lack = std::min(out.lack, unpaid);
  if (account.is_unconfirmed) std::swap(out.lack, out.unconfirmed_lack);
  return out;
}

/// A fall of the bill frees only money that the hospital has got, from insurers or by a receipt.
std::int64_t available_money(const PatientAccount& account, const NetCredits& credits) {
  const std::int64_t then = open_amount_at(account.money, mark_of(account).version);
  const std::int64_t lower = std::min(then, with_sign(account.money.versions.back().open));
  std::int64_t freed = std::min(then - lower, credits.before);
  if (!account.is_unconfirmed) freed = std::max(freed, account.paid + credits.before - lower);
  std::int64_t out = positive_part(freed) + credits.since;
  // An insurer restores only once for a version, so no charge may bring a lack back.
  if (credits.covers_lack) out = std::min(out, account.paid - account.money.due_to_hospital());
  return positive_part(account.is_unconfirmed ? std::min(out, credits.before + credits.since)
                                              : out);
}

/// Requires: the claim has a decision.
std::uint64_t claimable_by(const StayMoney& money, const ClaimId& claim) {
  const StayPayout& standing = *money.standing(claim);
  const std::uint64_t out = money.is_open(standing) ? standing.payout : standing.kept;
  const bool is_undone = money.versions.back().is_of_other_person && !money.is_at_counter;
  return is_undone ? std::min(out, money.undoing_terms(claim).available) : out;
}

/// What the hospital holds for the wrongly named person, once the other insurers have undone their
/// payments. It is never the real patient's money.
std::uint64_t held_for_wrong_person(const PatientAccount& account, const ClaimId& claim) {
  const StayMoney& money = account.money;
  const auto paid = paid_by_wrong_person(account);
  if (!paid) return 0;
  std::int64_t held = *paid - money.due_to_hospital();
  for (const StayPayout& one : money.payouts) {
    if (one.claim != claim && &one == money.standing(one.claim) && money.is_open(one))
      held -= with_sign(claimable_by(money, one.claim));
  }
  return static_cast<std::uint64_t>(positive_part(held));
}

/// What this insurer has charged for a repayment at the counter that the receipt no longer has.
/// Payments from before the reversal do not count, because their insurers still have to undo them.
std::uint64_t charged_without_repayment(const PatientAccount& account, const ClaimId& claim) {
  const StayMoney& money = account.money;
  const auto has_undone = [&](const ClaimId& id) {
    const StayPayout* const standing = money.standing(id);
    return standing != nullptr && standing->version >= reversing_version(money);
  };
  const auto paid = paid_by_wrong_person(account);
  if (!paid || !has_undone(claim)) return 0;
  std::int64_t held = *paid;
  for (const StayPayout& one : money.payouts) {
    if (one.payee == PayeeKind::institution && has_undone(one.claim)) held += one.difference;
  }
  return std::min(static_cast<std::uint64_t>(positive_part(-held)),
                  money.undoing_terms(claim).restored);
}

/// The first decision after the reversal undoes the payments between insurer and hospital. A later
/// one takes only the named person's money: a cancelled refund, or a repayment at the counter.
PayoutTerms wrong_person_terms(const PatientAccount& account, const ClaimId& claim) {
  const StayMoney& money = account.money;
  const std::uint32_t version = reversing_version(money);
  PayoutTerms out = money.undoing_terms(claim);
  const StayPayout* const standing = money.standing(claim);
  if (standing == nullptr || standing->version < version) return out;
  const auto is_cancellation = [&](const StayPayout& one) {
    return one.claim == claim && one.version >= version && one.cancels_repayment;
  };
  const bool is_repeated = standing->version < money.versions.back().number;
  out.restored = is_repeated ? charged_without_repayment(account, claim) : 0;
  if (paid_by_wrong_person(account) > 0) {
    out.available = held_for_wrong_person(account, claim);
  } else if (std::ranges::any_of(money.payouts, is_cancellation)) {
    out.available = std::min(out.available, held_for_wrong_person(account, claim));
  }
  return out;
}

bool rise_goes_to_hospital(const StayMoney& money, const NetCredits& credits,
                           const ClaimId& claim) {
  if (money.is_at_counter) return true;
  const auto place = std::ranges::find(money.payers, claim);
  for (const auto& [other, credited] : credits.by_claim) {
    if (other == claim) continue;
    // The decision opens the claims of later payers.
    const bool is_later = std::find(place, money.payers.end(), other) != money.payers.end();
    if ((is_later ? money.standing(other)->payout : claimable_by(money, other)) > 0) return true;
  }
  const BillVersion& bill = money.versions.back();
  const StayPayout* const standing = money.standing(claim);
  if (standing != nullptr && standing->version == bill.number) return false;
  const auto has_paid = [&](const StayPayout& one) { return one.claim == claim && one.payout > 0; };
  return std::ranges::any_of(money.payouts, has_paid) ||
         open_amount_at(money, money.departure ? money.departure->version : 0) !=
             with_sign(bill.open);
}

Result<void> check_charge(const StayPayout& proposed, std::uint64_t charge,
                          const PayoutTerms& terms) {
  if (proposed.payout < proposed.grant() && !seeded_bug(Bug::grant_charge_above_excess)) {
    return fail(Errc::bad_amount, "the charge is above what was paid too much");
  }
  // The person has returned the money to the insurer.
  if (proposed.payee == PayeeKind::person) return ok();
  if (!terms.is_at_counter && charge > terms.available &&
      !seeded_bug(Bug::settlement_fall_unbounded)) {
    return fail(Errc::bad_amount, "the payout falls further than money is available");
  }
  return ok();
}

Result<void> check_payment(const StayPayout& proposed, std::uint64_t payment,
                           const PayoutTerms& terms) {
  if (proposed.payout > proposed.grant() && payment > terms.restored &&
      !seeded_bug(Bug::grant_payment_unbounded)) {
    return fail(Errc::bad_amount, "more is paid than is granted");
  }
  if ((proposed.payee == PayeeKind::institution) != terms.rise_goes_to_hospital &&
      !seeded_bug(Bug::grant_payee_unchecked)) {
    return fail(Errc::bad_argument, terms.rise_goes_to_hospital
                                        ? "the difference goes to the hospital"
                                        : "the patient is not at the counter");
  }
  return ok();
}

/// The hospital cannot know whether a repayment arrived, but it knows how much was booked.
Result<void> check_cancellation(const StayMoney& money, const StayPayout& proposed) {
  const StayPayout* const standing = money.standing(proposed.claim);
  if (standing == nullptr || money.is_open(*standing) || proposed.grant() != standing->grant() ||
      proposed.payee != PayeeKind::person) {
    return fail(Errc::bad_argument, "a decision that cancels a repayment changes nothing else");
  }
  std::int64_t repaid = 0;
  for (const StayPayout& one : money.payouts) {
    if (one.claim != proposed.claim || one.payee != PayeeKind::person) continue;
    if (one.difference < 0 || one.cancels_repayment) repaid -= one.difference;
  }
  const std::int64_t cancelled = with_sign(proposed.payout) - with_sign(standing->payout);
  if (cancelled > 0 && cancelled <= repaid) return ok();
  return fail(Errc::bad_amount, "the cancelled amount was not repaid");
}

}  // namespace

bool StayMoney::is_open(const StayPayout& payout) const {
  return payout.version < versions.back().number || std::ranges::count(reopened, payout.claim) > 0;
}

bool StayMoney::needs_cause(const StayPayout& proposed) const {
  const StayPayout* const before = standing(proposed.claim);
  return before != nullptr && before->granted && !is_open(*before) &&
         proposed.grant() < before->grant();
}

ReceiptMark PatientAccount::mark_for(std::int64_t new_paid) const {
  const NetCredits credits = net_credits(*this);
  // Net charges bound only what this receipt adds. Another insurer's credit has lowered the
  // patient's debt, so it cannot also settle what an insurer still has to restore.
  const std::int64_t owed = credits.lack + credits.unconfirmed_lack;
  const std::int64_t added =
      positive_part(std::min(paid - new_paid, -credits.before - credits.since - owed));
  const std::int64_t lack = std::min(money.due_to_hospital() - new_paid, owed + added);
  // At the counter a charge has no bound, so it rests on no receipt.
  return {money.versions.back().number, static_cast<std::uint32_t>(money.payouts.size()),
          money.is_at_counter ? 0 : static_cast<std::uint64_t>(positive_part(lack))};
}

bool PatientAccount::needs_next_version() const {
  const BillVersion& bill = money.versions.back();
  if (!receipt) return false;
  const NetCredits credits = net_credits(*this);
  if (bill.is_of_other_person ? money.is_at_counter : receipt->version != bill.number) return false;
  return std::ranges::any_of(credits.by_claim, [&](const auto& one) {
    const bool must_restore = bill.is_of_other_person
                                  ? charged_without_repayment(*this, one.first) > 0
                                  : credits.lack > 0 && one.second < 0;
    return must_restore && money.standing(one.first)->version == bill.number;
  });
}

bool is_debt_final(const PatientAccount& account, const ClaimId& claim) {
  if (!account.money.versions.back().is_of_other_person || account.money.is_at_counter) return true;
  if (is_of_two_persons(account) && !paid_by_wrong_person(account)) return false;
  return wrong_person_terms(account, claim).available == 0 &&
         charged_without_repayment(account, claim) == 0;
}

PayoutTerms PatientAccount::terms_of(const ClaimId& claim) const {
  if (money.is_handed_in) return {};
  if (money.is_at_counter || money.versions.back().is_of_other_person) {
    PayoutTerms out =
        money.is_at_counter ? PayoutTerms{.is_at_counter = true} : wrong_person_terms(*this, claim);
    out.rise_goes_to_hospital = true;
    out.is_wrong_person = money.versions.back().is_of_other_person;
    return out;
  }
  const NetCredits credits = net_credits(*this);
  PayoutTerms out{.rise_goes_to_hospital = rise_goes_to_hospital(money, credits, claim)};
  const StayPayout* const standing = money.standing(claim);
  if (standing != nullptr && standing->version < money.versions.back().number) {
    out.restored = static_cast<std::uint64_t>(
        std::min(credits.lack, positive_part(-credits.by_claim.at(claim))));
  }
  if (out.restored > 0) return out;
  out.available = static_cast<std::uint64_t>(available_money(*this, credits));
  return out;
}

std::int64_t due_under_grants(const PatientAccount& account) {
  const NetCredits credits = net_credits(account);
  std::int64_t due = account.money.due_to_hospital() - account.paid;
  if (due >= 0) return due - credits.lack;  // which insurers owe, and not the patient
  const bool is_repaid_here = is_of_two_persons(account) && paid_by_wrong_person(account) > 0;
  for (const auto& [claim, credited] : credits.by_claim) {
    due += with_sign(is_repaid_here ? account.money.standing(claim)->payout
                                    : claimable_by(account.money, claim));
  }
  return std::min<std::int64_t>(due, 0);
}

std::optional<std::uint64_t> highest_share(const StayMoney& money) {
  std::uint64_t out = money.versions.back().open;
  for (const StayPayout& one : money.payouts) {
    if (&one == money.standing(one.claim) && !money.is_open(one)) out -= std::min(out, one.payout);
  }
  return out > money.patients_share() ? std::optional(out) : std::nullopt;
}

Result<void> PatientAccount::check(const StayPayout& proposed) const {
  const bool names_cause = proposed.cause == CauseKind::year || proposed.cause == CauseKind::cover;
  if (money.needs_cause(proposed) && !names_cause && !seeded_bug(Bug::grant_falls_without_cause)) {
    return fail(Errc::bad_amount, "the grant falls without a cause");
  }
  if (proposed.kept > proposed.payout - std::min(proposed.payout, proposed.grant()) &&
      !seeded_bug(Bug::grant_overpayment_unbounded)) {
    return fail(Errc::bad_amount, "the overpayment is above what was paid too much");
  }
  if (proposed.cancels_repayment) return check_cancellation(money, proposed);
  const StayPayout* const standing = money.standing(proposed.claim);
  const std::uint64_t before = standing != nullptr ? standing->payout : 0;
  const PayoutTerms terms = terms_of(proposed.claim);
  // Only the first decision on a version restores, so one that missed the terms must not stand.
  const bool is_first = standing != nullptr && standing->version < proposed.version;
  if (is_first && terms.restored > 0 && proposed.payout < before + terms.restored) {
    return fail(Errc::bad_argument, "the hospital gets back what it was charged without a receipt");
  }
  if (proposed.payout == before) return ok();
  return proposed.payout < before ? check_charge(proposed, before - proposed.payout, terms)
                                  : check_payment(proposed, proposed.payout - before, terms);
}

}  // namespace baolian::claims
