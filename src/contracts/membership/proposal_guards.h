/// Refuses changes after which the network could not connect or vote (Rules::guards_proposals).
#pragma once

#include "contracts/context.h"

namespace baolian::contracts {

/// Before the changes are made. Returns: applied or change_invalid.
Code guard_changes(const ledger::StateReader& state, const GovernanceChanges& changes);
/// After they are made. Returns: no_validator_left if no institution could vote in the present or
/// in the pending epoch.
Code guard_voters(const BlockContext& block, const ledger::StateReader& state);

/// For changes that admit many institutions. Returns: applied, change_invalid, proposal_too_large.
Code guard_admission(const crypto::EpochRecord& epoch, const GovernanceChanges& changes,
                     const PseudonymChange& pseudonyms);

}  // namespace baolian::contracts
