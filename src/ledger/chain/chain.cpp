/// The writing side of a chain: each block is one atomic batch.
///
/// Rows (integers in keys big-endian; "canonical" is the codec's form):
///
/// | family | key | value |
/// |---|---|---|
/// | blocks | 'h' height(8) | canonical Header |
/// | blocks | 'b' height(8) | canonical StoredBlock |
/// | blocks | 'c' height(8) | canonical ExecCertificate |
/// | state | natural key | canonical value of the contract's type |
/// | state | "log/" kind(1) '/' id(32) | canonical Frontier, written here at the end of a block |
/// | index | 'e' kind(1) id(32) last(8) | canonical LogRun: its last entry has that position |
/// | index | 's' kind(1) id(32) level(1) first(8) | root over 2^level entries, level >= 8 |
/// | index | 't' tx_id(32) | canonical TransactionRow |
/// | index | 'l' height(8) first leaf(4) | canonical LeafPage |
/// | index | 'o' height(8) first leaf(4) | canonical OperationPage |
/// | meta | "genesis" | canonical Genesis |
/// | meta | "height" | canonical HeightRow: the newest executed height |
/// | meta | "certified" | canonical HeightRow: newest height with a certificate |
/// | meta | "history" | canonical Frontier over the hashes of headers 0..height |
/// | meta | "index" | canonical IndexMark: format of the index rows, and whether all are there |
/// | meta | "pruned" | canonical HeightRow: blocks 1 .. height are pruned; absent if none are |
/// | meta | 'E' epoch(8) | canonical EpochRecord of an epoch after the first |
/// | meta | 'H' height(8) | header hash, 32 bytes |
/// | meta | 'S' level(1) first(8) | root over 2^level header hashes, level >= 8 |
/// | meta | 'T' path depth(1) | page of the state tree |
/// | meta | 'U' number(8) | a block's changes of the state tree, until the pages have them |
/// | meta | "base" | canonical SnapshotHead with which the chain began, if not with block 0 |
/// | meta | 'P' kind(1) id(32) | canonical Frontier of a log's entries up to "base" |
///
/// The row 'P' of a log is written with its first entry above "base". The newest certificate
/// certifies all heights below it through parent_hash. A leaf of the history tree is the 32 bytes
/// of a header hash, so its leaf hash is H(0x00 || hash).
#include "ledger/chain/chain.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <mutex>

#include "crypto/hash_batch.h"
#include "ledger/chain/chain_state.h"
#include "ledger/chain/index_rows.h"
#include "ledger/chain/log_appender.h"

namespace baolian::ledger {

void stop_on_corrupt_row(const char* row) {
  std::fprintf(stderr,
               "chain store: a stored %s is missing or does not decode; the node stops. Restore it "
               "from a peer or an archive.\n",
               row);
  std::abort();
}

Error damaged_store(const std::string& what) {
  return fail(Errc::store_corrupt, what + "; move store/ away and start the node");
}

std::vector<StateTree::Change> tree_changes(const std::vector<RowView>& rows) {
  std::vector<StateTree::Change> changes;
  changes.reserve(rows.size());  // the jobs point into it
  std::vector<crypto::HashJob> jobs;
  jobs.reserve(2 * rows.size());
  for (const RowView& row : rows) {
    ASSERT(row.family == Family::state);
    StateTree::Change& change = changes.emplace_back();
    jobs.push_back({row.key, &change.key_hash});
    if (row.value) jobs.push_back({*row.value, &change.value_hash.emplace()});
  }
  crypto::digest_many(jobs);
  return changes;
}

void add_header_rows(const Header& header, const Hash& hash, Frontier& history, RowBatch& rows) {
  ASSERT(history.count == header.height.value);
  rows.put_as(Family::blocks, chain_keys::header(header.height), header);
  rows.put(Family::meta, chain_keys::header_hash(header.height), hash.view());
  history.append(merkle_leaf_hash(hash.view()),
                 [&](unsigned level, std::uint64_t first, const Hash& root) {
                   if (level < kSubtreeLevelMin) return;
                   rows.put(Family::meta, chain_keys::history_subtree(level, first), root.view());
                 });
  rows.put_as(Family::meta, chain_keys::history_frontier(), history);
  rows.put_as(Family::meta, chain_keys::newest_height(), HeightRow{.height = header.height});
}

namespace {

/// Adds the row of each transaction. Asserts that `leaves` has one group of leaves for each
/// transaction, in order, because leaves_of_block() relies on that. The caller ensures that the
/// leaves belong to these bodies.
void add_transaction_rows(const ExecutedBlock& block, const KeyValueStore& store, RowBatch& rows) {
  ASSERT(block.ids.size() == block.transactions.size());
  std::size_t leaf = 0;
  for (const TxId& id : block.ids) {
    ASSERT(leaf < block.leaves.size());
    const TxHash& hash = block.leaves[leaf].tx_hash;
    const TransactionRow row{.height = block.height,
                             .first_leaf = static_cast<std::uint32_t>(leaf),
                             .rejected_whole = block.leaves[leaf].op_index == kWholeTransaction};
    ASSERT(row.rejected_whole || block.leaves[leaf].op_index == 0);
    for (++leaf; leaf < block.leaves.size(); ++leaf) {
      const std::uint16_t op_index = block.leaves[leaf].op_index;
      if (op_index == 0 || op_index == kWholeTransaction) break;
      ASSERT(op_index == leaf - row.first_leaf && block.leaves[leaf].tx_hash == hash);
    }
    const Bytes key = chain_keys::transaction(id);
    // The first execution keeps the row. One that was rejected as a whole had no effect, so a later
    // execution of the same id replaces it.
    const auto earlier = read_row<TransactionRow>(store, Family::index, key);
    if (!earlier || (earlier->rejected_whole && !row.rejected_whole)) {
      rows.put_as(Family::index, key, row);
    }
  }
  ASSERT(leaf == block.leaves.size());
}

/// Adds the index rows of the operations. This program encoded the leaves, so they decode.
void add_operation_rows(const ExecutedBlock& block, RowBatch& rows) {
  OperationPage page;
  for (std::uint32_t leaf = 0; leaf < block.leaves.size(); ++leaf) {
    auto row = operation_row(block.leaves[leaf]);
    ASSERT(row.has_value());
    page.rows.push_back(*std::move(row));
    if (page.rows.size() < kPageOperationsMax && leaf + 1 < block.leaves.size()) continue;
    rows.put_as(Family::index, chain_keys::operations(block.height, page_of_leaf(leaf)), page);
    page.rows.clear();
  }
}

void add_leaf_rows(Height height, const std::vector<Hash>& leaf_hashes, RowBatch& rows) {
  LeafPage page;
  for (std::size_t first = 0; first < leaf_hashes.size(); first += kPageOperationsMax) {
    const std::size_t end = std::min(leaf_hashes.size(), first + kPageOperationsMax);
    page.hashes.assign(leaf_hashes.begin() + static_cast<std::ptrdiff_t>(first),
                       leaf_hashes.begin() + static_cast<std::ptrdiff_t>(end));
    rows.put_as(Family::index, chain_keys::leaf_hashes(height, static_cast<std::uint32_t>(first)),
                page);
  }
}

/// The state rows of a block, ascending. The frontiers of logs, which only append() writes, are
/// sorted in between the keys that contracts write.
RowBatch state_rows(const ExecutedBlock& block, const std::vector<Hash>& leaf_hashes,
                    const StateCache& state, const KeyValueStore* joined_store, RowBatch& rows) {
  const auto logs = block.writes.lower_bound(as_bytes(kLogStatePrefix));
  ASSERT(logs == block.writes.end() || !as_text(logs->first).starts_with(kLogStatePrefix));
  RowBatch out;
  out.put(block.writes.begin(), logs);
  append_to_logs(block, leaf_hashes, state, joined_store, out, rows);
  out.put(logs, block.writes.end());
  return out;
}

}  // namespace

Chain::Chain(std::unique_ptr<State> state) : state_(std::move(state)) {}
Chain::~Chain() = default;

const crypto::EpochRecord& Chain::State::epoch_at(Height height) const {
  auto found = epochs.rbegin();
  while (found->first_height > height && std::next(found) != epochs.rend()) ++found;
  return *found;
}

const crypto::EpochRecord* Chain::State::pending_at(Height height) const {
  return epochs.back().first_height > height && epochs.size() > 1 ? &epochs.back() : nullptr;
}

void Chain::State::fix_epoch(Height height, const crypto::EpochRecord& next, RowBatch& rows) {
  const crypto::EpochRecord& present = epoch_at(height);
  const bool replaces = pending_at(height) != nullptr;
  ASSERT(next.epoch == present.epoch.next());
  ASSERT((!replaces && next.first_height == height + present.log_window + 1) ||
         next.first_height == height.next());  // an emergency plan
  rows.put_as(Family::meta, chain_keys::epoch(next.epoch), next);
  const std::unique_lock lock(mutex);
  if (replaces) epochs.pop_back();
  epochs.push_back(next);
}

Header Chain::State::header_of(const ExecutedBlock& block, const Hash& operations_root) const {
  Header header;
  header.chain_id = chain_id;
  const crypto::EpochRecord& epoch = epoch_at(block.height);
  header.epoch = epoch.epoch;
  header.height = block.height;
  header.parent_hash = newest_hash;
  header.batch_digest = block.batch_digest;
  header.timestamp = block.timestamp;
  header.operations_root = operations_root;
  header.history_root = history.root();
  header.validators_hash =
      newest.epoch == epoch.epoch ? newest.validators_hash : crypto::validators_hash(epoch);
  if (const crypto::EpochRecord* next = pending_at(block.height)) {
    header.next_validators_hash = crypto::validators_hash(*next);
    header.epoch_last_height = {next->first_height.value - 1};
  }
  header.consensus_kind = epoch.consensus_kind;
  return header;
}

void Chain::State::keep_recent(Height height, std::vector<OperationLeaf> leaves) {
  const auto bytes_of = [](const std::vector<OperationLeaf>& of_block) {
    std::size_t out = 0;
    for (const OperationLeaf& leaf : of_block) out += leaf.operation.size() + leaf.receipt.size();
    return out;
  };
  recent_bytes += bytes_of(leaves);
  recent_leaves.emplace_back(height,
                             std::make_shared<const std::vector<OperationLeaf>>(std::move(leaves)));
  while (recent_bytes > kRecentLeavesBytes && recent_leaves.size() > 1) {
    recent_bytes -= bytes_of(*recent_leaves.front().second);
    recent_leaves.pop_front();
  }
}

std::size_t Chain::State::bytes_beside_tree() const {
  // A large state also fills the store's filters and caches, which take about half as much again.
  return kTreeAndRowsBytes - std::min(kTreeBytesMax, tree.memory_bytes()) * 3 / 2;
}

std::size_t Chain::State::gather_bytes() const {
  return std::min(bytes_beside_tree() / kRowCopies, kGatherBytesMax);
}

std::size_t Chain::State::hot_bytes() const {
  return std::min(bytes_beside_tree() / 2, kHotBytesMax);
}

Header Chain::append(ExecutedBlock block, RowBatch* written) {
  State& s = *state_;
  // Only this thread changes the guarded members, so it may read them without the mutex.
  ASSERT(block.height == s.newest.height.next());
  ASSERT(block.timestamp >= s.newest.timestamp);

  s.stage_times.begin();
  RowBatch rows;
  if (block.next_epoch) s.fix_epoch(block.height, *block.next_epoch, rows);

  const std::vector<Hash> leaf_hashes = leaf_hashes_of(block.leaves);
  const Hash operations_root = merkle_root(leaf_hashes);
  s.stage_times.end(Stage::leaves);
  add_transaction_rows(block, *s.store, rows);
  add_operation_rows(block, rows);
  add_leaf_rows(block.height, leaf_hashes, rows);
  s.stage_times.end(Stage::index);
  RowBatch state = state_rows(block, leaf_hashes, s.hot, s.base ? s.store.get() : nullptr, rows);
  s.stage_times.end(Stage::logs);
  std::vector<StateTree::Change> changes = tree_changes(state.rows());

  StoredBlock stored{.version = {},
                     .header = s.header_of(block, operations_root),
                     .batch = std::move(block.batch),
                     .transactions = std::move(block.transactions),
                     .receipts = {}};
  stored.receipts.reserve(block.leaves.size());
  for (OperationLeaf& leaf : block.leaves) stored.receipts.push_back(std::move(leaf.receipt));

  const std::unique_lock lock(s.mutex);
  s.tree.update(std::move(changes), rows);
  stored.header.state_root = s.tree.root();
  s.newest = stored.header;
  s.newest_hash = header_hash(stored.header);
  s.stage_times.end(Stage::tree);
  add_header_rows(s.newest, s.newest_hash, s.history, rows);
  rows.take(Family::blocks, chain_keys::block(block.height), encode(stored));
  std::vector<RowView> all = state.rows();
  all.insert(all.end(), rows.rows().begin(), rows.rows().end());
  s.store->apply_rows(all);
  s.tree.make_room();
  s.stage_times.end(Stage::store);
  s.hot.update(state.rows());
  for (std::size_t i = 0; i < block.leaves.size(); ++i) {
    block.leaves[i].receipt = std::move(stored.receipts[i]);
  }
  s.keep_recent(block.height, std::move(block.leaves));
  s.store->set_memtable_limit(s.gather_bytes());
  s.hot.set_cache_limit(s.hot_bytes());
  if (written != nullptr) *written = std::move(state);
  s.stage_times.end(Stage::memory);
  return s.newest;
}

void Chain::put_certificate(const crypto::ExecCertificate& certificate) {
  State& s = *state_;
  const Height height = certificate.vote.height;
  ASSERT(height.value > 0 && height <= s.newest.height);
  const auto hash = s.store->read(Family::meta, chain_keys::header_hash(height));
  ASSERT(hash && Hash::from(*hash) == certificate.vote.header_hash);
  const Bytes key = chain_keys::certificate(height);
  if (s.store->read(Family::blocks, key)) return;

  std::vector<StoreWrite> rows = {{Family::blocks, key, encode(certificate)}};
  if (height > s.certified) {
    rows.push_back(
        {Family::meta, chain_keys::newest_certified(), encode(HeightRow{.height = height})});
  }
  const std::unique_lock lock(s.mutex);
  s.store->apply(rows);
  s.certified = std::max(s.certified, height);
}

void Chain::erase_covered_certificates(Height certified) {
  // A block without its own certificate is sent with the headers up to the next one.
  constexpr std::uint64_t kKeptEvery = 8;
  // Peers that follow the chain, and proofs of new operations, use the certificates of these.
  constexpr std::uint64_t kNewestHeights = 64;
  if (certified.value % kKeptEvery != 0 || certified <= base() + kNewestHeights + kKeptEvery)
    return;
  const Height upper{certified.value - kNewestHeights};
  const Height lower{upper.value - kKeptEvery};
  const crypto::EpochRecord& epoch = state_->epoch_at(certified);
  if (lower < epoch.first_height || epoch.log_window < kKeptEvery) return;
  const auto is_stored = [this](Height height) {
    return decode_row<crypto::ExecCertificate>(
               state_->store->read(Family::blocks, chain_keys::certificate(height)))
        .has_value();
  };
  // With both ends, no gap becomes longer than consensus itself may leave it.
  if (!is_stored(lower) || !is_stored(upper)) return;
  std::vector<StoreWrite> rows;
  for (Height height = lower.next(); height < upper; ++height) {
    rows.push_back({Family::blocks, chain_keys::certificate(height), std::nullopt});
  }
  const std::unique_lock lock(state_->mutex);
  state_->store->apply(rows);
}

Height Chain::begin_flush() {
  // Certificates come from this thread, so none is added before the store's begin_flush().
  const Height certified = state_->certified;
  const std::unique_lock lock(state_->mutex);
  state_->tree.save(kTreeFlushBytes);
  state_->store->begin_flush();
  return certified;
}

void Chain::finish_flush(Height certified) {
  State& s = *state_;
  s.store->finish_flush();
  const std::unique_lock lock(s.mutex);
  s.durable = std::max(s.durable, certified);
}

std::size_t Chain::waiting_bytes() const { return state_->store->waiting_bytes(); }
std::size_t Chain::gather_bytes() const { return state_->gather_bytes(); }
bool Chain::wants_flush() const { return state_->store->wants_flush(); }

void Chain::flush() {
  {
    const std::unique_lock lock(state_->mutex);
    state_->tree.save();
  }
  finish_flush(begin_flush());
}

}  // namespace baolian::ledger
