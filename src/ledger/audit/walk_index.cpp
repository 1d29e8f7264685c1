/// Checks index rows that are derived from blocks, with one class for each kind.
#include <algorithm>
#include <type_traits>

#include "ledger/audit/chain_walk.h"
#include "ledger/chain/index_rows.h"

namespace baolian::ledger {
namespace {

/// Rows of tag 't': where a transaction was executed.
///
/// on_block() looks up the row of each transaction, so every required row is compared. finish()
/// counts the rows of each height. Only if a height has too many are its blocks read again, to name
/// the rows that nothing explains.
class TransactionRows final : public IndexCheck {
 public:
  explicit TransactionRows(ChainWalk& walk) : walk_(walk) {}

  void on_block(Height height, const CheckedBlock& content) override {
    expected_.push_back(content.is_whole ? 0 : kUnknown);
    for (const BlockTransaction& transaction : content.transactions) check(height, transaction);
  }

  void finish() override {
    std::vector<std::int64_t> stored(expected_.size(), 0);
    for_each_row([&](BytesView key, const TransactionRow& row) {
      if (row.height.value >= stored.size()) {
        found_stray(walk_, Family::index, key, row.height, "the chain ends below");
      } else {
        ++stored[row.height.value];
      }
      walk_.report.advance();
    });
    const auto has_more = [&](Height height) {
      const std::int64_t expected = expected_[height.value];
      return expected != kUnknown && stored[height.value] > expected;
    };
    bool is_needed = false;
    for (std::uint64_t height = 0; height < stored.size(); ++height) {
      is_needed = is_needed || has_more(Height{height});
    }
    if (!is_needed) return;
    for_each_row([&](BytesView key, const TransactionRow& row) {
      if (row.height.value >= stored.size() || !has_more(row.height)) return;
      if (is_executed_at(TxId::from(key.subspan(1)), row)) return;
      found_stray(walk_, Family::index, key, row.height, "the block has no such transaction");
    });
  }

 private:
  static constexpr std::int64_t kUnknown = -1;

  void found(Height height, const TxId& id, std::string what) {
    if (!reported_.insert(chain_keys::transaction(id)).second) return;
    walk_.report.found(Damage::index, height, "transaction row " + id.hex(), std::move(what));
  }

  void check(Height height, const BlockTransaction& transaction) {
    const auto raw = walk_.store.read(Family::index, chain_keys::transaction(transaction.id));
    if (!raw || !*raw) return found(height, transaction.id, problem_of(raw));
    const auto row = decode<TransactionRow>(**raw);
    if (!row) {
      return found(height, transaction.id, "it does not decode: " + row.error().context);
    }
    const auto place = std::pair(row->height, row->first_leaf);
    const auto here = std::pair(height, transaction.first_leaf);
    if (place == here) {
      if (row->rejected_whole != transaction.rejected_whole) {
        found(height, transaction.id, "it says wrongly whether the transaction was rejected");
      }
      if (expected_.back() != kUnknown) ++expected_.back();
      return;
    }
    // The same id was executed more than once. The first execution keeps the row, unless it was
    // rejected as a whole and a later one was not.
    const bool may_be_earlier =
        place < here && (!row->rejected_whole || transaction.rejected_whole);
    const bool may_be_later = place > here && transaction.rejected_whole && !row->rejected_whole;
    if ((!may_be_earlier && !may_be_later) || !is_executed_at(transaction.id, *row)) {
      found(height, transaction.id, "it names another place");
    }
  }

  /// Whether the block that a row names has this transaction at this place.
  bool is_executed_at(const TxId& id, const TransactionRow& row) {
    if (!cached_ || *cached_ != row.height) {
      cached_ = row.height;
      transactions_.clear();
      const auto block = walk_.peek_block(row.height);
      is_known_ = block.has_value() || row.height > walk_.result.pruned;
      if (block) transactions_ = transactions_of(*block);
    }
    if (!is_known_) return true;  // pruned, and this node lacks the archive file
    return std::any_of(transactions_.begin(), transactions_.end(), [&](const auto& transaction) {
      return transaction.id == id && transaction.first_leaf == row.first_leaf &&
             transaction.rejected_whole == row.rejected_whole;
    });
  }

  /// Visits the rows of the tag that are no finding yet. Rows that do not decode are reported.
  template <typename Visit>
  void for_each_row(const Visit& visit) {
    visit_rows(walk_, Family::index, as_bytes("t"), Damage::index,
               [&](BytesView key, BytesView value) {
                 if (reported_.contains(to_bytes(key))) return;
                 const auto row = decode<TransactionRow>(value);
                 if (row && key.size() == 1 + TxId::kSize) return visit(key, *row);
                 reported_.insert(to_bytes(key));
                 found_stray(walk_, Family::index, key, std::nullopt, "it is no transaction's row");
               });
  }

  ChainWalk& walk_;
  std::vector<std::int64_t> expected_;  ///< number of correct rows by height
  std::set<Bytes> reported_;            ///< keys of rows that are findings already
  std::optional<Height> cached_;
  bool is_known_ = true;
  std::vector<BlockTransaction> transactions_;  ///< of the cached height
};

/// The items [first, first + count) of a list.
template <typename Item>
std::vector<Item> part_of(const std::vector<Item>& all, std::size_t first, std::size_t count) {
  const auto begin = all.begin() + static_cast<std::ptrdiff_t>(first);
  return {begin, begin + static_cast<std::ptrdiff_t>(count)};
}

/// OperationPage rows, for PageRows.
struct OperationPages {
  static constexpr std::string_view kTag = "o";
  static constexpr const char* kName = "operation rows";
  static constexpr const char* kDiffers = "it is not what the block's operations and receipts give";
  static Bytes page(const CheckedBlock& block, std::size_t first, std::size_t count) {
    return encode(OperationPage{.rows = part_of(block.operations, first, count)});
  }
};

struct LeafPages {
  static constexpr std::string_view kTag = "l";
  static constexpr const char* kName = "leaf hashes";
  static constexpr const char* kDiffers = "they are not those of the block's operations";
  static Bytes page(const CheckedBlock& block, std::size_t first, std::size_t count) {
    return encode(LeafPage{.hashes = part_of(block.leaf_hashes, first, count)});
  }
};

/// Checks rows of one tag that each hold a page of leaves. They are in the order of blocks and
/// leaves, so one cursor moves along with the blocks. Rows of a damaged or missing block are
/// skipped, because their right content is unknown.
template <typename Kind>
class PageRows final : public IndexCheck {
 public:
  explicit PageRows(ChainWalk& walk)
      : walk_(walk),
        rows_(
            walk,
            {Family::index, Kind::kTag, Damage::index, Kind::kName, "no operation has such a row"},
            place_of) {}

  void on_block(Height height, const CheckedBlock& content) override {
    const std::size_t expected = content.leaf_hashes.size();
    std::uint32_t leaf = 0;
    for (; !rows_.is_at_end() && rows_.place().height <= height; rows_.next()) {
      const Place& place = rows_.place();
      if (!content.is_whole && place.height == height) continue;
      const bool is_page = place.leaf % kPageOperationsMax == 0;
      if (place.height < height || place.leaf >= expected || !is_page) {
        found_stray(walk_, Family::index, rows_.key(), place.height,
                    "the block has no such operation");
        continue;
      }
      found_missing(height, leaf, place.leaf);
      leaf = place.leaf + check(place, content);
    }
    // After a read error, later rows are not reported as missing.
    if (!content.is_whole || rows_.was_unreadable()) return;
    found_missing(height, leaf, static_cast<std::uint32_t>(expected));
  }

  void finish() override {
    for (; !rows_.is_at_end(); rows_.next()) {
      found_stray(walk_, Family::index, rows_.key(), rows_.place().height, "the chain ends below");
    }
    walk_.report.advance(count_);
  }

 private:
  static constexpr std::size_t kKeyBytes = 1 + 8 + 4;  // tag, height, leaf

  struct Place {
    Height height;
    std::uint32_t leaf = 0;
  };

  void found(Height height, std::uint32_t leaf, std::string what) {
    if constexpr (std::is_same_v<Kind, LeafPages>) {
      walk_.damaged_leaf_pages.insert(chain_keys::leaf_hashes(height, leaf));
    }
    walk_.report.found(Damage::index, height,
                       std::string(Kind::kName) + " from " + std::to_string(leaf), std::move(what));
  }

  /// Reports the missing pages of the leaves [from, to).
  void found_missing(Height height, std::uint32_t from, std::uint32_t to) {
    for (; from < to; from += kPageOperationsMax) found(height, from, "it is missing");
  }

  /// Compares the current row with the block. Returns: the number of leaves in the page.
  std::uint32_t check(const Place& place, const CheckedBlock& block) {
    ++count_;
    const auto size =
        std::min<std::size_t>(block.leaf_hashes.size() - place.leaf, kPageOperationsMax);
    const Bytes right = Kind::page(block, place.leaf, size);
    const BytesView value = rows_.value();
    if (!std::equal(value.begin(), value.end(), right.begin(), right.end())) {
      found(place.height, place.leaf, Kind::kDiffers);
    }
    return static_cast<std::uint32_t>(size);
  }

  static std::optional<Place> place_of(BytesView key) {
    if (key.size() != kKeyBytes) return std::nullopt;
    return Place{Height{read_big_endian(key.subspan(1, 8))},
                 static_cast<std::uint32_t>(read_big_endian(key.subspan(9)))};
  }

  ChainWalk& walk_;
  KeyedRows<Place> rows_;
  std::uint64_t count_ = 0;
};

}  // namespace

std::vector<std::unique_ptr<IndexCheck>> make_index_checks(ChainWalk& walk) {
  std::vector<std::unique_ptr<IndexCheck>> checks;
  checks.push_back(std::make_unique<TransactionRows>(walk));
  checks.push_back(std::make_unique<PageRows<LeafPages>>(walk));
  checks.push_back(std::make_unique<PageRows<OperationPages>>(walk));
  return checks;
}

}  // namespace baolian::ledger
