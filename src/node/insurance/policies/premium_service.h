/// A bureau's side of the life of policies: it debits premiums, puts them back, and informs
/// persons of an early end.
///
/// Invariant: a policy is in kOpenDebits from before its debit until the chain and the account
/// agree. So after any crash the money is either on the chain or goes back. After each start the
/// desk also looks for refunds that the chain has as due.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "node/insurance/policies/personal_accounts.h"
#include "node/insurance/policies/policy_forms.h"
#include "node/insurance/policies/policy_round.h"
#include "node/persons/correspondence/notification_outbox.h"
#include "replica/work_queue.h"

namespace baolian::node {

/// Threads: on_event() and work() on the dispatcher's thread, on_request() on any.
class PremiumDesk {
 public:
  using Report = std::function<void(std::optional<std::string>)>;

  /// The references outlive this object.
  PremiumDesk(const Services& services, const PublicContents& contents, NotificationOutbox& notices,
              Report report);

  /// As InstitutionRequests::Answer. It waits for the accounts and for a block.
  std::optional<Height> on_request(const InstitutionId& from, BytesView message, bool is_last);
  void on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf);
  /// Finishes open debits and returns.
  void work(TimeMs now);
  void stop();

 private:
  using Outcomes = PersonalAccounts::Outcomes;
  using ByInsurer = std::map<InstitutionId, std::vector<PolicyId>>;

  /// `persons`: from persons_of_policies().
  std::vector<PremiumOutcome> answer(const InstitutionId& insurer, const ShownPolicies& shown,
                                     const std::map<PolicyId, std::string>& persons);
  void debit(const InstitutionId& insurer, const std::vector<PremiumOrder>& orders, Outcomes& out);
  void settle(const std::vector<PolicyId>& policies);
  void give_back(const std::vector<PolicyId>& policies);
  void close(const std::vector<PolicyId>& policies) const;
  void post(const ByInsurer& policies, bool is_return) const;
  void open_refunds(const std::vector<PolicyId>& policies);
  void find_refunds();
  void settle_open();
  Outcomes reported(Result<Outcomes> outcomes) const;

  const Services& services_;
  const PublicContents& contents_;
  NotificationOutbox& notices_;
  const Report report_;
  std::atomic<bool> is_stopping_{false};
  std::atomic<bool> is_busy_{false};
  std::atomic<std::uint32_t> attempts_{0};  ///< turns that have left something open
  TimeMs last_turn_;
  PolicyRound round_;       // own thread only
  std::timed_mutex mutex_;  ///< held from the look at a policy until its money has moved
  mutable std::mutex
      closing_;  ///< between close() and open_refunds(), which cannot wait for mutex_
  const std::unique_ptr<PersonalAccounts> accounts_;
  WorkQueue thread_{"premiums", 1};
};

}  // namespace baolian::node
