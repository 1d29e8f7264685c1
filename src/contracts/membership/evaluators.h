/// The rules for the evaluators of pseudonyms and for their keys (docs/contracts.md,
/// membership.pseudonym_keys).
#pragma once

#include "contracts/context.h"
#include "contracts/membership/pseudonym_state.h"

namespace baolian::contracts {

Code record_pseudonym_keys(OperationContext& context, const MembershipPseudonymKeys& content);

/// Writes the evaluators of a genesis, and the keys that they owe.
void seat_first_evaluators(ledger::StateOverlay& state, const std::vector<InstitutionId>& places);
/// Call after the other changes of each proposal, since they can concern an evaluator. Returns:
/// applied or evaluators_invalid.
Code change_evaluators(ledger::StateOverlay& state, const PseudonymChange& change);

}  // namespace baolian::contracts
