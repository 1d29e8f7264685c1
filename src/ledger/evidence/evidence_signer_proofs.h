/// Collects the proofs that a file of version 4 needs to name who signed and who acted. Only for
/// ledger/evidence.
#pragma once

#include "ledger/evidence/evidence_facts.h"

namespace baolian::ledger {

/// Adds the questions behind the accesses of programs, and the members that the genesis lacks. Then
/// makes the facts again. The blocks lack their history. Requires: the facts of the evidence.
/// Returns: the errors of the chain's queries and of collect_facts().
Result<void> prove_signers(Evidence& evidence, const Chain& chain, const FactReader& reader);

/// An inclusion path with the side of each sibling, which replaces index and size (RFC 9162
/// 2.1.3.2).
std::vector<PathStep> with_sides(std::span<const Hash> path, std::uint64_t index,
                                 std::uint64_t size);

}  // namespace baolian::ledger
