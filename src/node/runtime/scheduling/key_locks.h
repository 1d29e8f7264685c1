/// Locks by key, for commands that check the state and then write. Such a command takes its keys
/// before the first check, and holds them until the outcome of its write is known. The functions
/// that check or write take `const Locked&`, so they cannot be called without the lock.
///
/// Threads: safe for concurrent use. A call takes all its keys or none, so calls cannot deadlock.
/// Requires: a thread that holds keys asks the same object for no more.
#pragma once

#include <algorithm>
#include <chrono>
#include <functional>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "core/mutex.h"
#include "core/result.h"

namespace baolian::node {

template <typename Key>
class KeyLocks {
 public:
  /// Holds its keys while it exists. The KeyLocks outlives it.
  class [[nodiscard]] Locked {
   public:
    Locked(Locked&& other) noexcept
        : locks_(std::exchange(other.locks_, nullptr)), keys_(std::move(other.keys_)) {}
    Locked(const Locked&) = delete;
    Locked& operator=(const Locked&) = delete;
    Locked& operator=(Locked&&) = delete;
    ~Locked() {
      if (locks_ != nullptr) locks_->release(keys_);
    }

   private:
    friend class KeyLocks;
    Locked(KeyLocks& locks, std::set<Key> keys) : locks_(&locks), keys_(std::move(keys)) {}

    KeyLocks* locks_;
    std::set<Key> keys_;
  };

  /// Waits as long as another call holds one of the keys.
  Locked lock(std::set<Key> keys) {
    const MutexLock hold(mutex_);
    while (intersect(keys, held_)) released_.wait(mutex_);
    return take(std::move(keys));
  }

  /// Returns: Errc::busy with the text `if_busy` if a key is still held after `wait`.
  Result<Locked> lock(std::set<Key> keys, std::chrono::milliseconds wait,
                      std::string_view if_busy) {
    const auto end = std::chrono::steady_clock::now() + wait;
    const MutexLock hold(mutex_);
    while (intersect(keys, held_) && released_.wait_until(mutex_, end)) {
    }
    if (intersect(keys, held_)) return fail(Errc::busy, std::string(if_busy));
    return take(std::move(keys));
  }

  /// For threads that must not wait. nullopt if the key is held; the thread that releases it then
  /// calls `when_free`.
  std::optional<Locked> try_lock(const Key& key, std::function<void()> when_free) {
    const MutexLock hold(mutex_);
    if (!held_.contains(key)) return take({key});
    waiting_[key].push_back(std::move(when_free));
    return std::nullopt;
  }

 private:
  static bool intersect(const std::set<Key>& keys, const std::set<Key>& held) {
    return std::ranges::any_of(keys, [&held](const Key& key) { return held.contains(key); });
  }

  Locked take(std::set<Key> keys) REQUIRES(mutex_) {
    held_.insert(keys.begin(), keys.end());
    return Locked(*this, std::move(keys));
  }

  void release(const std::set<Key>& keys) {
    std::list<std::function<void()>> calls;
    {
      const MutexLock hold(mutex_);
      for (const Key& key : keys) {
        held_.erase(key);
        if (auto found = waiting_.extract(key)) calls.splice(calls.end(), found.mapped());
      }
      released_.notify_all();
    }
    for (const auto& call : calls) call();
  }

  Mutex mutex_;
  ConditionVariable released_;
  std::set<Key> held_ GUARDED_BY(mutex_);
  std::map<Key, std::list<std::function<void()>>> waiting_ GUARDED_BY(mutex_);
};

}  // namespace baolian::node
