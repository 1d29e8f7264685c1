/// A bureau's side of the life of policies: it debits premiums, puts them back, and informs
/// persons of an early end.
///
/// Invariant: a policy is in kOpenDebits from before its debit until the chain and the account
/// agree. So after any crash the money is either on the chain or goes back. A round also
/// looks for refunds that the chain has as due.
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
#include "node/insurance/policies/premium_messages.h"
#include "node/persons/correspondence/notification_outbox.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class PremiumService {
 public:
  using Report = std::function<void(std::optional<std::string>)>;

  /// The references outlive this object.
  PremiumService(const Services& services, const PublicContents& contents,
                 NotificationOutbox& notices, Report report);

  void on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf);

 private:
  using Outcomes = PersonalAccounts::Outcomes;
  using ByInsurer = std::map<InstitutionId, std::vector<PolicyId>>;

  /// Waits for the accounts and for a block.
  Served<PremiumReply> serve(const InstitutionId& from, const PremiumRequest& request,
                             bool is_last);
  /// `persons`: from persons_of_policies().
  std::vector<PremiumOutcome> answer(const InstitutionId& insurer, const ShownPolicies& shown,
                                     const std::map<PolicyId, std::string>& persons);
  void debit(const InstitutionId& insurer, const std::vector<PremiumOrder>& orders, Outcomes& out);
  void settle(const std::vector<PolicyId>& policies);
  void refund(const std::vector<PolicyId>& policies);
  void close(const std::vector<PolicyId>& policies) const;
  void post(const ByInsurer& policies, bool is_return) const;
  void open_refunds(const std::vector<PolicyId>& policies);
  Next find_refunds();
  Result<Next> settle_open();
  /// Warns if not.
  bool has_program() const;
  Outcomes reported(Result<Outcomes> outcomes) const;

  const Services& services_;
  const PublicContents& contents_;
  NotificationOutbox& notices_;
  const Report report_;
  std::atomic<bool> has_new_rows_{false};  ///< in kOpenDebits: the backoff begins again
  std::uint32_t attempts_ = 0;             ///< of settle_open(), since the last new row
  PolicyRound round_;
  std::timed_mutex mutex_;  ///< held from the look at a policy until its money has moved
  mutable std::mutex
      closing_;  ///< between close() and open_refunds(), which cannot wait for mutex_
  const std::unique_ptr<PersonalAccounts> accounts_;
  Task settlement_;
  Task refunds_;
};

}  // namespace baolian::node
