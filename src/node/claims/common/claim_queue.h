/// Claims that wait for a decision of the insurer's program. The hospitals are served in turn, so
/// that no hospital waits for the bulk of another one.
#pragma once

#include <algorithm>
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
  /// Returns false if the claim waits already. Claims that name the same policy are taken one at a
  /// time: the next one after finish().
  bool push(const InstitutionId& hospital, const ClaimId& claim,
            const std::optional<PolicyId>& policy = std::nullopt) {
    if (!queued_.insert(claim).second) return false;
    waiting_[hospital].push_back({claim, policy});
    return true;
  }

  /// Takes the oldest claim of the next hospital for which `may_take(hospital)` is true.
  template <typename MayTake>
  std::optional<std::pair<InstitutionId, ClaimId>> take(const MayTake& may_take) {
    auto at = waiting_.upper_bound(served_);
    for (std::size_t left = waiting_.size(); left > 0; --left, ++at) {
      if (at == waiting_.end()) at = waiting_.begin();
      if (!may_take(at->first)) continue;
      const auto next = std::ranges::find_if(at->second, [this](const Entry& one) {
        return !one.policy || !taken_.contains(*one.policy);
      });
      if (next == at->second.end()) continue;
      if (next->policy) taken_.emplace(*next->policy, next->claim);
      const std::pair out{at->first, next->claim};
      served_ = at->first;
      at->second.erase(next);
      if (at->second.empty()) waiting_.erase(at);
      queued_.erase(out.second);
      return out;
    }
    return std::nullopt;
  }
  void finish(const ClaimId& claim) {
    std::erase_if(taken_, [&](const auto& one) { return one.second == claim; });
  }
  std::size_t policies_taken() const { return taken_.size(); }
  bool empty() const { return waiting_.empty(); }

 private:
  struct Entry {
    ClaimId claim;
    std::optional<PolicyId> policy;
  };

  std::map<InstitutionId, std::deque<Entry>> waiting_;  ///< no queue is empty
  std::set<ClaimId> queued_;
  std::map<PolicyId, ClaimId> taken_;
  InstitutionId served_;
};

}  // namespace baolian::node
