/// The chain of one node: headers, state tree, history and logs in a KeyValueStore. All of them
/// advance together, one height at a time.
///
/// Threads:     one writer, the executor, calls append() and put_certificate(). Any thread may call
///              the const queries; they see the newest complete height.
/// Persistence: append() applies one atomic batch with block, receipts, state, log entries, index
///              rows and the height mark. flush() makes it durable. Heights up to durable_height()
///              survive a power cut.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "core/result.h"
#include "crypto/certificate.h"
#include "ledger/chain/operation_index.h"
#include "ledger/chain/stage_times.h"
#include "ledger/files/snapshot.h"
#include "ledger/genesis.h"
#include "ledger/header.h"
#include "ledger/log.h"
#include "ledger/members.h"
#include "ledger/merkle.h"
#include "ledger/storage/row_batch.h"
#include "ledger/storage/state_tree.h"
#include "ledger/storage/state_view.h"
#include "ledger/storage/store.h"
#include "ledger/transaction.h"

namespace baolian::ledger {

/// The result of executing one block. append() computes the roots and the header from it.
struct ExecutedBlock {
  Height height;
  Hash batch_digest;
  TimeMs timestamp;                 ///< effective block time, not below the parent's
  Bytes batch;                      ///< canonical batch of consensus
  std::vector<Bytes> transactions;  ///< bodies in batch order
  std::vector<TxId> ids;            ///< ids of `transactions`, in the same order
  std::vector<OperationLeaf> leaves;
  struct Append {
    std::uint32_t leaf_index = 0;
    LogAppend append;
  };
  std::vector<Append> appends;  ///< in order of execution
  StateOverlay::Writes writes;  ///< writes of contracts; append() adds the frontiers of logs
  /// The next epoch, if this block fixes one (RULES.md E1). Requires: no other change is pending,
  /// and the epoch begins L + 1 heights above this block, with L of the present epoch. After an
  /// emergency plan it begins directly above, and replaces a pending one.
  std::optional<crypto::EpochRecord> next_epoch{};
};

/// One entry of a complete log with its position.
struct PositionedEntry {
  std::uint64_t index = 0;
  LogEntry entry;

  FIELDS(PositionedEntry){FIELD(index, "position in its log, from 0"), FIELD(entry, "the entry")};
};

/// Entries that one proof may cover. A longer window needs several proofs.
inline constexpr std::uint32_t kWindowEntriesMax = 100'000;

/// A window of a complete log with its proof (formats.md, section 10).
struct LogWindowProof {
  Frontier frontier;              ///< count and peaks in the state at the proof's height
  std::uint64_t first_index = 0;  ///< index of the first of `entries`
  std::vector<LogEntry> entries;  ///< left neighbour if any, the window, right neighbour if any
  std::vector<Hash> range;        ///< range_proof of the entries
  StateProof state;               ///< the frontier (or its absence, count 0) under state_root

  FIELDS(LogWindowProof){
      FIELD(frontier, "count and peaks in the state"),
      FIELD(first_index, "index of the first entry here"),
      FIELD(entries, at_most(kWindowEntriesMax + 2), "left neighbour, window, right neighbour"),
      FIELD(range, at_most(128), "range proof of the entries"),
      FIELD(state, "proof of the frontier, or of its absence"),
  };
};

class Archive;

using SharedLeaves = std::shared_ptr<const std::vector<OperationLeaf>>;

/// Block 0. Its timestamp is `created`, parent_hash and batch_digest are zeros, operations_root and
/// history_root are those of an empty tree, and state_root is that of `genesis_writes`. It has no
/// certificate, because every verifier computes it from the genesis.
Header genesis_header(const Genesis& genesis, const StateOverlay::Writes& genesis_writes);

class Chain {
 public:
  /// Opens a chain store. An empty store first gets block 0 with `genesis_writes` as its state,
  /// which the contracts derive from the genesis; no log has entries of them. Rebuilds the state
  /// tree and compares its root with the newest header. Returns: Errc::store_corrupt;
  /// Errc::wrong_chain if the store has another genesis, or another block 0 than genesis_header()
  /// returns.
  static Result<std::unique_ptr<Chain>> open(std::unique_ptr<KeyValueStore> store,
                                             const Genesis& genesis,
                                             const StateOverlay::Writes& genesis_writes);
  ~Chain();

  const Genesis& genesis() const;
  const ChainId& chain_id() const;
  /// The epoch record in force at a height, as far as executed blocks have fixed it. The reference
  /// is valid as long as the chain exists.
  const crypto::EpochRecord& epoch_at(Height height) const;
  /// The record of an epoch; none if no executed block has fixed it.
  std::optional<crypto::EpochRecord> epoch(Epoch number) const;
  /// The epoch that the block of this height fixed; none if it fixed none or is not executed.
  std::optional<crypto::EpochRecord> epoch_fixed_at(Height height) const;

  /// The changes of validators from the genesis to an epoch. Returns: Errc::not_certified if this
  /// node lacks the certificate of an epoch's last block.
  Result<std::vector<EpochTransition>> trail(Epoch to) const;

  /// Height of the snapshot with which this chain began (RULES.md J2), or 0. The store has no
  /// blocks and log entries up to that height. Of lower headers it has header 0 and those with
  /// which epochs ended.
  Height base() const;
  Height height() const;          ///< newest executed height
  Height durable_height() const;  ///< newest certified height that is flushed
  std::optional<Header> header(Height height) const;
  std::optional<crypto::ExecCertificate> certificate(Height height) const;
  /// Newest height whose own certificate is stored here.
  Height certified_height() const;
  /// The lowest height above 0 whose block is in the store. Headers, history, logs and places of
  /// transactions of lower heights may still be there. Block 0 is never pruned.
  Height first_block() const;
  /// A block with bodies and receipts, from the store or, below first_block(), from the archive. A
  /// block from the archive is checked against this chain's header. Returns: Errc::not_found above
  /// height(); Errc::pruned with the name of the archive file if this node does not have it;
  /// Errc::store_corrupt and the errors of ArchiveFile if the file is damaged.
  Result<StoredBlock> read_block(Height height) const;
  /// The operation leaves of a block for threads that follow the chain; those of the newest blocks
  /// are in memory. Null if read_leaves() fails.
  SharedLeaves shared_leaves(Height height) const;
  /// The operation leaves of a block, rebuilt from bodies and receipts. Returns: as read_block().
  Result<std::vector<OperationLeaf>> read_leaves(Height height) const;
  /// read_block() and read_leaves() with an empty result for every error.
  std::optional<StoredBlock> block(Height height) const;
  std::vector<OperationLeaf> leaves(Height height) const;
  /// Where a transaction was executed: the height and the index of its first leaf.
  struct Location {
    Height height;
    std::uint32_t first_leaf = 0;
  };
  std::optional<Location> find_transaction(const TxId& id) const;

  /// The state of the newest height, read from the store. Any thread.
  const StateReader& state() const;
  /// The same through the row cache. Only for the thread that appends blocks.
  const StateReader& executing_state() const;
  /// CPU times of the thread that appends blocks. That thread itself reports `decode` and
  /// `execute`.
  StageTimes& stage_times();
  const StageTimes& stage_times() const;
  std::optional<Bytes> read_state(BytesView key) const { return state().read(key); }

  /// Computes logs, operations_root, state_root and history_root, stores the block and returns its
  /// header. `written`, if given, receives all state rows of the block: the writes of contracts and
  /// the frontiers of logs. Requires: block.height == height() + 1; block.timestamp is not below
  /// the parent's.
  Header append(ExecutedBlock block, RowBatch* written = nullptr);
  /// Stores a verified certificate. Heights may come in any order; the first certificate of a
  /// height is kept. Requires: 0 < its height <= height(), and it names the stored header of that
  /// height.
  void put_certificate(const crypto::ExecCertificate& certificate);
  /// Erases old certificates that one of the next few covers. The writer calls it after
  /// put_certificate() for that height. The last certificate of an epoch and that of base() stay.
  void erase_covered_certificates(Height certified);
  void flush();
  /// flush() in two parts, so that the appending thread need not wait for the disk. That thread
  /// calls begin_flush(); any one thread then calls finish_flush() with the result while blocks are
  /// appended. Returns: the future durable_height().
  Height begin_flush();
  void finish_flush(Height certified);
  /// Memory of the writes that wait for the next flush.
  std::size_t waiting_bytes() const;
  /// The best size of a flush. Larger flushes write frequently changed rows fewer times, so this
  /// uses the memory that the state tree leaves. Only for the thread that appends blocks.
  std::size_t gather_bytes() const;
  /// True if enough writes wait that they should be flushed soon.
  bool wants_flush() const;

  /// Sets the archive in which read_block() finds pruned blocks. Call it before other threads use
  /// the chain.
  void use_archive(std::shared_ptr<const Archive> archive);
  /// Durably erases the blocks first_block() .. last; all other rows of these heights stay. Any one
  /// thread, also while blocks are appended. Requires: last <= durable_height() and last <
  /// height(); a verified archive file holds the blocks.
  void prune(Height last);
  /// Returns the disk space of pruned blocks to the file system. It can take long, and blocks need
  /// not wait for it. Returns early once `cancelled` is true. Call it from the thread that calls
  /// prune().
  void reclaim(std::atomic<bool>& cancelled);

  /// Entries of a log with from <= time < to and an index of at least `from_index`, at most
  /// `limit`. An entry never changes its index, so a page that begins after the last entry of the
  /// previous one continues it. Leaf hashes are left zero; prove_log_window() returns them.
  std::vector<PositionedEntry> log_entries(const LogId& log, TimeMs from, TimeMs to,
                                           std::uint64_t from_index, std::size_t limit) const;
  /// The index row of each entry's operation; none if this node does not have it.
  std::vector<std::optional<OperationRow>> operations_of(
      const std::vector<PositionedEntry>& entries) const;
  Frontier log_frontier(const LogId& log) const;
  /// Index of the log's first entry in this store. Entries up to base() are not there.
  std::uint64_t first_log_index(const LogId& log) const;
  /// Proves a window of a log at the newest height, which `at` receives. The proof can be verified
  /// once that height is certified. Returns: Errc::limit_exceeded for more than kWindowEntriesMax
  /// entries; Errc::bad_argument if from > to; Errc::pruned if the window or the entry before it is
  /// older than base().
  Result<LogWindowProof> prove_log_window(const LogId& log, TimeMs from, TimeMs to,
                                          Height& at) const;
  struct StateAnswer {
    Height at;
    std::optional<Bytes> value;
    StateProof proof;
  };
  /// The value of a key with its proof under the state_root of the newest height.
  StateAnswer prove_state(BytesView key) const;
  /// Inclusion path of a leaf in its block's operations_root. Returns: Errc::not_found.
  Result<std::vector<Hash>> prove_operation(Height height, std::uint32_t leaf_index) const;
  /// Inclusion of the header of `old_height` in the history_root of `height`. Verify it by
  /// root_from_inclusion() of merkle_leaf_hash(header hash) with index old_height and size height.
  /// Returns: Errc::bad_argument unless old_height < height; Errc::not_found above height();
  /// Errc::pruned below base().
  Result<std::vector<Hash>> prove_history(Height old_height, Height height) const;
  /// The state of the newest height, from which a snapshot is written while the chain continues
  /// (snapshot_files.h). Takes a few milliseconds. Requires: the calling thread is the one that
  /// appends blocks; height() > 0.
  StateSnapshot cut() const;
  /// The head of a snapshot that cut() began. Returns: Errc::not_certified until a certificate
  /// covers its height.
  Result<SnapshotHead> snapshot_head(const StateSnapshot& cut) const;

 private:
  struct State;
  explicit Chain(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace baolian::ledger
