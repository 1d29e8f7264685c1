/// Checks the complete logs: entries and stored subtree hashes against the frontiers in the state,
/// and each entry against its block.
///
/// Entries and frontiers have the same order (kind, id), so two cursors suffice. state_root commits
/// to the frontier. If the entries give that frontier, all of them are right.
#include <algorithm>

#include "ledger/audit/chain_walk.h"
#include "ledger/chain/index_rows.h"
#include "ledger/log.h"

namespace baolian::ledger {
namespace {

constexpr std::size_t kLogIdBytes = 1 + Hash::kSize;               // kind, id
constexpr std::size_t kEntryKeyBytes = 1 + kLogIdBytes + 8;        // tag, log, position
constexpr std::size_t kSubtreeKeyBytes = 1 + kLogIdBytes + 1 + 8;  // tag, log, level, first
constexpr std::size_t kDoubtsMax = 16;  // doubtful subtrees remembered of one log

/// Kind and id of a log as bytes, in the order of keys. The kind may be unknown.
using LogName = Bytes;

std::string words_of(const LogName& log) {
  const std::uint8_t kind = log.front();
  const std::string name = is_enum_value<LogKind>(kind)
                               ? std::string(enum_name(static_cast<LogKind>(kind)))
                               : "kind " + std::to_string(kind);
  return name + " " + to_hex(BytesView(log).subspan(1));
}

/// The rows of one family whose keys belong to logs.
KeyedRows<LogName> rows_of_logs(ChainWalk& walk, Family family, std::string_view prefix,
                                Damage damage, KeyedRows<LogName>::PlaceOf log_of) {
  return {walk, {family, prefix, damage, "rows of logs", "no log has such a row"}, log_of};
}

/// Keys of entries and of subtrees have the log behind their tag.
template <std::size_t kKeyBytes>
std::optional<LogName> log_of_index_row(BytesView key) {
  if (key.size() != kKeyBytes) return std::nullopt;
  return to_bytes(key.subspan(1, kLogIdBytes));
}

/// "log/" kind '/' id.
std::optional<LogName> log_of_frontier(BytesView key) {
  const std::size_t prefix = kLogStatePrefix.size();
  if (key.size() != prefix + 2 + Hash::kSize || key[prefix + 1] != '/') return std::nullopt;
  LogName log = {key[prefix]};
  append(log, key.subspan(prefix + 2));
  return log;
}

LogId id_of(const LogName& log) {
  return {static_cast<LogKind>(log.front()), Hash::from(BytesView(log).subspan(1))};
}

/// Reads leaf hashes from the index, which check_blocks() has compared with the blocks.
class LeafHashes {
 public:
  explicit LeafHashes(const ChainWalk& walk) : walk_(walk) {}

  /// Zeros if the row is damaged.
  Hash of(Height height, std::uint32_t operation) {
    Bytes key = chain_keys::leaf_hashes(height, page_of_leaf(operation));
    if (key != key_) {
      key_ = std::move(key);
      const auto page = peek<LeafPage>(walk_.store.read(Family::index, key_));
      page_ = page && !walk_.damaged_leaf_pages.contains(key_) ? *page : LeafPage{};
    }
    const std::size_t place = operation % kPageOperationsMax;
    return place < page_.hashes.size() ? page_.hashes[place] : Hash{};
  }

 private:
  const ChainWalk& walk_;
  Bytes key_;
  LeafPage page_;  ///< the page of key_
};

/// Checks one log: add() for each row of entries in order, then finish() with the frontier.
class LogCheck {
 public:
  LogCheck(ChainWalk& walk, LeafHashes& leaves, const LogName& log)
      : walk_(walk), leaves_(leaves), log_(log), words_(words_of(log)) {
    if (walk_.base) begin_above_base();
  }

  void add(BytesView key, BytesView value) {
    const std::uint64_t last = read_big_endian(key.subspan(1 + kLogIdBytes));
    const auto run = decode<LogRun>(value);
    if (!run) {
      found(std::nullopt, entry_name(expected_),
            "the row of it and up to entry " + std::to_string(last) +
                " does not decode: " + run.error().context);
      return pass_over(last);
    }
    const std::uint64_t first =
        last + 1 - run->items.size();  // wraps around if it begins before the log
    if (first != expected_) {
      found(std::nullopt, entry_name(expected_),
            "it is missing; the next that is stored is " + std::to_string(first));
      if (first > last || first < expected_) return pass_over(last);
      expected_ = first;
    }
    for (std::size_t i = 0; i < run->items.size(); ++i) {
      const LogEntry entry = run->entry(i, leaves_.of(run->height, run->items[i].operation));
      check_entry(entry_name(expected_), entry);
      ++expected_;
      append_hash(merkle_leaf_hash(encode(entry)));
    }
  }

  void finish(const std::optional<Frontier>& frontier) {
    if (is_all_older_ && expected_ == 0) return;
    if (!frontier) {
      if (!was_found_) found(std::nullopt, "all entries", "the state has no frontier of this log");
      return;
    }
    if (*frontier == computed_) {
      for (const Doubt& doubt : doubts_) {
        found_subtree(doubt.level, doubt.first, "it is not the root over its entries");
      }
      return;
    }
    if (was_found_) return;
    if (frontier->count > expected_) {
      found(std::nullopt, entry_name(expected_),
            "it and all after it are missing; the state counts " + std::to_string(frontier->count));
    } else if (frontier->count < expected_) {
      found(std::nullopt, entry_name(frontier->count),
            "the state counts only " + std::to_string(frontier->count) + " entries");
    } else {
      found_by_frontier();
    }
  }

 private:
  /// Starts from the frontier over the entries below the snapshot, which the store does not have.
  /// That frontier is right if the final one equals the state's. A log without it has no entries
  /// above the snapshot.
  void begin_above_base() {
    const auto row = walk_.store.read(Family::meta, chain_keys::log_base(id_of(log_)));
    if (!row || !*row) {
      is_all_older_ = true;
      return;
    }
    auto older = decode<Frontier>(**row);
    if (!older || !older->is_well_formed()) {
      found(std::nullopt, "peaks of the entries before the snapshot", "they are no frontier");
      return;
    }
    expected_ = older->count;
    computed_ = *std::move(older);
  }

  /// A stored subtree hash that differs from the computed one. The log's frontier decides at the
  /// end whether the row or an entry is wrong.
  struct Doubt {
    unsigned level = 0;
    std::uint64_t first = 0;
    Height height;
  };

  static std::string entry_name(std::uint64_t position) {
    return "entry " + std::to_string(position);
  }

  /// Skips unreadable entries up to `last`. If a single row can hold them, zeros take their places,
  /// so that later subtrees are still compared at the right positions.
  void pass_over(std::uint64_t last) {
    if (last < expected_ || last - expected_ >= kRunEntriesMax) return;
    for (; expected_ <= last; ++expected_) append_hash(Hash{});
  }

  std::string place(const std::string& what) const { return "log " + words_ + ", " + what; }

  void found(std::optional<Height> height, const std::string& what, std::string why) {
    was_found_ = true;
    walk_.report.found(Damage::log_entry, height, place(what), std::move(why));
  }

  void found_subtree(unsigned level, std::uint64_t first, std::string why) {
    const std::string what =
        "subtree of level " + std::to_string(level) + " from " + entry_name(first);
    walk_.report.found(Damage::log_subtree, std::nullopt, place(what), std::move(why));
  }

  void check_entry(const std::string& name, const LogEntry& entry) {
    const bool is_in_order =
        entry.height > newest_.height ||
        (entry.height == newest_.height && entry.operation >= newest_.operation);
    if (!is_in_order) found(entry.height, name, "it stands after a later operation");
    switch (walk_.leaves.compare(entry)) {
      case LeafTable::Answer::wrong_time:
        found(entry.height, name, "its time is not its block's");
        break;
      case LeafTable::Answer::no_leaf:
        found(entry.height, name, "the block has no such operation");
        break;
      case LeafTable::Answer::wrong_leaf:
        was_found_ = true;  // reported as a damaged page of leaf hashes
        break;
      case LeafTable::Answer::right:
      case LeafTable::Answer::unknown:
        break;
    }
    newest_ = entry;
  }

  void append_hash(const Hash& hash) {
    if (computed_.count % kFirstHeights == 0) start_height_ = newest_.height;
    computed_.append(hash, [&](unsigned level, std::uint64_t first, const Hash& root) {
      if (level < kSubtreeLevelMin) return;
      const auto row =
          walk_.store.read(Family::index, chain_keys::log_subtree(id_of(log_), level, first));
      if (row && *row && (*row)->size() == Hash::kSize && Hash::from(**row) == root) return;
      if (!row || !*row) {
        found_subtree(level, first, problem_of(row));
      } else if (doubts_.size() < kDoubtsMax) {
        doubts_.push_back({level, first, start_height_});
      }
    });
  }

  /// Each entry looks right by itself, but together they do not give the state's frontier.
  void found_by_frontier() {
    const auto lowest = std::find_if(doubts_.begin(), doubts_.end(), [](const Doubt& doubt) {
      return doubt.level == kSubtreeLevelMin;
    });
    if (lowest != doubts_.end()) {
      found(lowest->height,
            "entries " + std::to_string(lowest->first) + " to " +
                std::to_string(lowest->first + (1U << kSubtreeLevelMin) - 1),
            "one of them is not what the state's frontier was made of");
      return;
    }
    const std::uint64_t after = computed_.count >> kSubtreeLevelMin << kSubtreeLevelMin;
    const bool has_rest = after < computed_.count;
    found(has_rest ? std::optional<Height>(start_height_) : std::nullopt,
          has_rest ? "entries from " + std::to_string(after) : "all entries",
          "one of them is not what the state's frontier was made of");
  }

  static constexpr std::uint64_t kFirstHeights = std::uint64_t{1} << kSubtreeLevelMin;

  ChainWalk& walk_;
  LeafHashes& leaves_;
  const LogName& log_;
  std::string words_;
  std::uint64_t expected_ = 0;
  LogEntry newest_;      ///< the last entry that decoded
  Height start_height_;  ///< of the first entry in the current smallest subtree
  Frontier computed_;
  std::vector<Doubt> doubts_;
  bool was_found_ = false;
  bool is_all_older_ = false;  ///< no entry above the snapshot
};

std::optional<Frontier> frontier_in(ChainWalk& walk, BytesView value, const LogName& log) {
  auto frontier = decode<Frontier>(value);
  if (frontier && frontier->is_well_formed() && frontier->count > 0) return *std::move(frontier);
  walk.report.found(Damage::state, std::nullopt, "frontier of log " + words_of(log),
                    "it is no frontier");
  return std::nullopt;
}

void check_entries(ChainWalk& walk) {
  auto entries =
      rows_of_logs(walk, Family::index, "e", Damage::log_entry, log_of_index_row<kEntryKeyBytes>);
  auto frontiers =
      rows_of_logs(walk, Family::state, kLogStatePrefix, Damage::state, log_of_frontier);
  LeafHashes leaves(walk);
  while (!entries.is_at_end() || !frontiers.is_at_end()) {
    const bool is_entry_first =
        frontiers.is_at_end() || (!entries.is_at_end() && entries.place() < frontiers.place());
    const LogName log = is_entry_first ? entries.place() : frontiers.place();
    LogCheck check(walk, leaves, log);
    while (!entries.is_at_end() && entries.place() == log) {
      check.add(entries.key(), entries.value());
      walk.report.advance();
      entries.next();
    }
    // After a read error, missing rows are not findings of their own.
    if (entries.was_unreadable() || frontiers.was_unreadable()) return;
    std::optional<Frontier> frontier;
    bool is_damaged = false;
    if (!frontiers.is_at_end() && frontiers.place() == log) {
      frontier = frontier_in(walk, frontiers.value(), log);
      is_damaged = !frontier;
      frontiers.next();
    }
    if (!is_damaged) check.finish(frontier);
  }
}

/// Reports subtree rows that no entries explain. LogCheck has compared the required ones.
void check_subtree_rows(ChainWalk& walk) {
  auto subtrees = rows_of_logs(walk, Family::index, "s", Damage::log_subtree,
                               log_of_index_row<kSubtreeKeyBytes>);
  std::optional<LogName> log;
  std::uint64_t count = 0;
  for (; !subtrees.is_at_end(); subtrees.next()) {
    if (log != subtrees.place()) {
      log = subtrees.place();
      const auto frontier =
          peek<Frontier>(walk.store.read(Family::state, log_state_key(id_of(*log))));
      count = frontier ? frontier->count : 0;
    }
    walk.report.advance();
    const unsigned level = subtrees.key()[1 + kLogIdBytes];
    const std::uint64_t first = read_big_endian(subtrees.key().subspan(2 + kLogIdBytes));
    if (!has_subtree_row(count, level, first)) {
      found_stray(walk, Family::index, subtrees.key(), std::nullopt, "the log has no such subtree");
    }
  }
}

/// Reports base frontiers of logs that have no entry above the snapshot.
void check_base_rows(ChainWalk& walk) {
  visit_rows(walk, Family::meta, as_bytes("P"), Damage::mark, [&](BytesView key, BytesView) {
    const bool has_form = walk.base && key.size() == 1 + kLogIdBytes;
    Bytes prefix = {static_cast<std::uint8_t>('e')};
    if (has_form) append(prefix, key.subspan(1));
    const auto first =
        has_form ? walk.store.rows(Family::index, prefix)->next() : Result<bool>(false);
    if (!first || !*first) {
      found_stray(walk, Family::meta, key, std::nullopt, "no log has entries above such peaks");
    }
  });
}

}  // namespace

void ChainWalk::check_logs() {
  report.begin("complete logs", store.estimated_rows(Family::index));
  check_entries(*this);
  check_subtree_rows(*this);
  check_base_rows(*this);
}

}  // namespace baolian::ledger
