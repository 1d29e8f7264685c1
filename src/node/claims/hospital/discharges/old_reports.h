/// Recognizes bills that an earlier release reported. It kept too little to compare their content,
/// so period and amounts decide.
#pragma once

#include "contracts/claims/payload.h"
#include "contracts/claims/state.h"
#include "node/claims/hospital/discharges/unfiled_encounters.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Whether the report came after this bill's discharge, and has its months and the payable balances
/// of its invoices.
bool has_same_amounts(const Services& services, const contracts::EncounterState& report,
                      const contracts::ClaimPayload& bill);

/// Whether an earlier release at this hospital reported another stay than `own` with this person
/// and these amounts.
bool is_old_copy(const Services& services, const UnfiledEncounters& stays,
                 const contracts::ClaimPayload& bill, const EncounterId& own);

}  // namespace baolian::node
