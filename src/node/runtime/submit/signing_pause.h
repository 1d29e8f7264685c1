/// How long a key collects calls before it signs its next transaction.
///
/// A transaction costs a sync here, a signature check at each validator, and often a block. So a
/// key pauses after signing, for each call beyond the first that it has under way. With many small
/// calls the pause is longer, but it ends when most callers wait: few others could still join them.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>

namespace baolian::node {

class SigningPause {
 public:
  using Instant = std::chrono::steady_clock::time_point;
  struct Signed {
    std::size_t calls = 1;
    std::size_t operations = 1;
    std::size_t earlier_calls = 0;  ///< in transactions without an outcome
    bool is_full = false;
  };

  /// `under_way`: calls of the key that wait or are in flight, including the new one.
  void on_call(std::size_t under_way) { peak_ = std::max(peak_, under_way); }

  void on_signed(Instant now, const Signed& transaction) {
    const std::size_t under_way = transaction.calls + transaction.earlier_calls;
    const bool are_small = transaction.operations < 2 * transaction.calls;
    callers_ = are_small ? std::max(peak_, under_way) : 0;
    peak_ = 0;
    auto pause = std::min(kPauseMax, kPerCall * static_cast<int>(under_way - 1));
    if (callers_ > kMany) {
      pause = std::min(kLongPauseMax, pause + kPerFurtherCall * static_cast<int>(callers_ - kMany));
    }
    end_ = transaction.is_full ? now : now + pause;
  }

  /// Nine tenths are enough, so that a few slow callers do not hold up the others.
  bool has_enough(std::size_t waiting) const {
    return callers_ > kMany && waiting * 10 >= std::max(callers_, peak_) * 9;
  }

  Instant end(std::size_t waiting) const { return has_enough(waiting) ? Instant{} : end_; }

 private:
  static constexpr std::size_t kMany = 24;
  static constexpr std::chrono::microseconds kPerCall{750};
  static constexpr std::chrono::microseconds kPauseMax{50'000};
  static constexpr std::chrono::microseconds kPerFurtherCall{2'000};
  static constexpr std::chrono::microseconds kLongPauseMax{80'000};

  Instant end_;
  std::size_t peak_ = 0;     ///< most calls under way since the last signature
  std::size_t callers_ = 0;  ///< the same before it; 0 after large calls
};

}  // namespace baolian::node
