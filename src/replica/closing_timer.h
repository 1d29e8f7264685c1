/// When the empty block follows the last block with transactions (docs/dev/design-decisions.md).
#pragma once

#include <cstdint>

#include "core/ids.h"

namespace baolian::node {

/// Under steady traffic the next transaction moves chain time as well, so the closing block waits
/// longer. It is never left out: nodes of release 0.3 wait for it without asking.
class ClosingTimer {
 public:
  void on_block(Tick now, bool has_transactions) {
    is_owed_ = has_transactions;
    if (!has_transactions) return;
    if (now >= traffic_ends_) steady_from_ = now + kSteadyAfterMs;
    traffic_ends_ = now + kPauseMs;
    block_at_ = now;
  }
  /// A node waits for the closing block. It may have executed the last block before this node.
  void on_request(Tick now) { wanted_until_ = now + kRequestMs; }
  void on_proposed() { is_owed_ = false; }

  bool is_due(Tick now) const {
    const bool can_wait = block_at_ >= steady_from_ && block_at_ >= wanted_until_;
    return is_owed_ && now >= block_at_ + (can_wait ? kSteadyDelayMs : kDelayMs);
  }

 private:
  static constexpr std::uint64_t kDelayMs = 50;
  static constexpr std::uint64_t kSteadyDelayMs = 2'000;
  static constexpr std::uint64_t kSteadyAfterMs = 30'000;  ///< of traffic without a pause
  static constexpr std::uint64_t kPauseMs = 10'000;
  static constexpr std::uint64_t kRequestMs = 500;

  bool is_owed_ = false;
  Tick block_at_;  ///< of the last block with transactions
  Tick steady_from_;
  Tick traffic_ends_;
  Tick wanted_until_;
};

}  // namespace baolian::node
