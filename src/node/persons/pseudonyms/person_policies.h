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

/// Whether its cover began before its enrolment, which an officer of the bureau has then signed.
bool is_backdated(const Services& services, const contracts::PolicyState& policy);

/// Only the insurer knows a person's other numbers. So an auditor adds the policies that a decision
/// has `stated`, if one of them all is backdated, as a policy under an added number is.
void add_stated_policies(const Services& services, const std::vector<PolicyId>& stated,
                         Policies& own);

/// This policy and all others of its person, the oldest first. Asks no evaluator. Returns: the
/// errors of LocalStore::get().
Result<Policies> policies_of_same_person(const Services& services, const PolicyId& id);

}  // namespace baolian::node
