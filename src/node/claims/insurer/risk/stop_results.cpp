#include "node/claims/insurer/risk/stop_results.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "node/runtime/store/commitment_openings.h"
#include "vault/record_store.h"

namespace baolian::node {
namespace {

struct ReleasingDecision {
  std::uint16_t number = 0;
  contracts::DecisionState state;
};

std::optional<ReleasingDecision> releasing_decision(const Services& services,
                                                    const StoppedClaim& stopped) {
  const auto claim = contracts::find_claim(services.state(), stopped.claim);
  for (std::uint16_t n = stopped.from_decision; claim && n < claim->next_decision; ++n) {
    if (auto state = contracts::find_decision(services.state(), stopped.claim, n))
      return ReleasingDecision{n, *std::move(state)};
  }
  return std::nullopt;
}

/// A ruling is no proof of an adjuster, because the program carries rulings to later decisions.
/// nullopt also if this node lacks the block.
std::optional<MemberId> first_adjuster_of(const Services& services, const ClaimId& claim,
                                          std::uint16_t number) {
  const auto posted = decisions_of(services.chain, claim);
  if (!posted) return std::nullopt;
  for (const PostedDecision& one : *posted) {
    if (one.content.number == number && !one.adjusters.empty()) return one.adjusters.front();
  }
  return std::nullopt;
}

bool confirms_stop(const contracts::Ruling& ruling, const contracts::Decision& decision,
                   const StoppedClaim& stopped) {
  return ruling.verdict == contracts::ReviewDecision::decline ||
         !ruling.entries.refused_items.empty() ||
         (!ruling.entries.expenses.empty() && counted_expense(decision) < stopped.expense);
}

/// Of the claim's newest payable decision; nullopt if its opening is missing.
std::optional<std::uint64_t> newest_grant_of(const Services& services, const ClaimId& id) {
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim) return std::nullopt;
  for (std::uint16_t n = claim->next_decision; n > 0;) {
    const auto state = contracts::find_decision(services.state(), id, --n);
    if (!state) continue;
    const auto kept = services.openings.find(state->decision);
    if (!kept) break;
    const auto decision = decode<contracts::Decision>(kept->file.decision);
    if (!decision) break;
    return decision->granted();
  }
  return std::nullopt;
}

StopWait follow_stopped_claim(const Services& services, const StoppedClaim& stopped, Flag& flag) {
  const auto released = releasing_decision(services, stopped);
  if (!released) {
    const auto claim = contracts::find_claim(services.state(), stopped.claim);
    return claim && contracts::is_over(claim->phase) ? StopWait::nothing : StopWait::decision;
  }
  const auto kept = services.openings.find(released->state.decision);
  if (!kept) return StopWait::opening;
  const auto decision = decode<contracts::Decision>(kept->file.decision);
  if (!decision) return StopWait::opening;
  const auto& ruling = kept->file.ruling;
  if (flag.is_stop && flag.state == FlagState::open && ruling) {
    flag.closed_by = first_adjuster_of(services, stopped.claim, released->number);
    if (flag.closed_by) {
      flag.state =
          confirms_stop(*ruling, *decision, stopped) ? FlagState::confirmed : FlagState::unfounded;
      flag.closed_at = released->state.decided_at;
    }
  }
  if (flag.state != FlagState::confirmed) return StopWait::nothing;
  const auto newest = newest_grant_of(services, stopped.claim);
  if (!newest) return StopWait::opening;
  // A later fall of the grant has another cause than the stop.
  const std::uint64_t grant = std::max(decision->granted(), *newest);
  // No sum: a later payer is asked for what an earlier one refused, and would count it again.
  if (grant < stopped.grant) flag.bill->saved = std::max(flag.bill->saved, stopped.grant - grant);
  return StopWait::correction;
}

}  // namespace

std::uint64_t counted_expense(const contracts::Decision& decision) {
  std::uint64_t out = 0;
  for (const contracts::ExpenseLine& line : contracts::expense_lines(decision)) out += line.amount;
  return out;
}

bool is_released(const Services& services, const StoppedClaim& stopped) {
  return releasing_decision(services, stopped).has_value();
}

bool is_cleared(const Services& services, const StoppedClaim& stopped, std::uint32_t bill_version) {
  const auto released = releasing_decision(services, stopped);
  return released && released->state.payload_version == bill_version &&
         first_adjuster_of(services, stopped.claim, released->number);
}

StopWait follow_decisions(const Services& services, Flag& flag) {
  StopWait out = StopWait::nothing;
  const std::uint64_t saved_before = std::exchange(flag.bill->saved, 0);
  for (const StoppedClaim& stopped : flag.bill->stopped)
    out = std::max(out, follow_stopped_claim(services, stopped, flag));
  if (out == StopWait::opening) flag.bill->saved = saved_before;
  if (flag.bill->saved > 0) {
    // The charges of a reversed stay can return under another stay number.
    const auto stay = contracts::find_encounter(services.state(), flag.bill->stay);
    if (stay && stay->invoices.empty()) flag.bill->saved = 0;
  }
  // The chain refuses corrections of an erased bill, so this flag is final.
  if (flag.state == FlagState::confirmed && out != StopWait::decision &&
      !services.records.contains(flag.bill->record)) {
    return StopWait::nothing;
  }
  if (out == StopWait::nothing && flag.is_stop && flag.state == FlagState::open) {
    flag.is_stop = false;
    flag.due_at = flag.opened_at + kFlagDueMs;
  }
  return out;
}

}  // namespace baolian::node
