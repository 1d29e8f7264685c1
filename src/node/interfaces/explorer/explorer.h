/// The chain explorer shows an operation only if the member may have its evidence.
#pragma once

#include "ledger/chain/chain.h"
#include "node/interfaces/explorer/explorer_api.h"
#include "node/interfaces/explorer/hash_index.h"

namespace baolian::node::explorer {

inline constexpr std::size_t kOperationsOfPage = 100;

/// Null if the block is pruned or older than this node's snapshot. Damage is an error.
Result<ledger::SharedLeaves> leaves_if_kept(const ledger::Chain& chain, Height height);

/// None if the member may not see the operation.
Result<std::optional<v1::ChainOperation>> visible_operation(const ApiCall& call, Height height,
                                                            std::uint64_t index,
                                                            const ledger::OperationLeaf& leaf);

Result<v1::SearchChain::Out> search_chain(HashIndex& index, const ApiCall& call,
                                          const v1::SearchChain::In& in);

}  // namespace baolian::node::explorer
