/// How the state keeps a proposal. Many institutions do not fit into one row, so such changes lie
/// in the rows `proposal_part/`, and the row `proposal/` has empty changes.
#pragma once

#include <optional>

#include "contracts/membership/governance_state.h"
#include "ledger/storage/state_view.h"

namespace baolian::contracts {

/// The proposal with all its changes.
std::optional<ProposalState> find_proposal(const ledger::StateReader& state, const ProposalId& id);
/// Requires: the changes are those of the first call with this id.
void write_proposal(ledger::StateOverlay& state, const ProposalId& id, ProposalState proposal);
void erase_proposal(ledger::StateOverlay& state, const ProposalId& id);

}  // namespace baolian::contracts
