/// What hospitals have told this insurer (node/claims/cases/death_warnings.h).
#pragma once

#include "node/runtime/store/tables.h"

namespace baolian::node {

/// The block time at which the first warning about the claim arrived.
inline constexpr Table<ClaimId, TimeMs> kDeathWarnings{153, "death_warnings"};

}  // namespace baolian::node
