/// Rebuilds the operation leaves of a block from its bodies and receipts.
#pragma once

#include <vector>

#include "core/result.h"
#include "ledger/storage/store.h"

namespace baolian::ledger {

/// Adds the leaves of one transaction, as far as it has receipts. `receipt` is the index of its
/// first receipt and is advanced. Returns: as leaves_of_block().
Result<void> add_leaves(const Bytes& canonical, const TransactionBody& body,
                        const std::vector<Bytes>& receipts, std::size_t& receipt,
                        std::vector<OperationLeaf>& leaves);

/// The leaves in the order of operations_root. Returns: Errc::store_corrupt with the reason if
/// bodies and receipts do not fit.
Result<std::vector<OperationLeaf>> leaves_of_block(const StoredBlock& block);

}  // namespace baolian::ledger
