/// Finds operations that no list of the chain has, in the index rows of all blocks.
#pragma once

#include <functional>
#include <vector>

#include "ledger/chain/chain.h"

namespace baolian::node {

/// Places of the operations at heights first .. last whose row fits, in no particular order.
std::vector<ledger::LogEntry> find_operations(
    const ledger::Chain& chain, Height first, Height last,
    const std::function<bool(const ledger::OperationRow&)>& fits);

/// The first height whose block time is not before `time`.
Height height_at(const ledger::Chain& chain, TimeMs time);

}  // namespace baolian::node
