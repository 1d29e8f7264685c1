#include "claims/cover_years.h"

#include <algorithm>
#include <tuple>

#include "contracts/state.h"

namespace baolian::claims {
namespace {

void sort_by_first_day(CoverPeriods& periods) {
  std::ranges::sort(periods, {}, [](const CoverPeriod& one) {
    return std::tie(one.policy.from_day, one.policy.enrolled_at, one.id);
  });
}

/// No other policy is enrolled from the first day of one that holds its days.
bool repeats(const contracts::PolicyState& added, const contracts::PolicyState& old) {
  return added.from_day == old.from_day && added.subject != old.subject &&
         added.enrolled_at > old.enrolled_at &&
         (old.holds_its_days() || old.life.ended_at > added.enrolled_at);
}

}  // namespace

contracts::PolicyState policy_as_of(const ledger::StateReader& state, const PolicyId& id,
                                    contracts::PolicyState policy, TimeMs time) {
  if (time == TimeMs{UINT64_MAX}) return policy;
  const auto next =
      state.scan(contracts::keys::policy_ends(id), contracts::keys::policy_end(id, time + 1), 1);
  if (next.empty()) return policy;
  const auto end = decode<contracts::PolicyEndState>(next.front().value);
  if (!end) return policy;
  policy.to_day = end->earlier_last_day;
  policy.phase = end->earlier_phase;
  policy.life.ended_at = end->earlier_end;
  return policy;
}

CoverPeriod cover_period(const ledger::StateReader& state, const PolicyId& id,
                         const contracts::PolicyState& policy) {
  constexpr std::uint32_t kDaysOfYear = 365;
  // Most policies never change, and a scan costs more than a read.
  if (policy.life.ended_at == TimeMs{} && !contracts::find_death(state, id))
    return {id, policy, policy.to_day};
  const contracts::PolicyState first = policy_as_of(state, id, policy, TimeMs{});
  std::uint32_t agreed = 0;
  if (first.life.ended_at != TimeMs{} && first.holds_its_days()) {
    const auto product = contracts::find_product(state, policy.product, policy.product_version);
    agreed = std::min(policy.from_day + kDaysOfYear - 1, product ? product->to_day : UINT32_MAX);
  }
  CoverPeriod out{id, policy, std::max(agreed, first.to_day)};
  ledger::for_each_row(state, contracts::keys::policy_ends(id), [&](const ledger::KeyValue& row) {
    if (const auto one = decode<contracts::PolicyEndState>(row.value))
      out.last_day_set_at = one->ended_at;
  });
  return out;
}

std::vector<PolicyId> year_of(CoverPeriods periods, const PolicyId& id) {
  sort_by_first_day(periods);
  std::vector<PolicyId> out;
  bool is_found = false;
  std::uint32_t last_day = 0;
  for (const CoverPeriod& one : periods) {
    const auto is_repeated = [&](const CoverPeriod& old) {
      return repeats(one.policy, old.policy);
    };
    if (one.policy.from_day > last_day && std::ranges::none_of(periods, is_repeated)) {
      if (is_found) break;
      out.clear();
    }
    out.push_back(one.id);
    is_found = is_found || one.id == id;
    if (one.policy.life.ended_at != TimeMs{} && one.policy.holds_its_days())
      last_day = std::max(last_day, one.agreed_last_day);
  }
  if (!is_found) out.clear();
  return out;
}

std::vector<PolicyId> year_at(CoverPeriods periods, const PolicyId& id, TimeMs time) {
  for (CoverPeriod& one : periods) {
    if (one.policy.life.ended_at >= time) one.policy.phase = contracts::PolicyPhase::active;
  }
  return year_of(std::move(periods), id);
}

TimeMs first_enrolment(CoverPeriods periods, const contracts::PolicyState& own,
                       std::uint32_t gap_days) {
  sort_by_first_day(periods);
  std::ranges::reverse(periods);
  TimeMs out = own.enrolled_at;
  std::uint32_t day = own.from_day;
  for (const CoverPeriod& one : periods) {
    const contracts::PolicyState& other = one.policy;
    if (other.phase != contracts::PolicyPhase::active) continue;
    if (other.from_day > day || other.to_day + gap_days + 1 < day) continue;
    day = other.from_day;
    out = std::min(out, other.enrolled_at);
  }
  return out;
}

bool has_other_cover(const CoverPeriods& periods, const PolicyId& id,
                     std::uint32_t discharged_day) {
  const auto own = std::ranges::find(periods, id, &CoverPeriod::id);
  const std::string number = own == periods.end() ? "" : own->number;
  return std::ranges::any_of(periods, [&](const CoverPeriod& one) {
    if (!number.empty() && !one.number.empty() && one.number != number) return false;
    return one.id != id && one.policy.phase == contracts::PolicyPhase::active &&
           one.policy.from_day <= discharged_day && discharged_day <= one.policy.to_day;
  });
}

contracts::BillOrder order_by_trace(const contracts::Decision& decision, const EncounterId& stay) {
  contracts::BillOrder out{.stay = stay};
  for (const contracts::TraceStep& step : decision.trace) {
    for (const contracts::TraceInput& one : step.inputs) {
      if (one.name == "discharged_day") out.discharged_day = static_cast<std::uint32_t>(one.value);
    }
  }
  return out;
}

}  // namespace baolian::claims
