#include "node/claims/common/claim_months.h"

#include <algorithm>

#include "contracts/calendar.h"
#include "node/runtime/tasks/staff_task.h"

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

std::vector<TimeMs> event_times(const Services& services, const ClaimId& id,
                                std::initializer_list<contracts::EventKind> kinds) {
  constexpr std::size_t kPage = 1000;
  const auto is_wanted = [&](const ledger::EventMark& event) {
    return std::ranges::contains(kinds, static_cast<contracts::EventKind>(event.kind));
  };
  std::vector<TimeMs> out;
  for (std::uint64_t next = 0;;) {
    const auto entries = services.chain.log_entries({ledger::LogKind::claim, as_subject(id)},
                                                    TimeMs{}, TimeMs{UINT64_MAX}, next, kPage);
    const auto rows = services.chain.operations_of(entries);
    for (std::size_t i = 0; i < entries.size(); ++i) {
      const auto& row = rows[i];
      if (row && std::ranges::any_of(row->events, is_wanted)) out.push_back(entries[i].entry.time);
    }
    if (entries.size() < kPage) return out;
    next = entries.back().index + 1;
  }
}

std::vector<TimeMs> review_times(const Services& services, const ClaimId& id,
                                 const contracts::ClaimState& claim) {
  // A review is either open, or has ended with a second decision.
  if (claim.reviews == 0 && claim.next_decision <= 2) return {};
  return event_times(services, id, {contracts::EventKind::review_requested});
}

std::set<CivilMonth> months_of_claim(const Services& services, const claims::ClaimRows& rows) {
  std::vector<TimeMs> times = correction_times(services, rows.claim);
  times.push_back(rows.claim.filed_at);
  times.append_range(review_times(services, rows.id, rows.claim));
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
