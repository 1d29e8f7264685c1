/// Rebuilds the index of a stored chain from its blocks (`baoliand --reindex`): entries of complete
/// logs, their subtrees, positions of transactions, rows of operations.
///
/// Contracts decide to which logs an operation is appended, and blocks do not contain that. So the
/// same executor executes all blocks again from the genesis, over a temporary state. Every
/// resulting header must equal the stored one. The rebuild thereby also checks that this program
/// executes the whole chain as its validators did.
///
/// Blocks that the store does not have are read from the archive. A node that began with a snapshot
/// thereby gets all older entries of complete logs, if archive/ has all older blocks.
///
/// Crash: the index is marked as incomplete before its first row is removed, and a node does not
/// open such a store. Run the rebuild again; it starts from the beginning.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "core/result.h"
#include "crypto/signing.h"
#include "ledger/files/archive.h"
#include "ledger/genesis.h"
#include "ledger/storage/store.h"

namespace baolian::node {

/// Reports the last finished height and the newest one.
using ReindexProgress = std::function<void(Height done, Height newest)>;

/// `scratch` must be empty. It stores the temporary state, which becomes about as large as the
/// chain's own. The verifier checks cosignatures again. `archive` may be null. Returns: the newest
/// height; Errc::pruned (without any change) and Errc::wrong_chain as WholeChain::open;
/// Errc::store_corrupt or Errc::bad_block with the height of a block that cannot be read or gives
/// another header.
Result<Height> reindex(ledger::KeyValueStore& store, std::unique_ptr<ledger::KeyValueStore> scratch,
                       const ledger::Genesis& genesis, const crypto::Verifier& verifier,
                       const ReindexProgress& progress, const ledger::Archive* archive = nullptr);

/// The same for a node's data directory, with the temporary state in its reindex.tmp/. Returns
/// also: Errc::io_failed, for example while the node runs.
Result<Height> reindex_directory(const std::string& data_directory, const ledger::Genesis& genesis,
                                 const ReindexProgress& progress,
                                 std::uint64_t archive_span = ledger::kArchiveSpan);

}  // namespace baolian::node
