/// What a node does by itself when a month has ended: it opens the sums of its accounts, and an
/// insurer settles those whose sum is 0. It reads the accounts at its start and when the month
/// changes, and then only those that are left to do.
#pragma once

#include <utility>

#include "node/claims/accounts/account_exchange.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class AccountAgent {
 public:
  /// `services` outlives this object.
  explicit AccountAgent(const Services& services);

  AccountSums& sums() { return sums_; }
  AccountExchange& exchange() { return exchange_; }

 private:
  /// By the clock, and of the newest block.
  using Months = std::pair<std::uint32_t, std::uint32_t>;
  Months months() const;
  Next watch_months();
  KeyPage<contracts::AccountId> scan() const;
  Result<Next> reconcile(const contracts::AccountId& id);

  const Services& services_;
  AccountSums sums_{services_};
  AccountExchange exchange_{services_, sums_};
  Months months_;  ///< watch_months() only
  Controller<contracts::AccountId> accounts_;
  Task month_end_;
};

}  // namespace baolian::node
