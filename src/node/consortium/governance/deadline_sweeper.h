/// A validator's node sweeps deadlines that have passed, about every 30 s. Only a sweep makes a
/// missed deadline visible on the chain, and it must also happen when no other operation comes.
#pragma once

#include <atomic>

#include "node/runtime/base/services.h"

namespace baolian::node {

/// Threads: the dispatcher's thread.
class DeadlineSweeper {
 public:
  explicit DeadlineSweeper(const Services& services) : services_(services) {}

  void work(TimeMs now);

 private:
  std::uint64_t delay_ms() const;
  void sweep(TimeMs up_to);

  const Services& services_;
  TimeMs next_;
  /// The time of a block that refused a sweep, because this node's clock is ahead; 0: none did.
  std::atomic<std::uint64_t> refused_at_ms_{0};
};

}  // namespace baolian::node
