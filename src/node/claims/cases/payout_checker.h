/// Keeps the table kPayoutCases equal to what check_policy() finds.
///
/// The cases follow from the state. After each start, also that from a snapshot, a round checks all
/// policies with claims. An event only makes the check of its policies come sooner.
///
/// Threads:     look_at() and has_checked_all() on any thread; the rest on the dispatcher's.
/// Persistence: without syncs, because the next round writes lost rows again.
#pragma once

#include <atomic>
#include <chrono>
#include <optional>
#include <set>

#include "ledger/transaction.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/schedule.h"

namespace baolian::node {

class ClaimIndex;
class ClaimWork;
class PublicContents;

class PayoutChecker {
 public:
  /// All arguments outlive this object.
  PayoutChecker(const Services& services, const PublicContents& contents, const ClaimIndex& index,
                ClaimWork& work)
      : services_(services),
        contents_(contents),
        index_(index),
        work_(work),
        round_(contracts::keys::insurer_claims(services.self)) {}

  void on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf);
  /// Does what is due, but not longer than until `end`. Returns whether more is due.
  bool work(std::chrono::steady_clock::time_point end);
  void look_at(const PolicyId& policy);
  /// False during a round, and while the check of a policy waits or fails: cases may then be
  /// missing.
  bool has_checked_all() const { return is_idle() && has_checked_all_; }

 private:
  bool is_idle() const { return policies_.is_empty() && changed_.is_empty(); }
  void look_at_stay_of(const ClaimId& claim);
  void look_at_person_of(const PolicyId& policy);
  void take_page(TimeMs now);
  void check(const PolicyId& policy);
  Result<void> update_cases(const PolicyId& policy);

  const Services& services_;
  const PublicContents& contents_;
  const ClaimIndex& index_;
  ClaimWork& work_;
  Schedule<PolicyId> policies_;
  Schedule<PolicyId> changed_;  ///< their cover changed, which concerns the person's other ones
  std::set<PolicyId> failed_;   ///< their last check
  std::optional<Bytes> round_;  ///< the state's key at which the round goes on; none: it has ended
  TimeMs next_page_;
  std::atomic<bool> has_checked_all_{false};
};

}  // namespace baolian::node
