/// The policies of one person at this insurer, under the pseudonyms of all years and numbers.
#pragma once

#include <utility>
#include <vector>

#include "contracts/policies/state.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

using Policies = std::vector<std::pair<PolicyId, contracts::PolicyState>>;

/// The oldest first.
Policies policies_under(const ledger::StateReader& state,
                        const std::vector<contracts::SubjectId>& subjects);

/// This policy and all others of its person, the oldest first. Asks no evaluator. Returns: the
/// errors of LocalStore::get().
Result<Policies> policies_of_same_person(const Services& services, const PolicyId& id);

}  // namespace baolian::node
