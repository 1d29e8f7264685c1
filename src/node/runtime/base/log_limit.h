/// Limits similar lines of the log. Another node can cause a line with each message; without a
/// limit it would fill the disk, or make the system's journal drop the lines that matter.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace baolian::node {

/// Lines are similar if they begin with the same words; numbers and ids do not count. Threads: one.
class LogLimit {
 public:
  static constexpr std::size_t kSimilarLinesMax = 100;  ///< in one period
  static constexpr std::uint64_t kPeriodMs = 60'000;
  static constexpr std::size_t kLineBytesMax = 4096;

  /// What to write for this line: the counts of an ended period, then the line if it may pass.
  struct Lines {
    std::vector<std::string> left_out;
    bool passes = false;
  };
  Lines take(std::string_view line, std::uint64_t now_ms);

 private:
  struct Kind {
    std::size_t count = 0;
    std::string example;  ///< the first line that was left out
  };
  std::map<std::string, Kind> kinds_;
  std::uint64_t began_ms_ = 0;
};

}  // namespace baolian::node
