/// The lines of a system's log that could not be read. They count as missing until they come again.
///
/// A correction changes the line, so it is known by its log number with reader and patient, or by
/// its place beside a line that could be read. The next page of a search counts as one such line,
/// and is known by its address.
#pragma once

#include "core/codec.h"
#include "formats/access_log/log.h"

namespace baolian::access_log {

struct UnreadableLine {
  TimeMs time;
  std::uint64_t number = 0;
  std::uint64_t neighbour = 0;
  std::uint64_t beyond = 0;
  std::uint32_t distance = 0;
  bool is_before = false;

  auto operator<=>(const UnreadableLine&) const = default;
  FIELDS(UnreadableLine){
      FIELD(time, "of the neighbour, or of its arrival, ms"),
      FIELD(number, "hash of its log number, reader and patients; 0: no number"),
      FIELD(neighbour, "hash of the nearest readable line; without one, of its own text"),
      FIELD(beyond, "hash of the nearest readable line on its other side; 0: none"),
      FIELD(distance, "lines from the neighbour"),
      FIELD(is_before, "it stands before the neighbour"),
  };
};

struct UnreadableLines {
  static constexpr std::uint32_t kMax = kUnreadableMax;
  Version<1> version;
  std::vector<UnreadableLine> lines;

  /// Removes those that this file has corrected, and adds its own.
  void follow(const Log& log, TimeMs now);
  /// Call it after follow(). `is_repeated`: the file came before, so its next page may have too.
  void follow_pages(const Log& log, TimeMs now, bool is_repeated);

  FIELDS(UnreadableLines){FIELD(lines, at_most(kMax), "further ones are not counted")};
};

}  // namespace baolian::access_log
