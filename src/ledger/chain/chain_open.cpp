/// Opens a chain: writes block 0 to a new store, or reads the members from an existing one.
#include <algorithm>
#include <cstdio>
#include <utility>

#include "crypto/hash.h"
#include "ledger/chain/chain.h"
#include "ledger/chain/chain_state.h"
#include "ledger/chain/index_format.h"
#include "ledger/members.h"

namespace baolian::ledger {
namespace {

/// A start reads a state of up to this many rows and compares it with the header. For a larger one,
/// only `baolian audit verify-node` does that.
constexpr std::size_t kCheckedRowsMax = 50'000;
/// Limits the memory for building the tree. A larger state is read several times.
constexpr std::size_t kPassLeavesMax = std::size_t{1} << 22;
constexpr std::ptrdiff_t kUpdateLeaves = 100'000;

Hash root_of(const std::vector<RowView>& rows) {
  StateTree tree;
  tree.update(tree_changes(rows));
  return tree.root();
}

}  // namespace

Header genesis_header(const Genesis& genesis, const StateOverlay::Writes& genesis_writes) {
  RowBatch rows;
  rows.put(genesis_writes);
  Header header;
  header.chain_id = chain_id_of(genesis);
  const crypto::EpochRecord& epoch = first_members(genesis).epoch();
  header.epoch = epoch.epoch;
  header.timestamp = genesis.created;
  header.operations_root = empty_merkle_root();
  header.state_root = root_of(rows.rows());
  header.history_root = empty_merkle_root();
  header.validators_hash = crypto::validators_hash(epoch);
  header.consensus_kind = epoch.consensus_kind;
  return header;
}

Result<std::unique_ptr<Chain>> Chain::open(std::unique_ptr<KeyValueStore> store,
                                           const Genesis& genesis,
                                           const StateOverlay::Writes& genesis_writes) {
  auto state = std::make_unique<State>(std::move(store), genesis);
  if (!state->store->read(Family::meta, chain_keys::genesis())) {
    // One batch writes this mark and the rest of block 0, so a store without the mark is new.
    state->write_block_zero(genesis_writes);
  }
  TRY(state->load(genesis_writes));
  TRY(state->load_tree());
  state->store->flush();
  state->durable = state->certified;
  return std::unique_ptr<Chain>(new Chain(std::move(state)));
}

void Chain::State::write_block_zero(const StateOverlay::Writes& genesis_writes) {
  const Header header = genesis_header(genesis, genesis_writes);
  RowBatch rows;
  rows.put(genesis_writes);
  Frontier first_history;
  add_header_rows(header, header_hash(header), first_history, rows);
  const StoredBlock block{
      .version = {}, .header = header, .batch = {}, .transactions = {}, .receipts = {}};
  rows.put_as(Family::blocks, chain_keys::block(Height{0}), block);
  rows.put_as(Family::meta, chain_keys::newest_certified(), HeightRow{});
  rows.put(index_mark_row(true));
  rows.put_as(Family::meta, chain_keys::genesis(), genesis);
  store->apply_rows(rows.rows());
  store->flush();
}

Result<void> Chain::State::load(const StateOverlay::Writes& genesis_writes) {
  if (store->read(Family::meta, chain_keys::genesis()) != encode(genesis)) {
    return fail(Errc::wrong_chain,
                "the store belongs to another genesis; use that genesis or another directory");
  }
  const auto first = store->read(Family::blocks, chain_keys::header(Height{0}));
  if (first != encode(genesis_header(genesis, genesis_writes))) {
    return fail(Errc::wrong_chain,
                "block 0 in the store is not the one that this program makes from the genesis; "
                "use the program version that the network agreed on");
  }
  TRY(check_index_mark(*store));
  const auto mark = store->read(Family::meta, chain_keys::newest_height());
  if (!mark) return damaged_store("the mark of the newest height is missing");
  const auto row = decode<HeightRow>(*mark);
  if (!row) return damaged_store("the mark of the newest height is not readable");
  const auto header_bytes = store->read(Family::blocks, chain_keys::header(row->height));
  if (!header_bytes) return damaged_store("the newest header is missing");
  auto header = decode<Header>(*header_bytes);
  if (!header || header->height != row->height)
    return damaged_store("the newest header is not readable");
  newest = *header;
  newest_hash = header_hash(newest);
  TRY(load_base());
  const bool is_base = base && base->header.height == row->height;
  if (!is_base && !store->read(Family::blocks, chain_keys::block(row->height))) {
    return damaged_store("the newest block is missing");
  }
  const auto history_bytes = store->read(Family::meta, chain_keys::history_frontier());
  if (!history_bytes) return damaged_store("the history frontier is missing");
  auto frontier = decode<Frontier>(*history_bytes);
  if (!frontier || !frontier->is_well_formed() || frontier->count != row->height.value + 1) {
    return damaged_store("the history frontier does not belong to the newest height");
  }
  history = *frontier;
  TRY(load_epochs());
  TRY(load_pruned());
  return load_certificates();
}

Result<void> Chain::State::load_pruned() {
  const auto mark = store->read(Family::meta, chain_keys::pruned());
  if (!mark) return ok();
  auto row = decode<HeightRow>(*mark);
  if (!row || row->height > newest.height)
    return damaged_store("the mark of pruned heights is wrong");
  pruned = row->height;
  return ok();
}

Result<void> Chain::State::load_base() {
  const auto bytes = store->read(Family::meta, chain_keys::base());
  if (!bytes) return ok();
  auto head = decode<SnapshotHead>(*bytes);
  if (!head || head->header.height > newest.height || !head->history.is_well_formed()) {
    return damaged_store("the head of the snapshot with which the chain began is wrong");
  }
  base = *std::move(head);
  return ok();
}

Result<void> Chain::State::load_epochs() {
  epochs = {first_members(genesis).epoch()};
  for (Epoch number = epochs.front().epoch.next();; number = number.next()) {
    const auto bytes = store->read(Family::meta, chain_keys::epoch(number));
    if (!bytes) break;
    auto record = decode<crypto::EpochRecord>(*bytes);
    if (!record || record->epoch != number || record->first_height <= epochs.back().first_height) {
      return damaged_store("the record of epoch " + std::to_string(number.value) + " is wrong");
    }
    epochs.push_back(*std::move(record));
  }
  if (crypto::validators_hash(epoch_at(newest.height)) != newest.validators_hash) {
    return damaged_store("the newest header names other validators than the stored epoch");
  }
  return ok();
}

Result<void> Chain::State::load_certificates() {
  const auto mark = store->read(Family::meta, chain_keys::newest_certified());
  if (!mark) return damaged_store("the mark of certified heights is missing");
  auto row = decode<HeightRow>(*mark);
  if (!row || row->height > newest.height) {
    return damaged_store("the mark of certified heights is wrong");
  }
  certified = row->height;
  return ok();
}

/// Each pass adds the keys whose kh begins with a byte in [first, end).
void Chain::State::build_tree() {
  constexpr unsigned kEnd = 256;
  for (unsigned first = 0, end = kEnd; first < kEnd; first = std::exchange(end, kEnd)) {
    std::vector<StateTree::Change> leaves;
    store->visit(Family::state, {}, {}, [&](BytesView key, BytesView value) {
      const Hash key_hash = crypto::digest(key);
      if (key_hash.bytes[0] < first || key_hash.bytes[0] >= end) return;
      leaves.push_back({key_hash, crypto::digest(value)});
      while (leaves.size() == kPassLeavesMax && end > first + 1) {
        end -= 1 + (end - first) / 8;
        std::erase_if(leaves, [end](const auto& leaf) { return leaf.key_hash.bytes[0] >= end; });
      }
    });
    std::sort(leaves.begin(), leaves.end(),
              [](const auto& a, const auto& b) { return a.key_hash < b.key_hash; });
    for (auto at = leaves.begin(); at != leaves.end();) {
      const auto to = at + std::min(kUpdateLeaves, leaves.end() - at);
      tree.update({std::exchange(at, to), to});
      tree.save();
    }
    store->flush();
    if (end - first < kEnd) std::fprintf(stderr, "state tree: %u %% built\n", 100 * end / kEnd);
  }
}

/// The store lacks the tree if it is new, came from a snapshot, or an earlier program wrote it.
Result<void> Chain::State::load_tree() {
  Hash root = newest.state_root;
  if (!tree.load(root)) {
    build_tree();
    root = tree.root();
  } else if (const auto all = reader.scan({}, kCheckedRowsMax + 1); all.size() <= kCheckedRowsMax) {
    std::vector<RowView> rows;
    for (const KeyValue& row : all) rows.push_back({Family::state, row.key, row.value});
    root = root_of(rows);
  }
  if (root != newest.state_root) {
    return damaged_store("the state does not have the state_root of header " +
                         std::to_string(newest.height.value));
  }
  return ok();
}

}  // namespace baolian::ledger
