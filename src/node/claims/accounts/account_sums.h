/// Finds the monthly accounts of this institution, and opens their sums. A sum is given only if it
/// opens the commitment on the chain, so lost or wrong openings never lead to a wrong one.
///
/// While a month runs, each decision is read once. The opening of a past month is stored.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/mutex.h"
#include "node/claims/accounts/account_messages.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Those in which the institution is a side, of all months.
std::vector<contracts::AccountState> accounts_of(const ledger::StateReader& state,
                                                 const InstitutionId& institution);

bool opens_account(const GroupElement& sum, const AccountOpening& opening);

/// Whether this side may countersign as the payer. With a sum of 0 both may.
inline bool is_payer(const contracts::AccountId& account, std::int64_t sum,
                     const InstitutionId& side) {
  return (sum >= 0 && side == account.insurer) || (sum <= 0 && side == account.reporter);
}

/// The later of this node's clock and the newest block's time: an idle chain makes no blocks.
TimeMs account_time(const Services& services);
TimeMs end_of_account(const Services& services, const contracts::AccountId& account);

struct OpenedAccount {
  contracts::AccountState row;
  std::optional<AccountOpening> sum;  ///< none: this node lacks an opening
};

/// Threads: safe for concurrent use.
class AccountSums {
 public:
  /// `services` outlives this object.
  explicit AccountSums(const Services& services) : services_(services) {}

  /// Returns: Errc::not_found.
  Result<OpenedAccount> open(const contracts::AccountId& id);
  /// Stores an opening that the other side sent. Requires: it opens the sum.
  /// Returns whether it is stored: the store takes no blinding factor 0.
  bool keep(const GroupElement& sum, const AccountOpening& opening) const;

 private:
  struct Tally {
    Mutex mutex;
    std::set<std::pair<ClaimId, std::uint16_t>> counted GUARDED_BY(mutex);
    AccountOpening sum GUARDED_BY(mutex);
  };
  std::optional<AccountOpening> stored(const GroupElement& sum) const;
  std::optional<AccountOpening> add_up(Tally& tally, contracts::AccountState& row) const;

  const Services& services_;
  Mutex mutex_;
  std::map<contracts::AccountId, std::shared_ptr<Tally>> tallies_ GUARDED_BY(mutex_);
};

}  // namespace baolian::node
