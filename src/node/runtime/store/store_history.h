/// When the local store was made, and for which periods it may lack rows. The facts are in the
/// keys, so commands read them without the storage key.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "node/runtime/store/tables.h"

namespace baolian::node {

/// From the first time until the second. A period from zero: the store has nothing older.
using StoreGap = std::pair<TimeMs, TimeMs>;
inline constexpr Table<StoreGap, Mark> kStoreGaps{223, "store_gaps", TableClass::permanent};
/// At most one row; a store that an earlier program made has none. A restore that
/// brings the rows of an earlier store back replaces it.
inline constexpr Table<TimeMs, Mark> kStoreMade{224, "store_made", TableClass::transient};

/// Zero if it is not known. Returns: as RowStore::scan().
Result<TimeMs> store_made_at(const ledger::RowStore& store);
/// Returns: as RowStore::scan().
Result<std::vector<StoreGap>> store_gaps(const ledger::RowStore& store);

/// A data directory that no node has used is *unconfirmed*: the node may be new, or its disk may be
/// missing. Only the chain tells which. Until then the node signs nothing and takes no write.
bool is_directory_unconfirmed(const std::string& data_directory);
/// For the node's start, before it writes anything else. Leaves a used directory as it is.
Result<void> mark_unused_directory(const std::string& data_directory);
Result<void> confirm_directory(const std::string& data_directory);
/// Lets the node go on in an unconfirmed directory that lacks what happened after `copied`.
Result<void> accept_lost_directory(const std::string& data_directory, TimeMs copied);

/// For a restore: the store is the copy of this time.
Result<void> note_restored_store(const std::string& data_directory, TimeMs copied);
/// For a restore that adds the open work of this time to a store, which may have ended it since.
Result<void> note_restored_rows(const std::string& data_directory, TimeMs copied);
/// For the node's start: turns these notes into rows (restores.h), and the first also into a gap.
Result<void> take_note_of_restore(const std::string& data_directory, const LocalStore& store,
                                  TimeMs now);

}  // namespace baolian::node
