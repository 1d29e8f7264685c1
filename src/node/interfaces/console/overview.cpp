#include "node/interfaces/console/overview.h"

#include <algorithm>
#include <chrono>

namespace baolian::node {
namespace {

constexpr std::uint64_t kQuarterMs = 900'000;
constexpr auto kCountingTime = std::chrono::milliseconds(300);
constexpr std::size_t kRecentSteps = 80;
constexpr std::size_t kRecentAccesses = 12;

std::uint64_t quarter_begin(TimeMs time) { return time.value / kQuarterMs * kQuarterMs; }

std::uint64_t two_digits(std::uint64_t number) {
  std::uint64_t unit = 1;
  while (number / unit >= 100) unit *= 10;
  return (number + unit / 2) / unit * unit;
}

void fill_front(std::deque<FeedEvent>& out, const std::deque<FeedEvent>& earlier,
                std::size_t size) {
  for (auto at = earlier.rbegin(); at != earlier.rend() && out.size() < size; ++at) {
    out.push_front(*at);
  }
}

}  // namespace

std::optional<std::uint64_t> EventCount::median_ms() const {
  std::uint64_t total = 0;
  for (const auto& [duration, number] : by_duration_ms) total += number;
  std::uint64_t seen = 0;
  for (const auto& [duration, number] : by_duration_ms) {
    seen += number;
    if (2 * seen >= total) return duration;
  }
  return std::nullopt;
}

void Overview::Sums::add(const FeedEvent& event) {
  EventCount& of_type = counts[event.type];
  // Otherwise corrections would count as claims, and their days as the time that a claim takes.
  if (!event.is_repeated) ++of_type.count;
  if (!event.is_repeated && event.reported != TimeMs{}) {
    ++of_type.by_duration_ms[two_digits(event.time.value - event.reported.value)];
  }
  if (!event.stay.is_zero()) steps.push_back(event);
  if (!event.reader.is_zero()) accesses.push_back(event);
  if (steps.size() > kRecentSteps) steps.pop_front();
  if (accesses.size() > kRecentAccesses) accesses.pop_front();
}

void Overview::Sums::add_earlier(const Sums& earlier) {
  for (const auto& [type, more] : earlier.counts) {
    EventCount& of_type = counts[type];
    of_type.count += more.count;
    for (const auto& [duration, number] : more.by_duration_ms) {
      of_type.by_duration_ms[duration] += number;
    }
  }
  fill_front(steps, earlier.steps, kRecentSteps);
  fill_front(accesses, earlier.accesses, kRecentAccesses);
}

TimeMs Overview::time_of(Height height) const {
  const auto header = services_.chain.header(height);
  return header ? header->timestamp : TimeMs{};
}

/// Block times never fall, so a binary search finds the quarter's first block.
Overview::Quarter& Overview::quarter_of(Height height) {
  const std::uint64_t begin = quarter_begin(time_of(height));
  if (const auto known = quarters_.find(begin); known != quarters_.end()) return known->second;
  Height low = std::min(services_.chain.first_block(), height);
  for (Height high = height; low < high;) {
    const Height middle{low.value + (high.value - low.value) / 2};
    if (time_of(middle).value < begin) {
      low = middle.next();
    } else {
      high = middle;
    }
  }
  return quarters_.emplace(begin, Quarter{low, low}).first->second;
}

Result<Overview::Period> Overview::since(TimeMs from) {
  // Waiting for the lock counts too, so that many callers cannot hold the API's threads for long.
  const auto end = std::chrono::steady_clock::now() + kCountingTime;
  const std::lock_guard lock(mutex_);
  quarters_.erase(quarters_.begin(),
                  quarters_.lower_bound(services_.clock().value - kPeriodMaxMs - kQuarterMs));
  const Height oldest = services_.chain.first_block();
  Period out{TimeMs{quarter_begin(from)}, services_.chain.certified_height()};
  Height last = out.height;
  while (out.is_complete && last >= oldest && time_of(last) >= out.from) {
    Quarter& quarter = quarter_of(last);
    if (quarter.next < oldest) quarter = {oldest, oldest};  // pruned before it was counted
    while (quarter.next <= last && std::chrono::steady_clock::now() < end) {
      TRY(const auto events, feed_events_of(services_, quarter.next));
      for (const FeedEvent& event : events) quarter.sums.add(event);
      quarter.next = quarter.next.next();
    }
    out.is_complete = quarter.next > last;
    out.sums.add_earlier(quarter.sums);
    last = Height{quarter.first.value - 1};
  }
  if (last.value > 0 && last < oldest) out.from = std::max(out.from, time_of(last.next()));
  return out;
}

}  // namespace baolian::node
