#include "node/audit/member_history.h"

#include <algorithm>
#include <set>

#include "contracts/events.h"
#include "contracts/membership/governance_state.h"
#include "contracts/membership/proposal_rows.h"
#include "contracts/state_keys.h"
#include "node/audit/operation_search.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using contracts::EventKind;

bool changes_members(const ledger::OperationRow& row) {
  return std::any_of(row.events.begin(), row.events.end(), [](const ledger::EventMark& event) {
    return event.kind == static_cast<std::uint16_t>(EventKind::member_changed) ||
           event.kind == static_cast<std::uint16_t>(EventKind::proposal_closed);
  });
}

}  // namespace

void MemberHistory::read_block(Height height) {
  const auto header = chain_.header(height);
  if (!header) return;
  Changes members;
  for (const ledger::OperationLeaf& leaf : chain_.leaves(height)) {
    const auto receipt = decode<ledger::Receipt>(leaf.receipt);
    if (!receipt) continue;
    const auto closed = contracts::find_event<contracts::ProposalClosed>(*receipt);
    if (closed && closed->outcome == contracts::ProposalOutcome::applied) {
      const auto proposal = contracts::find_proposal(chain_.state(), closed->proposal);
      if (!proposal) continue;
      for (const auto& added : proposal->changes.added) {
        joined_.emplace(added.id, header->timestamp);
      }
    }
    const auto changed = contracts::find_event<contracts::MemberChanged>(*receipt);
    if (changed && changed->change == contracts::MemberChangeKind::enrolled) {
      members.put(kMembersSince, {changed->institution, changed->member}, header->timestamp);
    }
  }
  members.only_new(store_.rows());
  if (members.size() > 0) store_.commit_later(std::move(members));
}

std::map<InstitutionId, TimeMs> MemberHistory::update() {
  constexpr std::uint64_t kHeightsAtOnce = 256;
  const std::lock_guard lock(mutex_);
  const Height newest = chain_.height();
  while (read_to_ < newest) {
    const Height last{std::min(newest.value, read_to_.value + kHeightsAtOnce)};
    std::set<Height> heights;
    for (const auto& place : find_operations(chain_, read_to_.next(), last, changes_members)) {
      heights.insert(place.height);
    }
    for (const Height height : heights) read_block(height);
    read_to_ = last;
  }
  return joined_;
}

Result<std::optional<TimeMs>> MemberHistory::enrolled(const InstitutionId& institution,
                                                      const MemberId& member) const {
  return store_.get(kMembersSince, {institution, member});
}

}  // namespace baolian::node
