/// Tells whether a one-time code or an agreed list confirmed a consent. A person can be on a list
/// and still need a code, and then the officer who took the list had no part in the consent.
#pragma once

#include <set>
#include <vector>

#include "contracts/consent/consent.h"
#include "node/runtime/store/store_history.h"

namespace baolian::node {

class CodeUses {
 public:
  /// Returns: as LocalStore::scan().
  static Result<CodeUses> load(const LocalStore& store);

  /// True also if this node has lost its rows of that time.
  bool may_have_confirmed(const contracts::ConsentState& consent) const;

 private:
  std::set<Hash> used_for_;
  std::vector<StoreGap> gaps_;
};

}  // namespace baolian::node
