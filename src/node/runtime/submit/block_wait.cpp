/// Submitter: waits for a condition on the chain.
#include "node/runtime/submit/submitter.h"

namespace baolian::node {

bool Submitter::wait_until(const std::function<bool()>& holds, Instant end) {
  for (;;) {
    std::uint64_t seen = 0;
    {
      const MutexLock lock(mutex_);
      seen = blocks_seen_;
    }
    if (holds()) return true;
    const MutexLock lock(mutex_);
    if (stopping_ || std::chrono::steady_clock::now() >= end) return false;
    while (!stopping_ && blocks_seen_ == seen && resolved_.wait_until(mutex_, end)) {
    }
  }
}

}  // namespace baolian::node
