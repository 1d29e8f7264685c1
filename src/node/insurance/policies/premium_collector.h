/// An insurer's side: takes its policies to the bureaus until one has debited or refused the
/// premium, or has informed the person of an early end.
///
/// Persistence: a row for each operation that enrolled or ended policies. A round gives rows with
/// the height 0 to pending policies that are in no row.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/mutex.h"
#include "node/insurance/policies/policy_forms.h"
#include "node/insurance/policies/policy_round.h"
#include "node/insurance/policies/premium_messages.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class PremiumCollector {
 public:
  /// All outlive this object.
  PremiumCollector(const Services& services, const PublicContents& contents,
                   NotificationOutbox& notices);

  void on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf,
                const ErrandKey& place);

 private:
  using Outcomes = std::map<PolicyId, PremiumOutcome>;

  Result<Next> find_pending();
  void request_debits(const BureauErrand& errand);
  Result<KeyPage<ErrandKey>> scan() const;
  Result<Next> reconcile(const ErrandKey& place);
  Next finish(const ErrandKey& place);
  /// The policies about which a bureau can answer now.
  std::vector<PolicyId> ready(const BureauErrand& errand) const;
  Result<void> refuse(const Outcomes& refusals) const;
  /// Leaves in `errand` the policies that still wait.
  Result<void> run(BureauErrand& errand, const std::vector<PolicyId>& asked);
  Result<ShownPolicies> prepare(const std::vector<PolicyId>& policies, bool is_end) const;
  Outcomes ask_bureaus(ShownPolicies shown, bool is_end);
  Result<std::vector<PremiumOutcome>> ask(const InstitutionId& bureau, const ShownPolicies& shown);

  const Services& services_;
  const PublicContents& contents_;
  NotificationOutbox& notices_;
  PolicyRound round_;
  std::optional<std::set<PolicyId>> in_errands_;  ///< as at the beginning of the round
  std::set<ErrandKey> without_bureau_;            ///< at their last attempt
  Mutex mutex_;
  /// Open rows that were tried since the last consent for this insurer.
  std::set<ErrandKey> tried_ GUARDED_BY(mutex_);
  Controller<ErrandKey> requests_;
  Task pending_;
};

}  // namespace baolian::node
