#include "node/claims/years/held_years.h"

#include <algorithm>
#include <set>

#include "claims/claim_rows.h"
#include "contracts/claims/payers.h"
#include "formats/fhir/money.h"
#include "node/claims/years/owed_grants.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/case_answers.h"
#include "node/runtime/store/enrolled_policies.h"
#include "node/runtime/store/policy_life.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

/// Every cause that a case of this bill can have had under protocol version 3.
std::vector<Hash> possible_causes(const ledger::StateReader& state,
                                  const claims::CoverPeriods& periods,
                                  const contracts::YearBill& bill, const StandingDecision& own) {
  using enum PayoutCaseKind;
  std::vector<Hash> out;
  const auto stay = contracts::find_encounter(state, bill.order.stay);
  if (!stay) return out;
  for (std::uint32_t place = 0; place <= stay->settlement.decisions; ++place) {
    out.push_back(cause_of(decided_late, bill.claim, place));
    out.push_back(cause_of(earlier_payer_late, bill.claim, place));
  }
  for (std::uint16_t number = own.number; number > 0; --number)
    out.push_back(cause_of(earlier_payer_kept, bill.claim, number));
  std::set<std::uint64_t> first_days = {own.settlement.facts.terms.unbroken_from_day};
  std::set<std::uint64_t> last_days = {own.settlement.policy.to_day};
  for (const claims::CoverPeriod& one : periods) {
    first_days.insert(one.policy.from_day);
    if (one.id != own.policy) continue;
    last_days.insert(one.policy.last_covered_day());
    last_days.insert(claims::policy_as_of(state, one.id, one.policy, TimeMs{}).last_covered_day());
  }
  const bool is_old = bill.decision.engine < 5;  // version 4 has some of the kinds too
  for (std::uint32_t version = stay->payload.version; version > 0; --version) {
    if (is_old) out.push_back(cause_of(paid_duplicate, bill.claim, version));
    if (is_old) out.push_back(cause_of(duplicate_gone, bill.claim, version));
    for (const std::uint64_t last : last_days) {
      for (const std::uint64_t first : first_days) {
        out.push_back(cause_of(paid_without_cover, bill.claim, version, last, first));
        out.push_back(cause_of(gap_closed, bill.claim, version, last, first));
        if (is_old) out.push_back(cause_of(cover_ends_in_stay, bill.claim, version, last, first));
      }
    }
  }
  return out;
}

/// Under protocol version 3, adjusters closed this case after they had collected the money.
bool has_closed_kept_case(const Services& services, const contracts::YearBill& bill,
                          std::uint16_t standing) {
  if (bill.decision.engine >= 5) return false;
  for (std::uint16_t number = standing; number > 0; --number) {
    if (is_answered(services.store, decision_id(bill.claim, number))) return true;
  }
  return false;
}

/// Earlier releases store only the cause of a closed case, and no mark for its policy.
Result<bool> has_closed_case(const Services& services, const OpenedYear& year,
                             const PolicyId& policy) {
  if (is_answered(services.store, settled_outside_mark(policy))) return true;
  claims::CoverPeriods periods;
  std::uint64_t bills = 0;
  for (const contracts::YearBill& bill : year.year.bills) {
    const StandingDecision& own = year.standing.at(bill.claim);
    if (own.policy != policy || (bill.decision.engine >= 5 && !bill.decision.replacement)) continue;
    if (periods.empty()) {
      TRY(periods, cover_periods_of(services, policy));
    }
    if (is_answered(services.store, cause_of(PayoutCaseKind::second_policy, policy, ++bills)) ||
        has_closed_kept_case(services, bill, own.number) ||
        is_any_answered(services.store, possible_causes(services.state(), periods, bill, own))) {
      return true;
    }
  }
  return false;
}

/// What an adjuster has stated to be settled outside the network, and not booked since.
Result<std::optional<std::string>> stated_amount(const Services& services, HoldKind kind,
                                                 const PolicyId& policy) {
  TRY(const auto last, last_answer_to(services.store, cause_of(kind, policy)));
  return last && last->choice != kNothingToBook ? std::optional(last->note) : std::nullopt;
}

/// Such a claim is not decided again. The year's balance counts a lower replayed grant, and a
/// higher one only as far as it is paid.
void add_destroyed_bills(const Services& services, const OpenedYear& year,
                         std::vector<YearHold>& out) {
  for (const contracts::YearBill& bill : year.year.bills) {
    if (!contracts::has_other_grant(bill, year.replayed)) continue;
    const auto claim = contracts::find_claim(services.state(), bill.claim);
    if (!claim || !keeps_grant(services, *claim)) continue;
    const std::uint64_t standing = bill.decision.granted();
    const std::uint64_t replayed = year.replayed.steps.at(bill.claim).granted();
    const std::uint64_t counted = std::min(std::max(standing, bill.decision.payable), replayed);
    // A decision about money ends the overpayment. But it would not lower a later payer's grant.
    const auto payers = claims::payers_of(services.state(), claim->encounter);
    const bool is_paid_rise = replayed > standing && replayed == counted;
    if (is_paid_rise && bill.decision.engine >= 5 && !payers.empty() &&
        payers.back().id == bill.claim)
      continue;
    const Hash key = cause_of(HoldKind::bill_destroyed, bill.claim, replayed, counted);
    if (is_answered(services.store, key)) continue;
    const auto money = [&](std::uint64_t amount) {
      return fhir::format_money(amount, services.genesis.minor_digits, services.genesis.currency);
    };
    const std::string fact = "the bill of claim " + bill.claim.hex().substr(0, 12) +
                             " is destroyed, so it keeps its grant of " + money(standing) +
                             "; the year gives it " + money(replayed);
    if (replayed > counted) {
      out.push_back({"destroyed_bill_underpaid", key,
                     fact + ". The insurer owes " + money(replayed - counted) +
                         ", which no recomputation pays: have the claim reviewed, or pay outside "
                         "the network if its hospital has no bill either"});
    } else {
      out.push_back({"bill_destroyed", key,
                     fact + (is_paid_rise ? ". That much is paid, so do not ask for it back. Tell "
                                            "any later payer of the stay, whose share can fall"
                                          : ". New decisions can set off the difference")});
    }
  }
}

/// Whether a restore has lost a family number or an added number on which the year builds.
bool lacks_links(const Services& services, const OpenedYear& year) {
  if (year.may_lack_family && !services.store.has(kEnrolledPolicies, year.policies.front()))
    return true;
  const ledger::StateReader& state = services.state();
  const auto is_lost_relative = [&](const PolicyId& id) {
    return !std::ranges::contains(year.family, id) && !claims::total_of(state, id).is_zero();
  };
  return std::ranges::any_of(year.standing, [&](const auto& one) {
    const SettlementFile& decided = one.second.settlement;
    const auto is_lost_number = [&](const PolicyId& id) {
      if (std::ranges::contains(year.policies, id)) return false;
      const auto other = contracts::find_policy(state, id);
      return other && other->holds_its_days() && other->from_day == decided.policy.from_day;
    };
    const auto& grant = decided.facts.grant;
    return grant && (std::ranges::any_of(grant->family, is_lost_relative) ||
                     std::ranges::any_of(grant->policies, is_lost_number));
  });
}

}  // namespace

Result<std::vector<YearHold>> holds_of_year(const Services& services, const OpenedYear& year) {
  std::vector<YearHold> out;
  bool has_earlier_sums = false;
  for (const PolicyId& policy : year.policies) {
    TRY(const auto outside, services.store.get(kSettledOutside, policy));
    const auto add = [&](HoldKind kind, std::string_view name, std::string_view fact) {
      const Hash key = cause_of(kind, policy, outside.value_or(0));
      if (!is_answered(services.store, key)) out.push_back({name, key, std::string(fact)});
    };
    for (const HoldKind kind : {HoldKind::paid_outside, HoldKind::collected_outside}) {
      TRY(const auto stated, stated_amount(services, kind, policy));
      if (!stated) continue;
      const bool is_paid = kind == HoldKind::paid_outside;
      out.push_back(
          {is_paid ? "paid_outside" : "collected_outside", Hash{},
           *stated +
               (is_paid
                    ? " were paid outside the network: book them on the held bank order with "
                      "'payment outcome --reference'"
                    : " were collected outside the network: book them with 'claim money-back'")});
    }
    TRY(const bool has_case, has_closed_case(services, year, policy));
    if (has_case || outside.value_or(0) != 0) {
      add(HoldKind::settled_outside, "settled_outside",
          "a closed case says that a difference of this year was settled outside the network, and "
          "new decisions would pay or ask for it again");
    }
    if (policy != year.policies.front() && services.store.has(kNewPolicyYears, policy)) {
      add(HoldKind::new_policy_year, "new_policy_year",
          "a second policy was enrolled with new deductibles and limits, and new decisions would "
          "count both policies as one year");
    }
    TRY(const auto balances, services.store.keys_of(kOpeningTotals, {policy}));
    if (has_earlier_sums && !balances.empty()) {
      add(HoldKind::sums_carried_over, "sums_carried_over",
          "a second policy has opening balances, and new decisions would count only the part above "
          "the earlier policy's current sums");
    }
    has_earlier_sums = has_earlier_sums || !claims::total_of(services.state(), policy).is_zero();
  }
  const Hash key = cause_of(HoldKind::links_lost, year.policies.front());
  if (lacks_links(services, year) && !is_answered(services.store, key)) {
    out.push_back({"links_lost", key,
                   "a restore has lost a family number or an added number of this year; import the "
                   "list or add the number again"});
  }
  add_destroyed_bills(services, year, out);
  return out;
}

Result<bool> has_unbooked_payment(const Services& services, const PolicyId& policy) {
  TRY(const auto policies, policies_of_year(services, policy));
  for (const PolicyId& one : policies) {
    TRY(const auto stated, stated_amount(services, HoldKind::paid_outside, one));
    if (stated) return true;
  }
  return false;
}

Result<void> check_outside_money(const std::vector<YearHold>& holds,
                                 const contracts::Decision& decision, bool is_with_hospital) {
  if (decision.outcome != contracts::Outcome::payable ||
      std::ranges::none_of(holds, &YearHold::is_about_money))
    return ok();
  const auto& replaced = decision.replacement;
  // Nobody can have settled a bill that had no payout, unless it sets off an older one.
  if (!replaced && decision.set_off() == 0) return ok();
  if (std::ranges::none_of(holds, &YearHold::awaits_booking)) {
    return fail(Errc::bad_argument,
                "this decision could move money that was settled outside the network. First state "
                "those amounts with 'baolian policy recompute'");
  }
  // A bank order can be held. The hospital's account and a new set-off cannot.
  if (replaced && (!is_with_hospital || decision.payable == replaced->paid_before) &&
      (!replaced->is_corrected || decision.set_off() == 0))
    return ok();
  return fail(
      Errc::bad_argument,
      "this decision could move money that was settled outside the network. First book that money "
      "or undo the settlement, then run 'baolian policy recompute' with both amounts 0");
}

}  // namespace baolian::node
