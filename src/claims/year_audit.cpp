#include "claims/year_audit.h"

#include <algorithm>
#include <utility>

#include "contracts/adjudication/rules.h"

namespace baolian::claims {
namespace {

using contracts::Accumulators;
using contracts::CauseKind;
using contracts::Decision;
using AuditedClaims = std::map<ClaimId, const AuditedDecision*>;

AuditedClaims standing_before(const CoverHistory& history, const ChainPosition& position) {
  AuditedClaims out;
  for (const AuditedDecision& one : history.decisions) {
    if (one.position < position && position <= one.voided) out[one.bill.claim] = &one;
  }
  return out;
}

Result<contracts::PolicyYear> year_from(const CoverHistory& history, const AuditedClaims& standing,
                                        const std::vector<PolicyId>& policies) {
  contracts::PolicyYear out;
  for (const PolicyId& policy : policies) {
    if (const auto found = history.openings.find(policy); found != history.openings.end()) {
      TRY(const contracts::YearReplay earlier, contracts::replay(out));
      const Accumulators& own = found->second.sums;
      const Accumulators carried = found->second.is_carried_over ? earlier.sums : Accumulators{};
      out.opening.total_paid += own.total_paid - std::min(own.total_paid, carried.total_paid);
      for (const auto& one : own.values) {
        const std::uint64_t more = one.amount - std::min(one.amount, carried.value(one.id));
        if (more > 0) out.opening.set(one.id, out.opening.value(one.id) + more);
      }
    }
    for (const auto& [claim, one] : standing) {
      if (one->policy == policy) out.bills.push_back(one->bill);
    }
  }
  return out;
}

template <typename Policies>
void add_family(const CoverHistory& history, const AuditedClaims& standing, const Policies& family,
                contracts::PolicyYear& year) {
  for (const PolicyId& policy : family) {
    if (year.bills.empty() || !history.family.contains(policy)) continue;
    contracts::PolicyYear theirs;
    if (history.openings.contains(policy)) theirs.opening = history.openings.at(policy).sums;
    for (const auto& [claim, one] : standing) {
      if (one->policy == policy) theirs.bills.push_back(one->bill);
    }
    year.family.append_range(contracts::family_expenses(*year.bills.back().product, theirs));
  }
}

bool builds_on(const AuditedDecision& audited, const AuditedDecision* replaced) {
  const contracts::SettlementFacts& stated = audited.stated;
  if (replaced == nullptr || !stated.standing) return replaced == nullptr && !stated.standing;
  const Decision& stood = replaced->bill.decision;
  const bool is_corrected = replaced->bill_version != audited.bill_version;
  return stated.is_corrected == is_corrected && *stated.standing == stood;
}

/// What the product's earlier policies counted for the same stay.
Accumulators stay_expenses_before(const CoverPeriods& periods, const AuditedClaims& standing,
                                  const AuditedDecision& audited) {
  const auto first_day = [&](const AuditedDecision& one) {
    const auto found = std::ranges::find(periods, one.policy, &CoverPeriod::id);
    return found == periods.end() ? 0 : found->policy.from_day;
  };
  const AuditedDecision* last = nullptr;
  for (const auto& [claim, one] : standing) {
    if (one->bill.order.stay != audited.bill.order.stay) continue;
    if (one->bill_version != audited.bill_version || first_day(*one) >= first_day(audited))
      continue;
    if (last == nullptr || first_day(*one) > first_day(*last)) last = one;
  }
  return last == nullptr ? Accumulators{} : contracts::stay_expenses_after(last->bill);
}

/// An end since the decision does not count against the insurer.
bool had_other_cover(CoverPeriods periods, const AuditedDecision& audited) {
  for (CoverPeriod& one : periods) {
    if (one.policy.life.ended_at < audited.time) continue;
    one.policy.to_day = one.agreed_last_day;
    one.policy.phase = contracts::PolicyPhase::active;
  }
  return has_other_cover(periods, audited.policy, audited.stated.grant->order.discharged_day);
}

/// The hospital checks that the cause is new. It cannot see whether it concerns this person.
bool has_true_cause(const CoverHistory& history, const AuditedDecision& audited,
                    const AuditedDecision* replaced) {
  const contracts::DecisionCause& cause = audited.stated.grant->cause;
  const Decision& decision = audited.bill.decision;
  if (audited.stated.grant->is_wrong_person && !audited.bill.invoices.empty()) return false;
  if (replaced == nullptr || replaced->bill_version != audited.bill_version ||
      audited.was_reopened) {
    return decision.cause() != CauseKind::money;
  }
  const Decision& stood = replaced->bill.decision;
  if (stood.engine < 5 || decision.granted() >= stood.granted()) return true;
  if (cause.kind == CauseKind::cover) {
    return std::ranges::any_of(history.periods, [&](const CoverPeriod& one) {
      return one.id.bytes == cause.id.bytes && one.policy.enrolled_at <= audited.time;
    });
  }
  const auto named = contracts::id_cast<ClaimId>(cause.id);
  if (cause.kind != CauseKind::year || named == audited.bill.claim) return false;
  if (named.is_zero() && audited.bill.product->has_family_deductible()) {
    return !history.unopened.empty() ||
           std::ranges::any_of(history.decisions, [&](const AuditedDecision& one) {
             return one.bill.claim != audited.bill.claim && one.position < audited.position;
           });
  }
  const auto unopened = history.unopened.find({named, cause.number});
  if (unopened != history.unopened.end()) return unopened->second < audited.position;
  return std::ranges::any_of(history.decisions, [&](const AuditedDecision& one) {
    return one.bill.claim == named && one.number == cause.number && one.position < audited.position;
  });
}

/// What the claim's earlier decisions have charged the hospital, less their credits.
std::uint64_t net_charges_before(const CoverHistory& history, const AuditedDecision& audited) {
  std::int64_t out = 0;
  std::int64_t paid = 0;
  for (const AuditedDecision& one : history.decisions) {
    if (one.position >= audited.position) break;
    if (one.bill.claim != audited.bill.claim || one.voided < audited.position) continue;
    const auto before = std::exchange(paid, contracts::signed_amount(one.bill.decision.payable));
    if (one.pays_hospital) out = contracts::limited_balance(out + before - paid);
  }
  return static_cast<std::uint64_t>(std::max<std::int64_t>(out, 0));
}

/// What earlier cancellations have left of the repayment that the decision names.
std::uint64_t booked_repayment(const CoverHistory& history, const AuditedDecision& audited) {
  const std::uint16_t named = audited.stated.grant->cause.number;
  std::uint64_t out = 0;
  for (const AuditedDecision& one : history.decisions) {
    if (one.position >= audited.position || audited.pays_hospital) break;
    if (one.bill.claim != audited.bill.claim || one.voided < audited.position) continue;
    if (one.stated.cancels_repayment() && one.stated.grant->cause.number == named)
      out -= std::min(out, one.stated.restored);
    const Decision& booked = one.bill.decision;
    if (one.number != named || one.pays_hospital || !booked.replacement) continue;
    out = std::max(booked.replacement->paid_before, booked.payable) - booked.payable;
  }
  return out;
}

/// The money that the rules move for the decision's own grant.
Decision money_by_rules(const CoverHistory& history, const AuditedDecision& audited,
                        const AuditedDecision* replaced, std::int64_t others_balance,
                        std::uint64_t paid_rise) {
  contracts::SettlementFacts facts = audited.stated;
  facts.year.reset();
  facts.others_balance = others_balance;
  facts.paid_rise = paid_rise;
  facts.standing = audited.bill.decision;
  facts.standing->payable = replaced == nullptr ? 0 : replaced->bill.decision.payable;
  // What the person has returned is never charged to the hospital.
  if (audited.pays_hospital || replaced == nullptr) facts.returned = 0;
  // The hospital's account moves only if the chain names it as the payee.
  if (!audited.pays_hospital) facts.available = 0;
  const bool may_restore = audited.pays_hospital && replaced != nullptr &&
                           replaced->bill_version != audited.bill_version;
  facts.restored = may_restore ? std::min(facts.restored, net_charges_before(history, audited)) : 0;
  if (facts.cancels_repayment())
    facts.restored = std::min(audited.stated.restored, booked_repayment(history, audited));
  return contracts::decide_money(facts);
}

bool begins_after_cover(const CoverPeriods& periods, const AuditedDecision& one) {
  const auto own = std::ranges::find(periods, one.policy, &CoverPeriod::id);
  return own != periods.end() && one.stated.grant &&
         (!own->policy.holds_its_days() || one.stated.grant->admitted_day > own->policy.to_day);
}

}  // namespace

void inherit_bill_facts(std::vector<AuditedDecision>& decisions) {
  AuditedClaims last;
  for (AuditedDecision& one : decisions) {
    const AuditedDecision* const stood = std::exchange(last[one.bill.claim], &one);
    // Engine 4 has other facts, so the decision after it reads the bill.
    if (stood == nullptr || !stood->stated.grant || !one.stated.grant ||
        one.bill.decision.cause() != CauseKind::money) {
      continue;
    }
    one.bill.product = stood->bill.product;
    one.bill.invoices = stood->bill.invoices;
    one.bill.stay_expenses = stood->bill.stay_expenses;
    one.stated.grant->admitted_day = stood->stated.grant->admitted_day;
  }
}

Result<YearVerdict> audit_decision(const CoverHistory& history, const AuditedDecision& audited) {
  YearVerdict out;
  if (!audited.stated.grant || audited.bill.decision.engine < 5) return out;
  const ClaimId& claim = audited.bill.claim;
  const Decision& decision = audited.bill.decision;
  const AuditedClaims standing = standing_before(history, audited.position);
  const AuditedDecision* const replaced = standing.contains(claim) ? standing.at(claim) : nullptr;
  CoverPeriods periods = history.periods;
  std::erase_if(periods,
                [&](const CoverPeriod& one) { return one.policy.enrolled_at > audited.time; });
  TRY(auto year, year_from(history, standing, year_at(periods, audited.policy, audited.time)));
  const bool is_about_money = replaced != nullptr && decision.cause() == CauseKind::money;
  contracts::YearBill bill = is_about_money ? replaced->bill : audited.bill;
  if (!is_about_money) bill.stay_expenses = stay_expenses_before(periods, standing, audited);
  std::erase_if(year.bills, [&](const auto& one) { return one.claim == claim; });
  year.bills.push_back(bill);
  add_family(history, standing, audited.stated.grant->family, year);
  TRY(const contracts::YearReplay replayed, contracts::replay(year));

  out.replaced = builds_on(audited, replaced);
  out.grant = is_about_money ? decision.lines == bill.decision.lines
                             : !contracts::has_other_grant(bill, replayed) &&
                                   (!audited.stated.grant->has_other_cover ||
                                    had_other_cover(periods, audited));
  if (audited.stated.cancels_repayment()) bill.decision.payable = decision.payable;
  const Decision right = money_by_rules(
      history, audited, replaced, contracts::balance_of_others(year, replayed, claim),
      is_about_money ? contracts::paid_rise_of(bill, replayed) : 0);
  out.set_off = decision.payable == right.payable;
  out.overpayment = decision.kept() == right.kept() &&
                    decision.year_balance() == right.year_balance() &&
                    decision.paid_rise() == right.paid_rise();
  out.cause = has_true_cause(history, audited, replaced);
  return out;
}

Result<std::vector<OutdatedGrant>> outdated_grants(const CoverHistory& history,
                                                   const PolicyId& policy) {
  const AuditedClaims standing = standing_before(history, kEndOfChain);
  TRY(auto year, year_from(history, standing, year_of(history.periods, policy)));
  for (contracts::YearBill& bill : year.bills) {
    const AuditedDecision& one = *standing.at(bill.claim);
    bill.stay_expenses = stay_expenses_before(history.periods, standing, one);
    if (!begins_after_cover(history.periods, one)) continue;
    bill.decision = {};
    bill.decision.payable = one.bill.decision.payable;  // other bills may set it off
  }
  add_family(history, standing, history.family, year);
  TRY(const contracts::YearReplay replayed, contracts::replay(year));
  std::vector<OutdatedGrant> out;
  for (const auto& [claim, step] : replayed.steps) {
    const Decision& decision = standing.at(claim)->bill.decision;
    if (decision.granted() != step.granted()) {
      out.push_back({.claim = claim,
                     .standing = decision.granted(),
                     .replayed = step.granted(),
                     .is_rise_paid = decision.payable - decision.kept() >= step.granted()});
    }
    const std::uint64_t due = std::min(decision.granted(), step.granted());
    if (due > decision.payable) {
      const auto overpaid = static_cast<std::uint64_t>(
          std::max<std::int64_t>(contracts::balance_of_others(year, replayed, claim), 0));
      if (due - decision.payable > overpaid)
        out.push_back({claim, due - decision.payable, overpaid, true});
    }
  }
  return out;
}

}  // namespace baolian::claims
