/// Refuses a proposal that the chain would accept although the network could not work with it.
#pragma once

#include "contracts/membership/operations.h"
#include "core/result.h"
#include "crypto/validator_set.h"

namespace baolian::node {

/// Checks changes before they are proposed or approved. `present`: the epoch that they would
/// change. Returns: Errc::bad_argument for a node that is named twice, for an address that no node
/// could use, and for parameters after which no later proposal would be possible.
Result<void> check_proposal(const contracts::GovernanceChanges& changes,
                            const crypto::EpochRecord& present);

/// Checks the changes for the case that `other` is applied too, before or after them. Sets the
/// parameters of `other` in `epoch`, for the comparison with a further proposal.
Result<void> check_together(const contracts::GovernanceChanges& changes,
                            const contracts::GovernanceChanges& other, crypto::EpochRecord& epoch);

}  // namespace baolian::node
