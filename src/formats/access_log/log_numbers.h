/// The numbers that a system's log has had, and the gaps between them.
#pragma once

#include <optional>
#include <vector>

#include "core/codec.h"

namespace baolian::access_log {

/// Consecutive numbers of one day.
struct NumberRun {
  std::uint32_t day = 0;
  std::uint64_t first = 0;
  std::uint64_t last = 0;

  auto operator<=>(const NumberRun&) const = default;
  FIELDS(NumberRun){FIELD(day, "civil day"), FIELD(first, "included"), FIELD(last, "included")};
};

/// The counter in "880101", "L000123" or "202612210007"; nullopt for an id without one.
std::optional<std::uint64_t> counter_of(std::string_view number, std::uint32_t day);

struct LogNumbers {
  static constexpr std::uint32_t kRunsMax = 4096;
  std::vector<NumberRun> runs;
  std::uint64_t given_up = 0;

  void add(const std::vector<NumberRun>& more);
  /// Takes those numbers of another source that lie within a gap. Returns whether there are any.
  bool fill(const std::vector<NumberRun>& more);
  /// nullopt: the log has no numbers.
  std::optional<std::uint64_t> missing() const;

  FIELDS(LogNumbers){
      FIELD(runs, at_most(kRunsMax), "ascending"),
      FIELD(given_up, "missing numbers of the oldest gaps, for which there is no room"),
  };
};

}  // namespace baolian::access_log
