/// An insurer's side: takes its policies to the bureaus until one has debited or refused the
/// premium, or has informed the person of an early end.
///
/// Persistence: a row for each operation that enrolled or ended policies. After each start, pending
/// policies that are in no row get rows with the height 0.
#pragma once

#include <atomic>
#include <condition_variable>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "node/insurance/policies/policy_forms.h"
#include "node/insurance/policies/policy_round.h"
#include "node/insurance/policies/premium_messages.h"
#include "replica/work_queue.h"

namespace baolian::node {

/// Threads: on_event() and work() on the dispatcher's thread; it acts on a thread of its own.
class PremiumErrands {
 public:
  /// All outlive this object.
  PremiumErrands(const Services& services, const PublicContents& contents,
                 NotificationOutbox& notices)
      : services_(services), contents_(contents), notices_(notices) {}

  void on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf,
                const ErrandKey& place);
  void on_reply(const InstitutionId& from, BytesView message);
  /// A node asks for readiness first when it has started. It knows no request from before.
  void on_connected(const InstitutionId& from);
  void work(TimeMs now);
  void stop();

 private:
  using Outcomes = std::map<PolicyId, PremiumOutcome>;

  Result<void> find_pending();
  void take_turn();
  /// The policies about which a bureau can answer now.
  std::vector<PolicyId> ripe(const BureauErrand& errand) const;
  Result<void> refuse(const Outcomes& refusals) const;
  /// Leaves in `errand` the policies that still wait.
  Result<void> run(BureauErrand& errand, const std::vector<PolicyId>& asked);
  Result<ShownPolicies> prepare(const std::vector<PolicyId>& policies, bool is_end) const;
  Outcomes ask_bureaus(ShownPolicies shown, bool is_end);
  Result<std::vector<PremiumOutcome>> ask(const InstitutionId& bureau, const ShownPolicies& shown);

  const Services& services_;
  const PublicContents& contents_;
  NotificationOutbox& notices_;
  std::atomic<bool> is_busy_{false};
  std::atomic<bool> is_stopping_{false};
  std::atomic<std::uint32_t> failures_{0};        ///< in a row
  TimeMs last_turn_;                              // dispatcher's thread only
  std::optional<ErrandKey> after_;                // own thread only
  PolicyRound round_;                             // own thread only
  std::optional<std::set<PolicyId>> in_errands_;  // likewise; as at the beginning of the round
  std::mutex mutex_;                              // guards the three members below
  bool is_request_lost_ = false;
  std::pair<InstitutionId, RequestId> asked_;
  std::optional<PremiumReply> reply_;
  std::condition_variable replied_;
  WorkQueue thread_{"errands", 1};
};

}  // namespace baolian::node
