/// The policies of one person at this insurer, under the pseudonyms of all years.
#pragma once

#include <utility>
#include <vector>

#include "contracts/policies/state.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// This policy and all others of its person, the oldest first. Asks no evaluator. Returns: the
/// errors of LocalStore::get().
Result<std::vector<std::pair<PolicyId, contracts::PolicyState>>> policies_of_same_person(
    const Services& services, const PolicyId& id);

}  // namespace baolian::node
