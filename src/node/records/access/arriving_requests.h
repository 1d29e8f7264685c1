/// Granted requests whose record was not returned yet. Only these may be repeated for the record,
/// and only by a client that keeps asking: the consent may end meanwhile.
///
/// Threads: safe for concurrent use.
#pragma once

#include <map>
#include <mutex>

#include "core/ids.h"

namespace baolian::node {

/// A transfer or a client that is silent for this long has given up.
inline constexpr std::uint64_t kStandStillMs = 120'000;

class ArrivingRequests {
 public:
  void add(const RequestId& id, std::uint64_t now_ms) {
    const std::lock_guard lock(mutex_);
    if (answered_ms_.size() >= kRequestsMax) answered_ms_.clear();
    answered_ms_[id] = now_ms;
  }
  bool take(const RequestId& id, std::uint64_t now_ms) {
    const std::lock_guard lock(mutex_);
    const auto found = answered_ms_.extract(id);
    return found && now_ms < found.mapped() + kStandStillMs;
  }

 private:
  static constexpr std::size_t kRequestsMax = 10'000;

  std::mutex mutex_;
  std::map<RequestId, std::uint64_t> answered_ms_;
};

}  // namespace baolian::node
