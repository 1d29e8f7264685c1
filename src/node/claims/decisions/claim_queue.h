/// Claims that wait for a decision of the insurer's program. The hospitals are served in turn, so
/// that no hospital waits for the bulk of another one.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "core/ids.h"

namespace baolian::node {

/// Bounds: none; a claim takes some 100 bytes, and all are on the chain. Threads: guarded by
/// the owner.
class ClaimQueue {
 public:
  /// Returns false if the claim waits already.
  bool push(const InstitutionId& hospital, const ClaimId& claim) {
    if (!queued_.insert(claim).second) return false;
    waiting_[hospital].push_back(claim);
    return true;
  }

  /// Takes the oldest claim of the next hospital for which `may_take(hospital)` is true.
  template <typename MayTake>
  std::optional<std::pair<InstitutionId, ClaimId>> take(const MayTake& may_take) {
    auto at = waiting_.upper_bound(served_);
    for (std::size_t left = waiting_.size(); left > 0; --left, ++at) {
      if (at == waiting_.end()) at = waiting_.begin();
      if (!may_take(at->first)) continue;
      const std::pair out{at->first, at->second.front()};
      served_ = at->first;
      at->second.pop_front();
      if (at->second.empty()) waiting_.erase(at);
      queued_.erase(out.second);
      return out;
    }
    return std::nullopt;
  }
  bool empty() const { return waiting_.empty(); }

 private:
  std::map<InstitutionId, std::deque<ClaimId>> waiting_;  ///< no queue is empty
  std::set<ClaimId> queued_;
  InstitutionId served_;
};

}  // namespace baolian::node
