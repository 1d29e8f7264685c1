/// Lets a request wait for background work. Submitter::wait_until() waits for the chain.
#pragma once

#include <cstdint>
#include <functional>

#include "core/mutex.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class Progress {
 public:
  /// Call it after each change that a waiting request may want.
  void notify() {
    const MutexLock lock(mutex_);
    ++changes_;
    changed_.notify_all();
  }
  /// Ends all waits, also later ones.
  void close() {
    const MutexLock lock(mutex_);
    is_closed_ = true;
    changed_.notify_all();
  }
  /// Returns false if `holds` is not true in time. It is called without a lock of this class.
  bool wait_until(const std::function<bool()>& holds,
                  std::chrono::steady_clock::time_point end) const {
    for (std::uint64_t seen = changes(); !holds();) {
      const MutexLock lock(mutex_);
      if (is_closed_ || std::chrono::steady_clock::now() >= end) return false;
      if (changes_ == seen) changed_.wait_until(mutex_, end);
      seen = changes_;
    }
    return true;
  }

 private:
  std::uint64_t changes() const {
    const MutexLock lock(mutex_);
    return changes_;
  }

  mutable Mutex mutex_;
  mutable ConditionVariable changed_;
  std::uint64_t changes_ GUARDED_BY(mutex_) = 0;
  bool is_closed_ GUARDED_BY(mutex_) = false;
};

}  // namespace baolian::node
