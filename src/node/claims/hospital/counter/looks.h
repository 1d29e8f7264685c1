/// Accesses to bills whose splits a member of the hospital is about to see.
#pragma once

#include <vector>

#include "node/claims/hospital/counter/counter_routes.h"

namespace baolian::node {

/// Records an access to the newest bill of each stay, all at once. An entry serves a member for 15
/// minutes. For an erased bill it records a question.
/// Returns: Errc::not_found for a stay of another hospital; the errors of the access.
Result<void> record_looks(Counter& counter, const ApiCall& call,
                          const std::vector<EncounterId>& stays);

}  // namespace baolian::node
