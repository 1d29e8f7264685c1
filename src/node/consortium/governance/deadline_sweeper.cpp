#include "node/consortium/governance/deadline_sweeper.h"

#include <algorithm>

#include "contracts/codes.h"
#include "contracts/operations.h"
#include "crypto/random.h"
#include "node/runtime/scheduling/backoff.h"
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

void DeadlineSweeper::work(TimeMs now) {
  if (const std::uint64_t block_time = refused_at_ms_.exchange(0)) sweep(TimeMs{block_time});
  if (!Backoff::is_due(next_.value, now.value, delay_ms())) return;
  const bool is_first = next_ == TimeMs{};
  next_ = now + delay_ms();
  const auto& epoch = services_.members().epoch();
  if (is_first || !crypto::validator_index(epoch, services_.keys.consensus().public_key())) return;
  // Block time does not advance on an idle chain. Use the node's clock: the sweep itself creates
  // the next block.
  const TimeMs block_time = services_.chain.header(services_.chain.height())->timestamp;
  const TimeMs here{now.value - std::min(now.value, kClockMarginMs)};
  sweep(std::max(block_time, here));
}

void DeadlineSweeper::sweep(TimeMs up_to) {
  const Bytes prefix = contracts::keys::deadlines();
  const Bytes later = contracts::keys::deadlines_from(up_to);
  if (services_.state().scan({prefix, {}, later}, 1).empty()) return;
  const contracts::SystemSweep content{{}, up_to, contracts::kSweepMax};
  services_.submitter.submit(
      services_.agent_key(), {contracts::make_operation(content, crypto::random_id<RequestId>())},
      [this](const Result<std::vector<OperationOutcome>>& outcomes) {
        if (!outcomes) return;  // the next turn tries again
        const OperationOutcome& outcome = outcomes->front();
        const bool is_ahead =
            outcome.receipt.status == ledger::ReceiptStatus::rejected &&
            outcome.receipt.code == static_cast<std::uint16_t>(contracts::Code::sweep_ahead);
        if (is_ahead) refused_at_ms_ = outcome.block_time.value;
      });
}

}  // namespace baolian::node
