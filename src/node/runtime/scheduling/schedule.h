/// Things that are to be looked at again, each at its time. A look that comes too early or once too
/// often must be harmless.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <utility>

#include "core/ids.h"
#include "core/mutex.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
template <typename Key>
class Schedule {
 public:
  /// Of two times for one key the earlier counts. The greatest time adds nothing.
  void add(const Key& key, TimeMs at) {
    if (at.value == UINT64_MAX) return;
    const MutexLock lock(mutex_);
    const auto [place, is_new] = times_.try_emplace(key, at);
    if (!is_new && place->second <= at) return;
    order_.erase({place->second, key});
    place->second = at;
    order_.emplace(at, key);
  }

  /// Removes and returns the first key whose time has come. After the clock was set back, that is
  /// each key: none may wait as long as the clock was ahead.
  std::optional<Key> take_due(TimeMs now) {
    const MutexLock lock(mutex_);
    if (now + kJumpMs < last_) {
      order_.clear();
      for (auto& [key, at] : times_) order_.emplace(at = TimeMs{}, key);
    }
    last_ = now;
    if (order_.empty() || order_.begin()->first > now) return std::nullopt;
    const Key out = order_.extract(order_.begin()).value().second;
    times_.erase(out);
    return out;
  }

  bool is_empty() const {
    const MutexLock lock(mutex_);
    return times_.empty();
  }

 private:
  static constexpr std::uint64_t kJumpMs = 1'000;

  mutable Mutex mutex_;
  std::map<Key, TimeMs> times_ GUARDED_BY(mutex_);
  std::set<std::pair<TimeMs, Key>> order_ GUARDED_BY(mutex_);
  TimeMs last_ GUARDED_BY(mutex_);
};

}  // namespace baolian::node
