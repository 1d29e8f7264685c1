#include "ledger/chain/log_appender.h"

#include <algorithm>
#include <bit>
#include <span>
#include <utility>

#include "crypto/hash_batch.h"
#include "ledger/chain/chain_state.h"
#include "ledger/chain/index_rows.h"
#include "ledger/tree_hasher.h"

namespace baolian::ledger {
namespace {

/// A block appends to about a thousand logs. Frontier and run are members, so that
/// their memory is allocated once and reused for each log.
class LogAppender {
 public:
  LogAppender(const ExecutedBlock& block, const std::vector<Hash>& leaf_hashes,
              RowBatch& state_rows, RowBatch& rows)
      : block_(block), leaf_hashes_(leaf_hashes), state_rows_(state_rows), rows_(rows) {
    run_.time = block.timestamp;
    run_.height = block.height;
  }

  void append(const StateCache& state, const KeyValueStore* joined_store) {
    find_heads();
    read_frontiers(state);
    hash_entries();
    for (Head& head : heads_) {
      if (joined_store != nullptr) keep_base(*joined_store, head);
      append(head);
    }
    hasher_.finish();
    for (const auto& [key, root] : subtrees_) rows_.put(Family::index, key, root->view());
    write_frontiers();
  }

 private:
  /// A log of this block. Its appends are `count` elements of order_ from `first` on.
  struct Head {
    LogId log;
    LogStateKey state_key;
    std::size_t first = 0;
    std::size_t count = 0;
    BytesView frontier;      ///< as stored; empty for a new log
    std::uint64_t size = 0;  ///< entries of the log
  };
  struct Wish {
    std::uint64_t begin = 0;  ///< first bytes of the log's key
    std::uint32_t number = 0;
  };

  const LogId& log_of(const Wish& wish) const { return block_.appends[wish.number].append.log; }

  /// Fills order_ and heads_: by key, appends to one log in the order of execution.
  void find_heads() {
    order_.reserve(block_.appends.size());
    for (const ExecutedBlock::Append& wish : block_.appends) {
      const LogId& log = wish.append.log;
      const std::uint64_t begin = std::uint64_t{static_cast<std::uint8_t>(log.kind)} << 56 |
                                  first_bytes(log.id.view()) >> 8;
      order_.push_back({begin, static_cast<std::uint32_t>(order_.size())});
    }
    std::sort(order_.begin(), order_.end(), [](const Wish& a, const Wish& b) {
      return a.begin != b.begin ? a.begin < b.begin : a.number < b.number;
    });
    for (std::size_t first = 0; first < order_.size();) {
      std::size_t end = first + 1;
      bool is_one_log = true;
      for (; end < order_.size() && order_[end].begin == order_[first].begin; ++end) {
        is_one_log = is_one_log && log_of(order_[end]) == log_of(order_[first]);
      }
      if (!is_one_log) {  // ids with equal first bytes; a sender can choose such ids
        std::stable_sort(order_.begin() + static_cast<std::ptrdiff_t>(first),
                         order_.begin() + static_cast<std::ptrdiff_t>(end),
                         [this](const Wish& a, const Wish& b) { return log_of(a) < log_of(b); });
      }
      for (; first < end; ++first) add_to_heads(first);
    }
  }

  void add_to_heads(std::size_t at) {
    const LogId& log = log_of(order_[at]);
    if (heads_.empty() || heads_.back().log != log) {
      heads_.push_back(
          {.log = log, .state_key = log_state_key(log), .first = at, .count = 0, .frontier = {}});
    }
    ++heads_.back().count;
  }

  void read_frontiers(const StateCache& state) {
    std::vector<BytesView> keys;
    keys.reserve(heads_.size());
    for (const Head& head : heads_) keys.emplace_back(head.state_key);
    state.read_many(keys, [this](std::size_t i, std::optional<BytesView> stored) {
      if (stored) heads_[i].frontier = stored_.copy(*stored);
    });
  }

  /// An operation has the same entry in several logs, which is hashed once.
  void hash_entries() {
    std::vector<const Hash*> of_line_0(leaf_hashes_.size());
    crypto::HashBatch batch;
    Bytes encoded;
    entry_hashes_.reserve(block_.appends.size());
    for (const ExecutedBlock::Append& wish : block_.appends) {
      ASSERT(wish.leaf_index < leaf_hashes_.size());
      const Hash*& known = of_line_0[wish.leaf_index];
      if (wish.append.line == 0 && known != nullptr) {
        entry_hashes_.push_back(known);
        continue;
      }
      const LogEntry entry{.time = block_.timestamp,
                           .height = block_.height,
                           .operation = wish.leaf_index,
                           .line = wish.append.line,
                           .leaf_hash = leaf_hashes_[wish.leaf_index]};
      Hash& hash = hasher_.temporary();
      batch.add({{&kLeafPrefix, 1}, encode_into(encoded, entry)}, hash);
      entry_hashes_.push_back(&hash);
      if (wish.append.line == 0) known = &hash;
    }
    batch.finish();
  }

  void append(Head& head) {
    if (!head.frontier.empty()) {
      Decoder decoder(head.frontier);
      const bool is_whole = decoder.value(frontier_) && decoder.finish();
      ASSERT(is_whole && frontier_.is_well_formed());
      head.size = frontier_.count;
      for (const Hash& peak : frontier_.peaks) peaks_.push_back({&(hasher_.temporary() = peak)});
    }
    for (std::size_t i = head.first; i < head.first + head.count; ++i) {
      const ExecutedBlock::Append& wish = block_.appends[order_[i].number];
      run_.items.push_back({.operation = wish.leaf_index, .line = wish.append.line});
      add_peak(head, {entry_hashes_[order_[i].number]});
      if (run_.items.size() == kRunEntriesMax) write_run(head);
    }
    if (!run_.items.empty()) write_run(head);
  }

  /// As Frontier::append(), but the nodes of all logs are hashed together.
  void add_peak(Head& head, TreeHasher::Node root) {
    ASSERT(head.size < UINT64_MAX);
    unsigned level = 0;
    for (std::uint64_t rest = head.size; (rest & 1) != 0; rest >>= 1) {
      root = hasher_.add(kNodePrefix, peaks_.back(), root, hasher_.temporary());
      peaks_.pop_back();
      if (++level < kSubtreeLevelMin) continue;
      Bytes key = chain_keys::log_subtree(head.log, level, (head.size >> level) << level);
      subtrees_.emplace_back(std::move(key), root.hash);
    }
    peaks_.push_back(root);
    ++head.size;
  }

  void write_frontiers() {
    std::size_t next = 0;
    for (const Head& head : heads_) {
      frontier_.count = head.size;
      frontier_.peaks.resize(static_cast<std::size_t>(std::popcount(head.size)));
      for (Hash& peak : frontier_.peaks) peak = *peaks_[next++].hash;
      state_rows_.put_as(Family::state, head.state_key, frontier_);
    }
  }

  void write_run(const Head& head) {
    rows_.put_as(Family::index, chain_keys::log_run(head.log, head.size - 1), run_);
    run_.items.clear();
  }

  /// Stores the frontier below the snapshot, which proofs of later entries need. The store does not
  /// have the older entries.
  void keep_base(const KeyValueStore& store, const Head& head) {
    const Bytes key = chain_keys::log_base(head.log);
    if (store.read(Family::meta, key)) return;
    if (head.frontier.empty()) {
      rows_.put_as(Family::meta, key, Frontier{});
    } else {
      rows_.put(Family::meta, key, head.frontier);
    }
  }

  const ExecutedBlock& block_;
  const std::vector<Hash>& leaf_hashes_;
  RowBatch& state_rows_;
  RowBatch& rows_;
  std::vector<Wish> order_;
  std::vector<Head> heads_;
  ByteStack stored_;  ///< frontiers before this block
  Frontier frontier_;
  LogRun run_;
  TreeHasher hasher_;
  std::vector<const Hash*> entry_hashes_;                ///< in the order of block_.appends
  std::vector<TreeHasher::Node> peaks_;                  ///< of all logs, in the order of heads_
  std::vector<std::pair<Bytes, const Hash*>> subtrees_;  ///< rows that wait for hasher_
};

}  // namespace

void append_to_logs(const ExecutedBlock& block, const std::vector<Hash>& leaf_hashes,
                    const StateCache& state, const KeyValueStore* joined_store,
                    RowBatch& state_rows, RowBatch& rows) {
  LogAppender(block, leaf_hashes, state_rows, rows).append(state, joined_store);
}

}  // namespace baolian::ledger
