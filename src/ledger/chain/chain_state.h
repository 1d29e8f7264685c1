/// Internals of Chain: its members and the keys of its rows. Not for other folders. chain.cpp
/// begins with the table of keys.
#pragma once

#include <algorithm>
#include <deque>
#include <map>
#include <mutex>
#include <shared_mutex>
#include <thread>

#include "ledger/chain/chain.h"
#include "ledger/storage/row_batch.h"
#include "ledger/storage/state_cache.h"

namespace baolian::ledger {

/// The store has a row for each perfect subtree of at least 2^kSubtreeLevelMin leaves. Proofs hash
/// smaller subtrees from their leaves.
inline constexpr unsigned kSubtreeLevelMin = 8;

/// Memory for operations and receipts of the newest blocks, which the node's services read right
/// after execution.
inline constexpr std::size_t kRecentLeavesBytes = std::size_t{16} << 20;

/// Memory target for state tree, memtable and row cache together. The tree takes what it needs, up
/// to about 4 million keys. The memtable and the cache share the rest within the limits below.
inline constexpr std::size_t kTreeAndRowsBytes = std::size_t{1000} << 20;
inline constexpr std::size_t kTreeBytesMax = std::size_t{384} << 20;
/// Pages of the tree that go with a flush. That is all of them unless the load is high.
inline constexpr std::size_t kTreeFlushBytes = std::size_t{2} << 20;
/// The memtable limit is 1 / kRowCopies of the rest: during a flush memory holds two memtables and
/// the buffers of RocksDB.
inline constexpr std::size_t kRowCopies = 5;
inline constexpr std::size_t kGatherBytesMax = std::size_t{160} << 20;
inline constexpr std::size_t kHotBytesMax = std::size_t{480} << 20;

namespace chain_keys {
Bytes header(Height height);
Bytes block(Height height);
Bytes certificate(Height height);
Bytes log_entries(const LogId& log);  ///< prefix of all entries
/// Key of the run whose last entry has this index.
Bytes log_run(const LogId& log, std::uint64_t last);
Bytes log_subtree(const LogId& log, unsigned level, std::uint64_t first);
Bytes transaction(const TxId& id);
Bytes operations(Height height, std::uint32_t first_leaf);
Bytes leaf_hashes(Height height, std::uint32_t first_leaf);
Bytes epoch(Epoch number);
Bytes genesis();
Bytes newest_height();
Bytes newest_certified();
Bytes index_mark();
Bytes history_frontier();
Bytes pruned();
Bytes header_hashes();  ///< prefix
Bytes header_hash(Height height);
Bytes history_subtree(unsigned level, std::uint64_t first);
Bytes base();
Bytes log_base(const LogId& log);
Bytes installed_chunk(std::uint16_t number);
Bytes installing();
}  // namespace chain_keys

/// Where a transaction was executed.
struct TransactionRow {
  Height height;
  std::uint32_t first_leaf = 0;
  bool rejected_whole = false;

  FIELDS(TransactionRow){
      FIELD(height, "block that lists it"),
      FIELD(first_leaf, "index of its first operation leaf"),
      FIELD(rejected_whole,
            "1 = rejected as a whole; a later execution of the same id replaces the row"),
  };
};

/// A height as the value of a row.
struct HeightRow {
  Height height;

  FIELDS(HeightRow){FIELD(height, "a block height")};
};

/// The state of the newest height, read from the store.
class StoredState final : public StateReader {
 public:
  explicit StoredState(const KeyValueStore& store) : store_(store) {}
  std::optional<Bytes> read(BytesView key) const override {
    return store_.read(Family::state, key);
  }
  std::vector<KeyValue> scan(const KeyRange& range, std::size_t limit) const override {
    return store_.scan(Family::state, range, limit);
  }

 private:
  const KeyValueStore& store_;
};

/// Prints the name of the damaged row and ends the process, because a running node cannot repair
/// its store.
[[noreturn]] void stop_on_corrupt_row(const char* row);

/// Reads and decodes a row; nullopt if it is absent. A row that does not decode ends the process.
template <typename T>
std::optional<T> read_row(const KeyValueStore& store, Family family, BytesView key) {
  const auto bytes = store.read(family, key);
  if (!bytes) return std::nullopt;
  auto value = decode<T>(*bytes);
  if (!value) stop_on_corrupt_row(T::kTypeName.data());
  return std::move(*value);
}

/// The root of a perfect subtree: from its row at kSubtreeLevelMin or above, else from its leaf
/// hashes. Of the first `base.count` leaves only the peaks are known. Returns: Errc::store_corrupt
/// if rows are missing; Errc::pruned for a subtree within `base` that is not one of its peaks.
Result<Hash> stored_subtree(
    const Frontier& base, std::uint64_t first, std::uint64_t size,
    const std::function<std::optional<Bytes>(unsigned level, std::uint64_t first)>& row,
    const std::function<std::vector<Hash>(std::uint64_t first, std::uint64_t count)>& leaf_hashes);

struct Chain::State {
  State(std::unique_ptr<KeyValueStore> opened, const Genesis& agreed)
      : store(std::move(opened)),
        genesis(agreed),
        chain_id(chain_id_of(agreed)),
        reader(*store),
        hot(*store, kHotBytesMax) {}

  const std::unique_ptr<KeyValueStore> store;
  const Genesis genesis;
  const ChainId chain_id;
  const StoredState reader;

  /// Guards the members below. append() holds it exclusively from the update of the tree until the
  /// store has the block, so a shared lock gives tree, store and height of one block.
  mutable std::shared_mutex mutex;
  StateTree tree{*store, kTreeBytesMax, std::max(1U, std::thread::hardware_concurrency())};
  StateCache hot;          ///< only for the thread that appends; not guarded
  StageTimes stage_times;  ///< only for the thread that appends; not guarded
  Header newest;
  Hash newest_hash;
  Frontier history;  ///< over header hashes 0..newest
  Height certified;  ///< newest height with a certificate
  Height durable;
  Height pruned;  ///< blocks 1 .. pruned are not in the store
  std::shared_ptr<const Archive> archive;
  std::deque<std::pair<Height, SharedLeaves>> recent_leaves;  ///< of the newest blocks, ascending
  std::size_t recent_bytes = 0;      ///< size of operations and receipts in recent_leaves
  std::optional<SnapshotHead> base;  ///< snapshot with which the chain began, if any
  /// Ascending; the last epoch may not have begun. A deque, so that references stay valid.
  std::deque<crypto::EpochRecord> epochs;

  /// Of the blocks whose operations were proved last. Each access in a block needs such a proof.
  std::map<Height, std::vector<std::vector<Hash>>> operation_trees;
  std::mutex proving;  ///< guards operation_trees

  const crypto::EpochRecord& epoch_at(Height height) const;
  /// Keeps the leaves of the newest block and drops the oldest ones above kRecentLeavesBytes.
  /// Requires: mutex is held.
  void keep_recent(Height height, std::vector<OperationLeaf> leaves);
  /// The next epoch, if it is fixed and has not begun at this height.
  const crypto::EpochRecord* pending_at(Height height) const;
  /// The frontier over the history leaves below base(), which the store does not have.
  Frontier history_base() const { return base ? base->history : Frontier{}; }
  /// The frontier over the log's entries up to base(), which the store does not have.
  Frontier log_base(const LogId& log) const;
  /// The part of kTreeAndRowsBytes that the tree does not use.
  std::size_t bytes_beside_tree() const;
  std::size_t gather_bytes() const;
  std::size_t hot_bytes() const;
  Header header_of(const ExecutedBlock& block, const Hash& operations_root) const;
  void fix_epoch(Height height, const crypto::EpochRecord& next, RowBatch& rows);
  /// Steps of Chain::open(), in this order (chain_open.cpp).
  void write_block_zero(const StateOverlay::Writes& genesis_writes);
  Result<void> load(const StateOverlay::Writes& genesis_writes);
  Result<void> load_base();
  Result<void> load_certificates();
  Result<void> load_pruned();
  Result<void> load_epochs();
  Result<void> load_tree();
  void build_tree();
};

/// The changes of the state tree that these rows cause.
std::vector<StateTree::Change> tree_changes(const std::vector<RowView>& rows);

/// Adds the rows that every header needs: header, hash, completed subtrees and frontier of the
/// history, and the height mark. Appends the header to `history`.
void add_header_rows(const Header& header, const Hash& hash, Frontier& history, RowBatch& rows);

}  // namespace baolian::ledger
