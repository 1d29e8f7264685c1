/// Keeps the table kPayoutCases equal to what check_policy() finds.
///
/// The cases follow from the state. A round checks all policies with claims, unless the node
/// continues after a clean stop. An event only makes the check of its policies come sooner.
///
/// Threads:     on_event() on the event loop; the other public functions on any thread.
/// Persistence: without syncs, because the next round writes lost rows again.
#pragma once

#include <optional>
#include <set>

#include "ledger/transaction.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

class ClaimIndex;
class ClaimWork;
class PublicContents;

class PayoutChecker {
 public:
  /// All arguments outlive this object.
  PayoutChecker(const Services& services, const PublicContents& contents, const ClaimIndex& index,
                ClaimWork& work);

  void on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf);
  void enqueue(const PolicyId& policy);
  /// All policies of the same person.
  void enqueue_person_of(const PolicyId& policy);
  /// False during a round, and while the check of a policy waits or fails: cases may then be
  /// missing.
  bool has_checked_all() const;

 private:
  void enqueue_stay_of(const ClaimId& claim);
  Next reconcile_person(const PolicyId& policy);
  KeyPage<PolicyId> scan(const std::optional<PolicyId>& after);
  Next reconcile(const PolicyId& policy);
  Result<void> update_cases(const PolicyId& policy);

  const Services& services_;
  const PublicContents& contents_;
  const ClaimIndex& index_;
  ClaimWork& work_;
  std::set<PolicyId> failed_;  ///< their last check
  Bytes round_;                ///< the state's key at which the scan goes on
  Controller<PolicyId> checks_;
  Controller<PolicyId> persons_;  ///< their cover changed, which concerns the person's other ones
};

}  // namespace baolian::node
