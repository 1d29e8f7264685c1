/// Checks that operations refused by a chain left no trace in it.
#pragma once

#include <optional>
#include <string>

#include "ledger/chain/chain.h"

namespace baolian::sim {

/// Executes all blocks again with each refused operation replaced by one without effect. Compares
/// the complete state and the lengths of all logs. Returns: the first difference, or nullopt.
std::optional<std::string> find_trace_of_refusals(const ledger::Chain& chain);

}  // namespace baolian::sim
