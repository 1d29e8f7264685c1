#include "node/claims/common/claim_months.h"

#include "contracts/calendar.h"

namespace baolian::node {

CivilMonth month_at(const Services& services, TimeMs time) {
  return CivilMonth{
      contracts::civil_month(contracts::civil_day(time, services.genesis.utc_offset_minutes))};
}

Result<std::vector<WaitingAmount>> waiting_amounts(const Services& services, const ClaimId& id,
                                                   const contracts::ClaimState& claim) {
  std::vector<WaitingAmount> out;
  for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
    TRY(const auto wait, services.store.get(kWaitingAmounts, {id, WaitNumber{number}}));
    if (wait && !contracts::find_decision(services.state(), id, number)) out.push_back(*wait);
  }
  return out;
}

std::vector<TimeMs> correction_times(const Services& services, const contracts::ClaimState& claim) {
  std::vector<TimeMs> out;
  for (std::uint32_t version = 2; version <= claim.payload.version; ++version) {
    const auto bill = record_facts(services.state(), {claim.payload.record, version});
    out.push_back(bill ? bill->version.registered_at : claim.filed_at);
  }
  return out;
}

std::set<CivilMonth> months_of_claim(const Services& services, const claims::ClaimRows& rows) {
  std::vector<TimeMs> times = correction_times(services, rows.claim);
  times.push_back(rows.claim.filed_at);
  for (const claims::DecisionRow& one : rows.decisions) {
    if (one.payable) times.push_back(one.payable->decided_at);
  }
  // The node's health reports a row that cannot be read.
  if (const auto waits = waiting_amounts(services, rows.id, rows.claim)) {
    for (const WaitingAmount& one : *waits) times.push_back(one.at);
  }
  std::set<CivilMonth> out;
  for (const TimeMs time : times) out.insert(month_at(services, time));
  return out;
}

}  // namespace baolian::node
