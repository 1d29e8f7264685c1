/// Limits what the records or escrows of one other institution take of this node's disk in a day: a
/// quarter of the free space. So none can fill the disk of another before its operator sees it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>

#include "core/ids.h"

namespace baolian::node {

/// Threads: one, or guarded by the owner.
class StorageShares {
 public:
  static constexpr std::uint64_t kDayMs = 24 * 60 * 60'000;
  static constexpr std::uint64_t kBytesMin = 96 * 1024 * 1024;  ///< the largest record and more

  /// Whether this institution may bring another record now. Its share is computed once a day.
  bool has_room(const InstitutionId& from, std::uint64_t now_ms, std::uint64_t free_bytes) {
    Day& day = days_[from];
    if (day.share_bytes == 0 || now_ms >= day.began_ms + kDayMs) {
      day = {now_ms, std::max(free_bytes / 4, kBytesMin), 0};
    }
    return day.stored_bytes < day.share_bytes;
  }
  void add(const InstitutionId& from, std::uint64_t bytes) { days_[from].stored_bytes += bytes; }

 private:
  struct Day {
    std::uint64_t began_ms = 0;  ///< monotonic time
    std::uint64_t share_bytes = 0;
    std::uint64_t stored_bytes = 0;
  };
  std::map<InstitutionId, Day> days_;
};

}  // namespace baolian::node
