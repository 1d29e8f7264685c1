/// What a node does by itself when a month has ended: it opens the sums of its accounts, and an
/// insurer settles those whose sum is 0. It reads the accounts at its start and when the month
/// changes, and then only those that are left to do.
#pragma once

#include <atomic>
#include <map>
#include <utility>

#include "node/claims/accounts/account_exchange.h"
#include "replica/work_queue.h"

namespace baolian::node {

/// Threads: work() on the dispatcher's thread; it acts on a thread of its own.
class AccountAgent {
 public:
  /// `services` outlives this object.
  explicit AccountAgent(const Services& services) : services_(services) {}

  AccountSums& sums() { return sums_; }
  AccountExchange& exchange() { return exchange_; }

  void work(TimeMs now);
  void stop();

 private:
  struct Pending {
    std::uint32_t attempts = 0;
    TimeMs next;
  };
  void take_turn();
  /// Returns whether nothing is left to do for the account.
  bool finish(const contracts::AccountId& id, Pending& pending);

  const Services& services_;
  AccountSums sums_{services_};
  AccountExchange exchange_{services_, sums_};
  TimeMs next_turn_;  // dispatcher's thread only
  std::atomic<bool> is_busy_{false};
  std::atomic<bool> is_stopping_{false};
  // Only for the own thread.
  std::pair<std::uint32_t, std::uint32_t> months_;  ///< by the clock, and of the newest block
  std::map<contracts::AccountId, Pending> pending_;
  WorkQueue thread_{"accounts", 1};
};

}  // namespace baolian::node
