/// For executing the blocks of a stored chain again (whole_chain.h): a store that keeps only the
/// index rows of the second execution.
#pragma once

#include <memory>

#include "ledger/storage/store.h"

namespace baolian::ledger {

/// A store for a new Chain. Index rows go to `index`, which must outlive it, other rows to
/// `scratch`. Blocks above 0 are discarded, because the Chain never reads them back. One writer.
std::unique_ptr<KeyValueStore> make_replay_store(KeyValueStore& index,
                                                 std::shared_ptr<KeyValueStore> scratch);

}  // namespace baolian::ledger
