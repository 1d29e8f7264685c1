/// Knows since when institutions and members belong to the chain. The state has only the validity
/// that they were registered with, and that usually begins before the registration.
#pragma once

#include <map>
#include <mutex>
#include <optional>

#include "contracts/types.h"
#include "ledger/chain/chain.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class MemberHistory {
 public:
  /// Both outlive this object. The times of members are in the store, because an institution can
  /// enrol any number of them.
  MemberHistory(const ledger::Chain& chain, const LocalStore& store)
      : chain_(chain), store_(store) {}

  /// Returns when the institutions joined that the genesis does not have. The first call reads the
  /// index of all blocks, later calls that of new ones.
  std::map<InstitutionId, TimeMs> update();
  /// As of the last update(); nullopt for a member who came with the institution. Returns: the
  /// errors of LocalStore::get().
  Result<std::optional<TimeMs>> enrolled(const InstitutionId& institution,
                                         const MemberId& member) const;

 private:
  void read_block(Height height);

  const ledger::Chain& chain_;
  const LocalStore& store_;
  std::mutex mutex_;  // guards the members below
  std::map<InstitutionId, TimeMs> joined_;
  Height read_to_;
};

}  // namespace baolian::node
