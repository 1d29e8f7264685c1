/// The reading side of a chain. Data that must fit the state tree is read under the shared lock.
/// Rows of blocks, logs and history never change, so they are read without it.
#include <algorithm>
#include <bit>
#include <mutex>

#include "ledger/chain/chain.h"
#include "ledger/chain/chain_state.h"
#include "ledger/chain/covering_certificate.h"
#include "ledger/chain/index_rows.h"
#include "ledger/files/state_chunk.h"
#include "ledger/members.h"

namespace baolian::ledger {
namespace {

/// Rows of a log read by one scan: the first scan, and the most. The first is small, because most
/// logs are short and each scan looks into every file.
constexpr std::uint64_t kScanRunsFirst = 8;
constexpr std::uint64_t kScanRuns = 1024;
constexpr std::size_t kPageEntries = 1024;

Error missing(std::string what) { return fail(Errc::not_found, std::move(what)); }

/// A run with its place in the log.
struct PlacedRun {
  LogRun run;
  std::uint64_t first = 0;  ///< position of its first entry
};

/// Decodes a row of entries. A row that does not decode, or begins before the log, ends the
/// process.
PlacedRun placed_run(const KeyValue& row) {
  auto run = decode<LogRun>(row.value);
  if (!run) stop_on_corrupt_row(LogRun::kTypeName.data());
  const std::uint64_t last = read_big_endian(BytesView(row.key).last(8));
  if (last + 1 < run->items.size()) stop_on_corrupt_row(LogRun::kTypeName.data());
  const std::uint64_t first = last + 1 - run->items.size();
  return {*std::move(run), first};
}

/// The time of the entry at this index.
TimeMs time_at(const KeyValueStore& store, const LogId& log, std::uint64_t position) {
  const auto rows = store.scan(Family::index, chain_keys::log_entries(log),
                               chain_keys::log_run(log, position), 1);
  if (rows.empty()) stop_on_corrupt_row(LogRun::kTypeName.data());
  const PlacedRun found = placed_run(rows.front());
  if (found.first > position) stop_on_corrupt_row(LogRun::kTypeName.data());
  return found.run.time;
}

/// Index pages of operations, each once, and the page of each entry.
template <typename Page>
struct OperationPages {
  std::vector<Page> pages;
  std::vector<std::size_t> page_of;  ///< by entry
};

/// Reads the pages that the entries need. Entries are in the order of blocks and leaves, so those
/// of one page are adjacent. A missing page is empty; one that does not decode ends the process.
template <typename Page>
OperationPages<Page> pages_of(const KeyValueStore& store, std::span<const PositionedEntry> entries,
                              Bytes (*key_of)(Height height, std::uint32_t first_leaf)) {
  OperationPages<Page> out;
  std::vector<Bytes> keys;
  for (const PositionedEntry& one : entries) {
    Bytes key = key_of(one.entry.height, page_of_leaf(one.entry.operation));
    if (keys.empty() || keys.back() != key) keys.push_back(std::move(key));
    out.page_of.push_back(keys.size() - 1);
  }
  for (const std::optional<Bytes>& bytes : store.read_many(Family::index, keys)) {
    auto page = bytes ? decode<Page>(*bytes) : Result<Page>(Page{});
    if (!page) stop_on_corrupt_row(Page::kTypeName.data());
    out.pages.push_back(*std::move(page));
  }
  return out;
}

void set_leaf_hashes(const KeyValueStore& store, std::span<PositionedEntry> entries) {
  const auto found = pages_of<LeafPage>(store, entries, chain_keys::leaf_hashes);
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const std::vector<Hash>& hashes = found.pages[found.page_of[i]].hashes;
    const std::size_t place = entries[i].entry.operation % kPageOperationsMax;
    if (place >= hashes.size()) stop_on_corrupt_row(LeafPage::kTypeName.data());
    entries[i].entry.leaf_hash = hashes[place];
  }
}

/// Reading leaf hashes costs a lookup for each entry, and only proofs need them.
enum class EntryHashes : std::uint8_t { read, left_zero };

/// Calls `visit(position, entry)` for [first, first + count). A missing row ends the process.
template <typename Visit>
void visit_entries(const KeyValueStore& store, const LogId& log, std::uint64_t first,
                   std::uint64_t count, EntryHashes hashes, const Visit& visit) {
  const Bytes prefix = chain_keys::log_entries(log);
  const std::uint64_t end = first + count;
  // A row has one to kRunEntriesMax entries. Begin with a few rows more than full rows would need,
  // then read larger pages.
  std::uint64_t rows_wanted =
      std::min<std::uint64_t>(count / kRunEntriesMax + kScanRunsFirst, kScanRuns);
  while (first < end) {
    const auto chunk = static_cast<std::size_t>(std::min<std::uint64_t>(end - first, rows_wanted));
    rows_wanted = std::min(rows_wanted * 4, kScanRuns);
    const auto rows = store.scan(Family::index, prefix, chain_keys::log_run(log, first), chunk);
    if (rows.empty()) stop_on_corrupt_row(LogRun::kTypeName.data());
    std::vector<PositionedEntry> entries;
    for (const KeyValue& row : rows) {
      if (first == end) break;
      const PlacedRun placed = placed_run(row);
      const std::uint64_t behind = placed.first + placed.run.items.size();
      if (placed.first > first || behind <= first) stop_on_corrupt_row(LogRun::kTypeName.data());
      for (; first < std::min(behind, end); ++first) {
        const auto place = static_cast<std::size_t>(first - placed.first);
        entries.push_back({.index = first, .entry = placed.run.entry(place, Hash{})});
      }
    }
    if (hashes == EntryHashes::read) set_leaf_hashes(store, entries);
    for (const PositionedEntry& one : entries) visit(one.index, one.entry);
  }
}

/// The first index in [low, count) whose entry is not before `time`; count if there is none.
std::uint64_t first_not_before(const KeyValueStore& store, const LogId& log, std::uint64_t low,
                               std::uint64_t count, TimeMs time) {
  if (time.value == 0) return low;
  std::uint64_t high = count;
  while (low < high) {
    const std::uint64_t middle = low + (high - low) / 2;
    if (time_at(store, log, middle) < time) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

Error not_here(std::string what, Height base) {
  return fail(Errc::pruned, std::move(what) + " before block " + std::to_string(base.value) +
                                " are not here: this node began with a snapshot of that height; "
                                "ask another node, or an archive");
}

/// The roots of all perfect subtrees, by their height.
std::vector<std::vector<Hash>> levels_over(const std::vector<OperationLeaf>& leaves) {
  std::vector<std::vector<Hash>> out;
  out.push_back(leaf_hashes_of(leaves));
  while (out.back().size() > 1) out.push_back(merkle_parents(out.back()));
  return out;
}

/// The peak of `base` over exactly these leaves; nullopt if there is none.
std::optional<Hash> peak_at(const Frontier& base, std::uint64_t first, std::uint64_t size) {
  std::uint64_t begin = 0;
  std::size_t peak = 0;
  for (unsigned bit = 64; bit-- > 0;) {
    const std::uint64_t width = std::uint64_t{1} << bit;
    if ((base.count & width) == 0) continue;
    if (begin == first && width == size) return base.peaks[peak];
    begin += width;
    ++peak;
  }
  return std::nullopt;
}

/// The root of a perfect subtree: from its row at kSubtreeLevelMin or above, else from its leaf
/// hashes. Of the first `base.count` leaves only the peaks are known. Returns: Errc::store_corrupt
/// if rows are missing; Errc::pruned for a subtree within `base` that is not one of its peaks.
Result<Hash> stored_subtree(
    const Frontier& base, std::uint64_t first, std::uint64_t size,
    const std::function<std::optional<Bytes>(unsigned level, std::uint64_t first)>& row,
    const std::function<std::vector<Hash>(std::uint64_t first, std::uint64_t count)>& leaf_hashes) {
  ASSERT(std::has_single_bit(size) && first % size == 0);
  const auto level = static_cast<unsigned>(std::countr_zero(size));
  if (first + size <= base.count) {
    const auto peak = peak_at(base, first, size);
    if (!peak) {
      return fail(Errc::pruned,
                  "what is older than the snapshot with which this node began is not here; ask "
                  "another node, or an archive");
    }
    return *peak;
  }
  if (first < base.count && level < kSubtreeLevelMin) {
    TRY(const Hash left, stored_subtree(base, first, size / 2, row, leaf_hashes));
    TRY(const Hash right, stored_subtree(base, first + size / 2, size / 2, row, leaf_hashes));
    return merkle_node_hash(left, right);
  }
  if (level >= kSubtreeLevelMin) {
    const auto bytes = row(level, first);
    if (!bytes || bytes->size() != Hash::kSize) {
      return fail(Errc::store_corrupt, "a stored subtree hash is missing; rebuild the index");
    }
    return Hash::from(*bytes);
  }
  const std::vector<Hash> hashes = leaf_hashes(first, size);
  if (hashes.size() != size) {
    return fail(Errc::store_corrupt, "leaves of a stored tree are missing; rebuild the index");
  }
  return merkle_root(hashes);
}

SubtreeSource log_source(const KeyValueStore& store, const LogId& log, Frontier base) {
  return [&store, log, base = std::move(base)](std::uint64_t first, std::uint64_t size) {
    return stored_subtree(
        base, first, size,
        [&](unsigned level, std::uint64_t from) {
          return store.read(Family::index, chain_keys::log_subtree(log, level, from));
        },
        [&](std::uint64_t from, std::uint64_t count) {
          std::vector<Hash> hashes;
          visit_entries(store, log, from, count, EntryHashes::read,
                        [&](std::uint64_t, const LogEntry& entry) {
                          hashes.push_back(merkle_leaf_hash(encode(entry)));
                        });
          return hashes;
        });
  };
}

SubtreeSource history_source(const KeyValueStore& store, Frontier base) {
  return [&store, base = std::move(base)](std::uint64_t first, std::uint64_t size) {
    return stored_subtree(
        base, first, size,
        [&](unsigned level, std::uint64_t from) {
          return store.read(Family::meta, chain_keys::history_subtree(level, from));
        },
        [&](std::uint64_t from, std::uint64_t count) {
          std::vector<Hash> hashes;
          for (const KeyValue& row :
               store.scan(Family::meta, chain_keys::header_hashes(),
                          chain_keys::header_hash(Height{from}), static_cast<std::size_t>(count))) {
            hashes.push_back(merkle_leaf_hash(row.value));
          }
          return hashes;
        });
  };
}

}  // namespace

const Genesis& Chain::genesis() const { return state_->genesis; }
const ChainId& Chain::chain_id() const { return state_->chain_id; }
const crypto::EpochRecord& Chain::epoch_at(Height height) const {
  const std::shared_lock lock(state_->mutex);
  return state_->epoch_at(height);
}

std::optional<crypto::EpochRecord> Chain::epoch(Epoch number) const {
  const std::shared_lock lock(state_->mutex);
  const std::uint64_t index = number.value - first_members(state_->genesis).epoch().epoch.value;
  if (index >= state_->epochs.size()) return std::nullopt;
  return state_->epochs[static_cast<std::size_t>(index)];
}

std::optional<crypto::EpochRecord> Chain::epoch_fixed_at(Height height) const {
  const crypto::EpochRecord& present = epoch_at(height);
  auto next = epoch(present.epoch.next());
  if (!next || height + present.log_window + 1 < next->first_height) return std::nullopt;
  // The block that fixed the epoch has the first header that announces it.
  const auto announces = [this, hash = crypto::validators_hash(*next)](Height at) {
    const auto found = header(at);
    return found && found->next_validators_hash == hash;
  };
  const bool is_known_before = height > present.first_height && announces({height.value - 1});
  return announces(height) && !is_known_before ? next : std::nullopt;
}

Result<std::vector<EpochTransition>> Chain::trail(Epoch to) const {
  std::vector<EpochTransition> out;
  for (Epoch number = first_members(genesis()).epoch().epoch; number < to; number = number.next()) {
    const auto next = epoch(number.next());
    ASSERT(next.has_value());  // this node has executed a header of that epoch
    const Height last{next->first_height.value - 1};
    const auto last_header = header(last);
    auto last_certificate = certificate(last);
    if (!last_header || !last_certificate) {
      return fail(Errc::not_certified,
                  "the certificate of the last block of epoch " + std::to_string(number.value) +
                      " is not on this node yet; ask again after the next certificate");
    }
    out.push_back(
        {.header = *last_header, .certificate = *std::move(last_certificate), .next = *next});
  }
  return out;
}

Height Chain::base() const { return state_->base ? state_->base->header.height : Height{}; }

Height Chain::height() const {
  const std::shared_lock lock(state_->mutex);
  return state_->newest.height;
}

Height Chain::durable_height() const {
  const std::shared_lock lock(state_->mutex);
  return state_->durable;
}

Height Chain::certified_height() const {
  const std::shared_lock lock(state_->mutex);
  return state_->certified;
}

std::optional<Header> Chain::header(Height height) const {
  {
    const std::shared_lock lock(state_->mutex);
    if (height > state_->newest.height) return std::nullopt;
    if (height == state_->newest.height) return state_->newest;
  }
  return read_row<Header>(*state_->store, Family::blocks, chain_keys::header(height));
}

std::optional<crypto::ExecCertificate> Chain::certificate(Height height) const {
  return read_row<crypto::ExecCertificate>(*state_->store, Family::blocks,
                                           chain_keys::certificate(height));
}

std::optional<Chain::Location> Chain::find_transaction(const TxId& id) const {
  const auto row =
      read_row<TransactionRow>(*state_->store, Family::index, chain_keys::transaction(id));
  if (!row) return std::nullopt;
  return Location{.height = row->height, .first_leaf = row->first_leaf};
}

const StateReader& Chain::state() const { return state_->reader; }
const StateReader& Chain::executing_state() const { return state_->hot; }
StageTimes& Chain::stage_times() { return state_->stage_times; }
const StageTimes& Chain::stage_times() const { return state_->stage_times; }

std::vector<std::optional<OperationRow>> Chain::operations_of(
    const std::vector<PositionedEntry>& entries) const {
  const auto found = pages_of<OperationPage>(*state_->store, entries, chain_keys::operations);
  std::vector<std::optional<OperationRow>> out;
  out.reserve(entries.size());
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const std::vector<OperationRow>& rows = found.pages[found.page_of[i]].rows;
    const std::size_t place = entries[i].entry.operation % kPageOperationsMax;
    out.push_back(place < rows.size() ? std::optional(rows[place]) : std::nullopt);
  }
  return out;
}

Frontier Chain::log_frontier(const LogId& log) const {
  return read_as<Frontier>(state(), log_state_key(log)).value_or(Frontier{});
}

/// Reads the log's frontier before the row of its base. In the other order, an append between the
/// two reads would write the row unseen and change the frontier.
Frontier Chain::State::log_base(const LogId& log) const {
  if (!base) return {};
  const auto now = read_as<Frontier>(reader, log_state_key(log)).value_or(Frontier{});
  return read_row<Frontier>(*store, Family::meta, chain_keys::log_base(log)).value_or(now);
}

std::uint64_t Chain::first_log_index(const LogId& log) const { return state_->log_base(log).count; }

std::vector<PositionedEntry> Chain::log_entries(const LogId& log, TimeMs from, TimeMs to,
                                                std::uint64_t from_index, std::size_t limit) const {
  std::vector<PositionedEntry> out;
  const KeyValueStore& store = *state_->store;
  const std::uint64_t first_here = first_log_index(log);
  const std::uint64_t count = log_frontier(log).count;
  std::uint64_t position =
      std::max(from_index, first_not_before(store, log, first_here, count, from));
  while (position < count && out.size() < limit) {
    const std::uint64_t wanted = std::min<std::uint64_t>(
        {limit - out.size(), count - position, std::uint64_t{kPageEntries}});
    bool is_past_end = false;
    const auto take = [&](std::uint64_t index, const LogEntry& entry) {
      is_past_end = is_past_end || entry.time >= to;
      if (!is_past_end) out.push_back({.index = index, .entry = entry});
    };
    visit_entries(store, log, position, wanted, EntryHashes::left_zero, take);
    if (is_past_end) break;
    position += wanted;
  }
  return out;
}

Result<LogWindowProof> Chain::prove_log_window(const LogId& log, TimeMs from, TimeMs to,
                                               Height& at) const {
  if (from > to) return fail(Errc::bad_argument, "a window begins before it ends");
  LogWindowProof proof;
  {
    const std::shared_lock lock(state_->mutex);
    proof.frontier = log_frontier(log);
    proof.state = state_->tree.prove(log_state_key(log));
    at = state_->newest.height;
  }
  const std::uint64_t count = proof.frontier.count;
  if (count == 0) return proof;
  const KeyValueStore& store = *state_->store;
  Frontier older = state_->log_base(log);
  const std::uint64_t begin = first_not_before(store, log, older.count, count, from);
  const std::uint64_t end = first_not_before(store, log, begin, count, to);
  // Without the entry before the window, the proof could not show where the window begins.
  if (older.count > 0 && begin <= older.count) return not_here("entries of this log", base());
  if (end - begin > kWindowEntriesMax) {
    return fail(Errc::limit_exceeded, "the window has " + std::to_string(end - begin) +
                                          " entries; ask for shorter windows, one after the other");
  }
  const std::uint64_t first = begin > 0 ? begin - 1 : begin;
  const std::uint64_t last = end < count ? end + 1 : end;
  proof.first_index = first;
  proof.entries.reserve(static_cast<std::size_t>(last - first));
  visit_entries(store, log, first, last - first, EntryHashes::read,
                [&](std::uint64_t, const LogEntry& entry) { proof.entries.push_back(entry); });
  TRY(proof.range, range_proof(first, last, count, log_source(store, log, std::move(older))));
  return proof;
}

Chain::StateAnswer Chain::prove_state(BytesView key) const {
  const std::shared_lock lock(state_->mutex);
  return {.at = state_->newest.height,
          .value = state_->reader.read(key),
          .proof = state_->tree.prove(key)};
}

Result<std::vector<Hash>> Chain::prove_operation(Height height, std::uint32_t leaf_index) const {
  if (height > this->height()) return missing("this node has not executed that height");
  constexpr std::size_t kTreesKept = 4;
  const std::scoped_lock lock(state_->proving);
  auto& trees = state_->operation_trees;
  if (!trees.contains(height)) {
    TRY(const std::vector<OperationLeaf> leaves, read_leaves(height));
    if (trees.size() == kTreesKept) trees.erase(trees.begin());
    trees[height] = levels_over(leaves);
  }
  const std::vector<std::vector<Hash>>& levels = trees[height];
  if (leaf_index >= levels[0].size()) return missing("the block has no such operation");
  return inclusion_proof(
      leaf_index, levels[0].size(), [&](std::uint64_t first, std::uint64_t size) {
        return Result<Hash>(levels[static_cast<std::size_t>(std::countr_zero(size))][first / size]);
      });
}

Result<std::vector<Hash>> Chain::prove_history(Height old_height, Height height) const {
  if (!(old_height < height)) {
    return fail(Errc::bad_argument, "the history of a header holds only earlier headers");
  }
  if (height > this->height()) return missing("this node has not executed that height");
  return inclusion_proof(old_height.value, height.value,
                         history_source(*state_->store, state_->history_base()));
}

StateSnapshot Chain::cut() const {
  const State& s = *state_;
  const std::shared_lock lock(s.mutex);
  ASSERT(s.newest.height.value > 0);
  StateSnapshot out;
  out.header = s.newest;
  out.history.count = s.newest.height.value;
  const SubtreeSource source = history_source(*s.store, s.history_base());
  std::uint64_t first = 0;
  for (unsigned bit = 64; bit-- > 0;) {
    const std::uint64_t width = std::uint64_t{1} << bit;
    if ((out.history.count & width) == 0) continue;
    const auto peak = source(first, width);
    if (!peak) stop_on_corrupt_row("history");
    out.history.peaks.push_back(*peak);
    first += width;
  }
  out.proofs.reserve(kChunkCount);
  for (std::uint16_t number = 0; number < kChunkCount; ++number) {
    out.proofs.push_back(prove_chunk(s.tree, number));
  }
  out.rows = s.store->freeze_state();
  return out;
}

Result<SnapshotHead> Chain::snapshot_head(const StateSnapshot& cut) const {
  if (state_->base && state_->base->header == cut.header) return *state_->base;
  SnapshotHead head;
  head.header = cut.header;
  head.history = cut.history;
  TRY(CoveringCertificate covering, covering_certificate(*this, cut.header.height));
  head.later_headers = std::move(covering.later);
  head.certificate = std::move(covering.certificate);
  TRY(head.trail, trail(cut.header.epoch));
  if (cut.header.epoch_last_height.value != 0) head.pending = epoch(cut.header.epoch.next());
  if (head.pending && crypto::validators_hash(*head.pending) != cut.header.next_validators_hash) {
    return fail(Errc::wrong_epoch,
                "an emergency plan replaced the epoch that this block announces");
  }
  return head;
}

}  // namespace baolian::ledger
