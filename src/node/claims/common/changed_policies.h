/// Finds the policies that an event of the chain concerns.
#pragma once

#include <vector>

#include "contracts/policies/state.h"
#include "ledger/transaction.h"

namespace baolian::node {

/// The policies of this insurer whose days of cover the operation has changed.
std::vector<PolicyId> changed_policies(const InstitutionId& insurer, const ledger::Event& event,
                                       const ledger::OperationLeaf& leaf);

}  // namespace baolian::node
