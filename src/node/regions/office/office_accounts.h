/// What an office owes the hospitals of other regions: its monthly accounts with the insurers,
/// divided by the hospital of each stay.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/claims/hospital/outlets/stay_owners.h"
#include "node/regions/protocol/messages.h"
#include "node/runtime/base/services.h"

namespace baolian::node::regions {

struct HospitalAccount {
  /// None: not known. The office has lost it, or has reported these stays by itself.
  std::optional<Hospital> hospital = {};
  Account account = {};
};

/// All hospitals with a row in this month, by region and name. Their sums add up to those of the
/// insurers. `viewer` is about to see the rows, so the accesses are recorded; nullptr: the caller
/// shows only sums. Returns: Errc::busy while this node lacks the amount of a decision; the errors
/// of the store and of RecordAccess::view_payouts().
Result<std::vector<HospitalAccount>> office_accounts(const Services& services, std::uint16_t month,
                                                     const contracts::MemberState* viewer);

/// The same for one hospital, which is about to get the rows.
Result<Account> account_of(const Services& services, const Hospital& hospital, std::uint16_t month,
                           const contracts::MemberState& gateway);

}  // namespace baolian::node::regions
