/// Pauses between the attempts of a step that must not be lost. The pause doubles up to a limit;
/// the number of attempts is not limited.
#pragma once

#include <algorithm>
#include <cstdint>

namespace baolian::node {

struct Backoff {
  std::uint64_t first_ms = 1'000;    ///< after the first failed attempt; at least 1
  std::uint64_t max_ms = 3'600'000;  ///< one hour

  /// Pause after the given number of attempts, which is at least 1.
  std::uint64_t pause_ms(std::uint32_t attempts) const {
    std::uint64_t pause = first_ms;
    for (std::uint32_t i = 1; i < attempts && pause < max_ms; ++i) pause *= 2;
    return std::min(pause, max_ms);
  }

  /// Whether a step planned for `next_ms` is due. A step planned more than `longest_ms` ahead
  /// counts as due: the clock was set back after it was planned.
  static bool is_due(std::uint64_t next_ms, std::uint64_t now_ms, std::uint64_t longest_ms) {
    return next_ms <= now_ms || next_ms - now_ms > longest_ms;
  }
};

}  // namespace baolian::node
