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

inline Bytes tagged(char tag, std::uint64_t number) {
  Bytes key = {static_cast<std::uint8_t>(tag)};
  append_big_endian(key, number, 8);
  return key;
}

inline Bytes of_leaves(char tag, Height height, std::uint32_t first_leaf) {
  Bytes key = tagged(tag, height.value);
  append_big_endian(key, first_leaf, 4);
  return key;
}

inline Bytes of_log(char tag, const LogId& log) {
  Bytes key = {static_cast<std::uint8_t>(tag), static_cast<std::uint8_t>(log.kind)};
  append(key, log.id.view());
  return key;
}

inline Bytes header(Height height) { return tagged('h', height.value); }
inline Bytes block(Height height) { return tagged('b', height.value); }
inline Bytes certificate(Height height) { return tagged('c', height.value); }
/// Prefix of all entries.
inline Bytes log_entries(const LogId& log) { return of_log('e', log); }
/// Key of the run whose last entry has this index.
inline Bytes log_run(const LogId& log, std::uint64_t last) {
  Bytes key = of_log('e', log);
  append_big_endian(key, last, 8);
  return key;
}
inline Bytes log_subtree(const LogId& log, unsigned level, std::uint64_t first) {
  Bytes key = of_log('s', log);
  append_big_endian(key, level, 1);
  append_big_endian(key, first, 8);
  return key;
}
inline Bytes transaction(const TxId& id) {
  Bytes key = {static_cast<std::uint8_t>('t')};
  append(key, id.view());
  return key;
}
inline Bytes operations(Height height, std::uint32_t first_leaf) {
  return of_leaves('o', height, first_leaf);
}
inline Bytes leaf_hashes(Height height, std::uint32_t first_leaf) {
  return of_leaves('l', height, first_leaf);
}
inline Bytes epoch(Epoch number) { return tagged('E', number.value); }
inline Bytes genesis() { return to_bytes("genesis"); }
inline Bytes newest_height() { return to_bytes("height"); }
inline Bytes newest_certified() { return to_bytes("certified"); }
inline Bytes index_mark() { return to_bytes("index"); }
inline Bytes history_frontier() { return to_bytes("history"); }
inline Bytes pruned() { return to_bytes("pruned"); }
inline Bytes header_hashes() { return {static_cast<std::uint8_t>('H')}; }  ///< prefix
inline Bytes header_hash(Height height) { return tagged('H', height.value); }
inline Bytes history_subtree(unsigned level, std::uint64_t first) {
  Bytes key = {static_cast<std::uint8_t>('S')};
  append_big_endian(key, level, 1);
  append_big_endian(key, first, 8);
  return key;
}
inline Bytes base() { return to_bytes("base"); }
inline Bytes log_base(const LogId& log) { return of_log('P', log); }
inline Bytes installed_chunk(std::uint16_t number) { return tagged('J', number); }
inline Bytes installing() { return to_bytes("joining"); }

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

/// Makes an Errc::store_corrupt for a store that must be built again.
Error damaged_store(const std::string& what);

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
