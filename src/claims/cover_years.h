/// How the policies of one person and product belong together (docs/spec/payouts.md).
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "contracts/adjudication/decision.h"
#include "contracts/policies/state.h"
#include "ledger/storage/state_view.h"

namespace baolian::claims {

struct CoverPeriod {
  PolicyId id;
  contracts::PolicyState policy;
  std::uint32_t agreed_last_day = 0;  ///< before any early end
  TimeMs last_day_set_at{};           ///< by an end or its correction, since protocol version 4
  std::string number{};               ///< tells the numbers of one person apart; empty: not known

  TimeMs changed_at() const {
    return std::max({policy.enrolled_at, policy.life.ended_at, last_day_set_at});
  }
};
/// Of one person and product, in any order.
using CoverPeriods = std::vector<CoverPeriod>;

/// The policy without the changes after `time`. An end from before protocol version 4 left no row
/// and stays; `life.ended_at` then shows it.
contracts::PolicyState policy_as_of(const ledger::StateReader& state, const PolicyId& id,
                                    contracts::PolicyState policy, TimeMs time);

/// An end from before protocol version 4 left no row. The agreed days are then a year, as far as
/// the product's version lasts.
CoverPeriod cover_period(const ledger::StateReader& state, const PolicyId& id,
                         const contracts::PolicyState& policy);

/// The policies that share deductibles and limits with this one, by their first days: a policy
/// that begins within the agreed days of an ended one continues its year, unless that one never
/// began. So does one that repeats a policy under another number. Empty for an unknown id.
std::vector<PolicyId> year_of(CoverPeriods periods, const PolicyId& id);

/// The same at an earlier time: a policy that has lost all its days since then still held its year.
std::vector<PolicyId> year_at(CoverPeriods periods, const PolicyId& id, TimeMs time);

/// When the first policy of the unbroken cover that leads to `own` was enrolled.
TimeMs first_enrolment(CoverPeriods periods, const contracts::PolicyState& own,
                       std::uint32_t gap_days);

/// GrantFacts::has_other_cover. No hospital files the bill under a policy of another number.
bool has_other_cover(const CoverPeriods& periods, const PolicyId& id, std::uint32_t discharged_day);

/// The place of a decision of engine 4, which states its day but no invoice. Among the bills of one
/// day it is right only once the claim is decided again.
contracts::BillOrder order_by_trace(const contracts::Decision& decision, const EncounterId& stay);

}  // namespace baolian::claims
