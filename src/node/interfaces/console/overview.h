/// Counts and durations of the feed's events in a recent period.
///
/// Blocks are counted by quarter of an hour, once, and only when somebody asks. So a request reads
/// no block from before its period, and a node that nobody asks does no work.
///
/// Threads:     safe for concurrent use.
/// Persistence: none.
#pragma once

#include <deque>
#include <map>
#include <mutex>
#include <optional>

#include "node/interfaces/console/feed_event.h"

namespace baolian::node {

/// Events of one type.
struct EventCount {
  std::uint64_t count = 0;
  /// How many came so long after their discharge. Two significant digits keep the map small.
  std::map<std::uint64_t, std::uint64_t> by_duration_ms;

  std::optional<std::uint64_t> median_ms() const;
};

class Overview {
 public:
  static constexpr std::uint64_t kDayMs = 86'400'000;
  static constexpr std::uint64_t kPeriodMaxMs = 7 * kDayMs;

  struct Sums {
    std::map<FeedType, EventCount> counts;
    std::deque<FeedEvent> steps;     ///< the newest events of stays and claims, in order
    std::deque<FeedEvent> accesses;  ///< the same of records

    void add(const FeedEvent& event);
    void add_earlier(const Sums& earlier);
  };
  struct Period {
    TimeMs from;    ///< as counted: a full quarter of an hour, or the oldest block here
    Height height;  ///< the last block in it
    Sums sums = {};
    bool is_complete = true;  ///< false: time ran out, and the next call counts on
  };

  /// `services` must outlive this object.
  explicit Overview(const Services& services) : services_(services) {}

  /// Requires: `from` is at most kPeriodMaxMs ago. Returns: the errors of feed_events_of().
  Result<Period> since(TimeMs from);

 private:
  struct Quarter {
    Height first;
    Height next;  ///< not counted yet
    Sums sums = {};
  };
  TimeMs time_of(Height height) const;
  Quarter& quarter_of(Height height);

  const Services& services_;
  std::mutex mutex_;
  std::map<std::uint64_t, Quarter> quarters_;  ///< by the time of their beginning
};

}  // namespace baolian::node
