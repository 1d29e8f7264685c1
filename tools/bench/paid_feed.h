/// Follows a hospital's feed, so that its clients wait for their payments without asking.
#pragma once

#include <chrono>
#include <future>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "bench/caller.h"

namespace baolian::bench {

/// Threads: safe for concurrent use.
class PaidFeed {
 public:
  /// Requires: a holder that outlives it.
  explicit PaidFeed(const Holder& holder) : holder_(holder), caller_(holder) {}

  /// Payments from now on are seen. Returns: errors of the node.
  Result<void> start();
  /// Where the claim's payment stands; none if it was not certified in time.
  std::optional<Place> wait(const std::string& claim, std::chrono::microseconds patience);

 private:
  void follow(const std::stop_token& stop, std::string cursor);

  const Holder& holder_;
  Caller caller_;
  std::mutex mutex_;
  std::map<std::string, std::promise<Place>> payments_;  ///< seen or awaited, by claim
  std::jthread thread_;
};

}  // namespace baolian::bench
