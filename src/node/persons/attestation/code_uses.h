/// Tells whether a one-time code or an agreed list confirmed a consent. A person can be on a list
/// and still need a code, and then the officer who took the list had no part in the consent.
#pragma once

#include <optional>
#include <vector>

#include "contracts/consent/consent.h"
#include "node/runtime/store/store_history.h"

namespace baolian::node {

/// The key of a code in kCodes, by what it was used for. The row of zeros says that the index has
/// all used codes.
inline constexpr Table<Hash, Hash> kCodesByUse{296, "codes_by_use", TableClass::index};

class CodeUses {
 public:
  /// Completes the index after an upgrade or a restore. `store` must outlive the result. Returns:
  /// as LocalStore::scan().
  static Result<CodeUses> load(const LocalStore& store);

  /// True also if this node has lost its rows of that time.
  bool may_have_confirmed(const contracts::ConsentState& consent) const;
  /// Who gave the code that confirmed the consent. A restore removes the codes, and with them
  /// who gave them.
  std::optional<MemberId> issuer(const ConsentId& consent) const;

 private:
  const LocalStore* store_ = nullptr;
  std::vector<StoreGap> gaps_;
};

}  // namespace baolian::node
