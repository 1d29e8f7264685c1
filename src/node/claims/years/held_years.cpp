#include "node/claims/years/held_years.h"

#include <algorithm>
#include <set>

#include "claims/claim_rows.h"
#include "contracts/calendar.h"
#include "contracts/claims/payers.h"
#include "contracts/operations.h"
#include "formats/fhir/money.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/term_facts.h"
#include "node/claims/years/owed_grants.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/policy_life.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tables/death_warning_tables.h"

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
    if (services.store.has(kClosedKeptCases, decision_id(bill.claim, number))) return true;
  }
  return false;
}

/// Earlier releases store only the cause of a closed case, and no mark for its policy.
Result<bool> has_closed_case(const Services& services, const OpenedYear& year,
                             const PolicyId& policy) {
  const auto is_closed = [&](const Hash& key) {
    return services.store.has(kClosedPayoutCases, key);
  };
  if (is_closed(settled_outside_mark(policy))) return true;
  claims::CoverPeriods periods;
  std::uint64_t bills = 0;
  for (const contracts::YearBill& bill : year.year.bills) {
    const StandingDecision& own = year.standing.at(bill.claim);
    if (own.policy != policy || (bill.decision.engine >= 5 && !bill.decision.replacement)) continue;
    if (periods.empty()) {
      TRY(periods, cover_periods_of(services, policy));
    }
    if (is_closed(cause_of(PayoutCaseKind::second_policy, policy, ++bills)) ||
        has_closed_kept_case(services, bill, own.number) ||
        std::ranges::any_of(possible_causes(services.state(), periods, bill, own), is_closed)) {
      return true;
    }
  }
  return false;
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
    if (services.store.has(kClosedPayoutCases, key)) continue;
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

/// When the policy's death was taken back or moved to another day; 0: never.
TimeMs last_correction_of(const Services& services, const PolicyId& id) {
  const auto death = contracts::find_death(services.state(), id);
  if (!death) return {};
  Bytes lines = contracts::keys::death_evidence(id, {});
  lines.resize(lines.size() - Commitment::kSize);
  const bool is_corrected =
      death->died_on == 0 || services.state().scan(lines, lines, 2).size() > 1;
  return is_corrected ? death->recorded_at : TimeMs{};
}

}  // namespace

Result<std::set<PolicyId>> policies_at_other_insurers(const Services& services,
                                                      const contracts::ClaimState& own) {
  const ledger::StateReader& state = services.state();
  std::set<EncounterId> stays = {own.encounter};
  TRY(const auto policies, policies_of_same_person(services, own.policy));
  for (const auto& policy : policies) {
    TRY(const auto indexed, services.store.keys_of(kClaimsOfPolicies, {policy.first}));
    for (const auto& row : indexed) {
      if (const auto claim = contracts::find_claim(state, row.second))
        stays.insert(claim->encounter);
    }
  }
  std::set<PolicyId> out;
  for (const EncounterId& stay : stays) {
    for (const auto& other : contracts::claims_of_stay(state, stay)) {
      if (other.claim.insurer() == own.insurer() || !out.insert(other.claim.policy).second)
        continue;
      const auto policy = contracts::find_policy(state, other.claim.policy);
      if (!policy) continue;
      ledger::for_each_row(state, contracts::keys::subject_policies(policy->subject),
                           [&](const ledger::KeyValue& row) {
                             out.insert(contracts::keys::last_id<PolicyId>(row.key));
                           });
    }
  }
  return out;
}

Result<std::vector<YearHold>> holds_of_year(const Services& services, const OpenedYear& year) {
  std::vector<YearHold> out;
  bool has_earlier_sums = false;
  for (const PolicyId& policy : year.policies) {
    TRY(const auto outside, services.store.get(kSettledOutside, policy));
    const auto add = [&](HoldKind kind, std::string_view name, std::string_view fact) {
      const Hash key = cause_of(kind, policy, outside.value_or(0));
      if (!services.store.has(kClosedPayoutCases, key))
        out.push_back({name, key, std::string(fact)});
    };
    for (const HoldKind kind : {HoldKind::paid_outside, HoldKind::collected_outside}) {
      TRY(const auto stated, services.store.get(kClosedPayoutCases, cause_of(kind, policy)));
      if (!stated) continue;
      const bool is_paid = kind == HoldKind::paid_outside;
      out.push_back(
          {is_paid ? "paid_outside" : "collected_outside", Hash{},
           stated->reason +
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
  add_destroyed_bills(services, year, out);
  return out;
}

Result<bool> has_unbooked_payment(const Services& services, const PolicyId& policy) {
  TRY(const auto policies, policies_of_year(services, policy));
  return std::ranges::any_of(policies, [&](const PolicyId& one) {
    return services.store.has(kClosedPayoutCases, cause_of(HoldKind::paid_outside, one));
  });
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

std::optional<std::uint32_t> recorded_death(const ledger::StateReader& state, const PolicyId& id) {
  const auto row = contracts::find_death(state, id);
  return row ? std::optional(row->died_on) : std::nullopt;
}

DeathPrecedence death_precedence(const ledger::StateReader& state, const PolicyId& id,
                                 const contracts::PolicyState& policy) {
  return {recorded_death(state, id) > 0U, policy.holds_its_days(), policy.to_day};
}

std::optional<SignOfDeath> sign_of_death(const Services& services, const PolicyId& id) {
  const auto row = contracts::find_death(services.state(), id);
  if (row && row->died_on > 0) return SignOfDeath{row->recorded_at, row->died_on, true};
  // Before protocol version 4, a death left only an end.
  const auto policy = contracts::find_policy(services.state(), id);
  if (!policy || !policy->holds_its_days()) return std::nullopt;
  const TimeMs at = policy->life.ended_at;
  const std::uint32_t recorded = contracts::civil_day(at, services.genesis.utc_offset_minutes);
  if (at <= (row ? row->recorded_at : TimeMs{}) || policy->to_day > recorded) return std::nullopt;
  return SignOfDeath{at, policy->to_day, policy->to_day < recorded};
}

bool suggests_death_before(const Services& services, const PolicyId& id, std::uint32_t day) {
  const auto sign = sign_of_death(services, id);
  return sign && sign->is_probable && sign->day < day;
}

bool may_be_death_before(const Services& services, const PolicyId& id, std::uint32_t day) {
  const auto sign = sign_of_death(services, id);
  return sign && sign->day < day;
}

TimeMs end_recorded_at(const Services& services, const PolicyId& id) {
  const auto sign = sign_of_death(services, id);
  const auto policy = contracts::find_policy(services.state(), id);
  return sign ? sign->recorded_at : policy ? policy->life.ended_at : TimeMs{};
}

bool have_adjusters_decided_after(const Services& services, const ClaimId& claim, TimeMs time) {
  if (time == TimeMs{UINT64_MAX}) return false;  // no ruling answers a refused warning
  // Not decisions_of(), which fails for a claim that is older than this node's first block.
  bool out = false;
  const auto is_ruling = [&](const ledger::LogEntry&, const ledger::Operation& operation) {
    const auto content = contracts::content_of<contracts::ClaimsDecide>(operation);
    if (!content || std::ranges::count(operation.cosignatures, ledger::Capacity::second_approver,
                                       &ledger::Cosignature::capacity) == 0)
      return false;
    // A decision that only moves money does not judge the cover.
    const auto amounts = services.openings.amounts(services.state(), claim, content->number);
    out = !amounts || amounts->cause != contracts::CauseKind::money;
    return out;
  };
  find_entry(services.chain, {ledger::LogKind::claim, contracts::id_cast<Hash>(claim)},
             contracts::ClaimsDecide::kKind, is_ruling, time + 1);
  return out;
}

Result<std::optional<TimeMs>> newest_sign_of_death(const Services& services, const ClaimId& claim,
                                                   std::uint32_t day) {
  std::optional<TimeMs> out;
  const auto own = contracts::find_claim(services.state(), claim);
  if (!own) return out;
  TRY(const auto warning, services.store.get(kDeathWarnings, claim));
  // At the limit this node refuses further warnings, so it can never rule a death out again.
  if (warning && (warning->ended.backdated > 0 || warning->changes >= kWarningChangesMax))
    out = warning->at;
  TRY(std::set<PolicyId> others, policies_at_other_insurers(services, *own));
  // An earlier payer can also be another policy of this insurer.
  for (const auto& other : claims::payers_of(services.state(), own->encounter)) {
    if (other.id == claim) break;
    others.insert(other.claim.policy);
  }
  for (const PolicyId& id : others) {
    if (!suggests_death_before(services, id, day)) continue;
    out = std::max(out.value_or(TimeMs{}), end_recorded_at(services, id));
  }
  return out;
}

Result<bool> may_have_died_before(const Services& services, const ClaimId& claim,
                                  std::uint32_t day) {
  TRY(const auto sign, newest_sign_of_death(services, claim, day));
  return sign.has_value();
}

Result<TimeMs> death_corrected_at(const Services& services, const ClaimId& claim) {
  const auto own = contracts::find_claim(services.state(), claim);
  if (!own) return TimeMs{};
  TRY(const auto warning, services.store.get(kDeathWarnings, claim));
  TimeMs out = warning ? warning->withdrawn_at.value_or(TimeMs{}) : TimeMs{};
  TRY(const std::set<PolicyId> others, policies_at_other_insurers(services, *own));
  for (const PolicyId& id : others) {
    const TimeMs at = last_correction_of(services, id);
    if (at >= own->filed_at) out = std::max(out, at);
  }
  return out;
}

Result<bool> is_death_withdrawn(const Services& services, const ClaimId& claim, std::uint32_t day) {
  TRY(const TimeMs corrected, death_corrected_at(services, claim));
  if (corrected == TimeMs{} || have_adjusters_decided_after(services, claim, corrected))
    return false;
  // The hospital also drops its warning once this insurer has recorded the same death.
  const auto own = contracts::find_claim(services.state(), claim);
  if (own && suggests_death_before(services, own->policy, day)) return false;
  TRY(const bool is_still_dead, may_have_died_before(services, claim, day));
  return !is_still_dead;
}

bool warns_of_death(const contracts::ClaimPayload& bill) {
  return std::ranges::count(bill.problems, contracts::ProblemCode::possible_death,
                            &contracts::Problem::code) > 0;
}

Result<bool> may_have_died_before(const Services& services, const ClaimId& claim,
                                  const contracts::ClaimPayload& bill) {
  if (warns_of_death(bill)) {
    // The bill keeps its problem, but the hospital warns again of any death that still stands.
    TRY(const TimeMs corrected, death_corrected_at(services, claim));
    const auto own = contracts::find_claim(services.state(), claim);
    if (corrected == TimeMs{} && (!own || last_correction_of(services, own->policy) == TimeMs{}))
      return true;
  }
  return may_have_died_before(services, claim, bill.discharged_day);
}

}  // namespace baolian::node
