#include "node/consortium/governance/deadline_sweeper.h"

#include <algorithm>
#include <utility>

#include "contracts/codes.h"
#include "contracts/operations.h"
#include "crypto/random.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kSweepEveryMs = 30'000;
constexpr std::uint64_t kSweepTurnMs = 5'000;
/// A deadline is swept when this node's clock is past it by this much, because block times come
/// from the clocks of other nodes.
constexpr std::uint64_t kClockMarginMs = 2'000;

}  // namespace

/// Institutions use different delays, so that they do not all sweep the same deadlines.
std::uint64_t DeadlineSweeper::delay_ms() const {
  const ledger::InstitutionList all = services_.members().institutions();
  const auto turn = std::ranges::find(all, services_.self, &ledger::Institution::id) - all.begin();
  return kSweepEveryMs + static_cast<std::uint64_t>(turn) * kSweepTurnMs;
}

Next DeadlineSweeper::reconcile() {
  const TimeMs now = services_.clock();
  const TimeMs next = now + delay_ms();
  const auto& epoch = services_.epoch();
  if (std::exchange(is_first_, false) ||
      !crypto::validator_index(epoch, services_.keys.consensus().public_key())) {
    return Next::at(next);
  }
  // Block time does not advance on an idle chain. Use the node's clock: the sweep itself creates
  // the next block.
  const TimeMs block_time = services_.chain.header(services_.chain.height())->timestamp;
  const TimeMs here{now.value - std::min(now.value, kClockMarginMs)};
  if (const auto refused_at = sweep(std::max(block_time, here))) sweep(*refused_at);
  return Next::at(next);
}

std::optional<TimeMs> DeadlineSweeper::sweep(TimeMs up_to) const {
  const Bytes prefix = contracts::keys::deadlines();
  const Bytes later = contracts::keys::deadlines_from(up_to);
  if (services_.state().scan({prefix, {}, later}, 1).empty()) return std::nullopt;
  const contracts::SystemSweep content{{}, up_to, contracts::kSweepMax};
  const auto outcomes = services_.submitter.submit_and_wait(
      services_.agent_key(), {contracts::make_operation(content, crypto::random_id<RequestId>())});
  if (!outcomes) return std::nullopt;  // the next turn tries again
  const OperationOutcome& outcome = outcomes->front();
  const bool is_ahead =
      outcome.receipt.status == ledger::ReceiptStatus::rejected &&
      outcome.receipt.code == static_cast<std::uint16_t>(contracts::Code::sweep_ahead);
  return is_ahead ? std::optional(outcome.block_time) : std::nullopt;
}

}  // namespace baolian::node
