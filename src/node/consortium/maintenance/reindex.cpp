#include "node/consortium/maintenance/reindex.h"

#include <filesystem>

#include "contracts/execute.h"
#include "ledger/chain/index_format.h"
#include "ledger/chain/replay_store.h"
#include "ledger/chain/whole_chain.h"
#include "ledger/storage/write_behind.h"
#include "replica/executor.h"

namespace baolian::node {
namespace {

ExecuteRequest request_of(ledger::StoredBlock block) {
  ExecuteRequest out;
  out.height = block.header.height;
  out.digest = block.header.batch_digest;
  if (!block.batch.empty()) out.batch = std::make_shared<const Bytes>(std::move(block.batch));
  for (Bytes& body : block.transactions) {
    out.bodies.push_back(std::make_shared<const Bytes>(std::move(body)));
  }
  return out;
}

/// Executes every block above height 0 on a new chain over `replay`.
Result<void> execute_all(const ledger::WholeChain& stored,
                         std::unique_ptr<ledger::KeyValueStore> replay,
                         const ledger::Genesis& genesis, const crypto::Verifier& verifier,
                         const ReindexProgress& progress) {
  constexpr std::size_t kGatheredBytes = std::size_t{16} << 20;
  auto store = std::make_unique<ledger::WriteBehindStore>(std::move(replay), kGatheredBytes);
  ledger::WriteBehindStore& gathered = *store;
  TRY(const auto chain,
      ledger::Chain::open(std::move(store), genesis, contracts::genesis_writes(genesis)));
  Executor executor(*chain, verifier, [&stored](Height height, const crypto::EpochRecord&) {
    return stored.epoch_fixed_at(height);
  });
  for (Height height{1}; height <= stored.newest(); height = height.next()) {
    TRY(ledger::StoredBlock block, stored.block(height));
    const Bytes header = encode(block.header);
    TRY(const AppliedBlock applied, executor.execute(request_of(std::move(block))));
    if (applied.header != header) {
      return fail(Errc::bad_block, "this program makes another block of height " +
                                       std::to_string(height.value) +
                                       " than the one that is stored; use the program version "
                                       "that the network agreed on");
    }
    if (const auto certificate = stored.certificate(height)) executor.put_certificate(*certificate);
    if (progress) progress(height, stored.newest());
  }
  gathered.flush();
  return ok();
}

/// The next start builds it again.
void erase_state_tree(ledger::KeyValueStore& store) {
  store.erase_range(ledger::Family::meta, Bytes{ledger::kTreePageTag},
                    Bytes{ledger::kTreeJournalTag + 1}, {});
  store.flush();
}

}  // namespace

Result<Height> reindex(ledger::KeyValueStore& store, std::unique_ptr<ledger::KeyValueStore> scratch,
                       const ledger::Genesis& genesis, const crypto::Verifier& verifier,
                       const ReindexProgress& progress, const ledger::Archive* archive) {
  TRY(const auto stored, ledger::WholeChain::open(store, archive, genesis));
  if (stored.base().value > 0) {
    // The index of such a store is whole above the snapshot, and the node works with it. It stays
    // until all blocks have been executed again.
    TRY(stored.check_links());
    const std::shared_ptr<ledger::KeyValueStore> replayed = std::move(scratch);
    TRY(execute_all(stored, ledger::make_replay_store(*replayed, replayed), genesis, verifier,
                    progress));
    erase_state_tree(store);
    ledger::add_history(store, *replayed, stored.base());
    return stored.newest();
  }
  // A damaged archive file must show before the index is gone.
  for (Height height{1}; archive != nullptr && archive->find(height); height = height.next()) {
    if (height > stored.newest()) break;
    TRY(stored.block(height));
  }
  store.apply({ledger::index_mark_row(false)});
  store.flush();
  store.clear(ledger::Family::index);
  erase_state_tree(store);
  TRY(execute_all(stored, ledger::make_replay_store(store, std::move(scratch)), genesis, verifier,
                  progress));
  store.flush();
  store.apply({ledger::index_mark_row(true)});
  store.flush();
  return stored.newest();
}

Result<Height> reindex_directory(const std::string& data_directory, const ledger::Genesis& genesis,
                                 const ReindexProgress& progress, std::uint64_t archive_span) {
  const std::string directory = data_directory + "/store";
  const std::string scratch_directory = data_directory + "/reindex.tmp";
  std::error_code error;
  if (!std::filesystem::is_directory(directory, error)) {
    return fail(Errc::not_found, "there is no chain store in " + data_directory);
  }
  // Open the store first: this fails while a node or another rebuild uses it, before its files are
  // removed.
  TRY(const auto store, ledger::open_rocksdb_store(directory));
  std::filesystem::remove_all(scratch_directory, error);
  if (error) return fail(Errc::io_failed, "cannot remove reindex.tmp: " + error.message());
  TRY(auto scratch, ledger::open_rocksdb_store(scratch_directory));
  const ledger::Archive archive(data_directory + "/archive", ledger::chain_id_of(genesis),
                                archive_span);
  auto done = reindex(*store, std::move(scratch), genesis, crypto::verifier(), progress, &archive);
  std::filesystem::remove_all(scratch_directory, error);
  return done;
}

}  // namespace baolian::node
