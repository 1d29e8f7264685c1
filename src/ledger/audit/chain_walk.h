/// State that the parts of audit_chain() share. Not for other folders.
#pragma once

#include <algorithm>
#include <deque>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/audit/chain_audit.h"
#include "ledger/chain/chain_state.h"
#include "ledger/files/archive.h"
#include "ledger/merkle.h"

namespace baolian::ledger {

/// Block times and the first 8 bytes of each operation's leaf hash, to compare log entries with.
/// Eight bytes are enough to find damage. Deliberate collisions do not pass, because the log's
/// frontier in the certified state commits to the whole hashes.
class LeafTable {
 public:
  /// Requires: heights in order, from 0.
  void add_block(TimeMs timestamp, const CheckedBlock& block);
  /// Adds a block that could not be read. Its log entries are not compared.
  void add_unknown();

  enum class Answer : std::uint8_t { right, wrong_time, no_leaf, wrong_leaf, unknown };
  Answer compare(const LogEntry& entry) const;

 private:
  static constexpr std::uint64_t kUnknownTime = ~std::uint64_t{0};
  std::deque<std::uint64_t> leaves_;
  std::deque<std::uint64_t> first_leaf_;  // by height: index of the block's first leaf
  std::deque<std::uint64_t> times_ms_;    // by height
};

/// Checks one kind of index rows, those with one tag. A new kind of index rows needs a class here
/// and a line in make_index_checks().
class IndexCheck {
 public:
  virtual ~IndexCheck() = default;
  /// Called for every height from 0. `content.is_whole` is false for a damaged or missing block.
  virtual void on_block(Height height, const CheckedBlock& content) = 0;
  /// Called after the newest block. Reports rows that no block explains.
  virtual void finish() = 0;
};

/// A mark of the meta family.
template <typename T>
struct StoredMark {
  bool is_there = false;
  std::optional<T> value;  ///< none if it is missing or does not decode
};

struct ChainWalk {
  const AuditStore& store;
  const ChainAuditConfig& config;
  AuditReport& report;
  ChainId chain_id;

  ChainAuditResult result;
  /// The snapshot with which the chain began, if there is a valid one. Below its height the store
  /// has no blocks and log entries, and only header 0 and the headers with which epochs ended.
  std::optional<SnapshotHead> base;
  /// Highest height whose epoch is known; set if the record of the next epoch is damaged.
  std::optional<Height> epochs_known_to;
  std::optional<Header> newest_header;
  Frontier history;              ///< over the correct hashes of headers 0..newest
  bool history_is_whole = true;  ///< false: the hash of some height is unknown
  LeafTable leaves;
  /// Keys of damaged LeafPage rows. They are findings already, so their log entries are not
  /// reported again.
  std::set<Bytes> damaged_leaf_pages;

  ChainWalk(const AuditStore& opened, const ChainAuditConfig& how, AuditReport& to)
      : store(opened), config(how), report(to), chain_id(chain_id_of(how.genesis)) {}

  /// Reads and decodes a row. Returns nullopt if it is absent or damaged; damage becomes a finding.
  template <typename T>
  std::optional<T> row(Family family, const Bytes& key, Damage damage, std::optional<Height> height,
                       std::string_view name) {
    return decoded<T>(bytes(family, key, damage, height, name), damage, height, name);
  }
  template <typename T>
  std::optional<T> decoded(const std::optional<Bytes>& raw, Damage damage,
                           std::optional<Height> height, std::string_view name) {
    if (!raw) return std::nullopt;
    auto value = decode<T>(*raw);
    if (value) return *std::move(value);
    report.found(damage, height, std::string(name), "it does not decode: " + value.error().context);
    return std::nullopt;
  }
  /// The bytes of a row. A read error becomes a finding.
  std::optional<Bytes> bytes(Family family, const Bytes& key, Damage damage,
                             std::optional<Height> height, std::string_view name);
  /// As row(), for a mark.
  template <typename T>
  StoredMark<T> mark(const Bytes& key, std::string_view name) {
    const auto raw = bytes(Family::meta, key, Damage::mark, std::nullopt, name);
    return {raw.has_value(), decoded<T>(raw, Damage::mark, std::nullopt, name)};
  }
  void found_mark(std::string_view name, std::string what) {
    report.found(Damage::mark, std::nullopt, std::string(name), std::move(what));
  }

  /// Whether the store must have the header of this height: height 0, heights from the base on, and
  /// those with which epochs ended.
  bool has_header_row(Height height) const;
  const crypto::EpochRecord* epoch_at(Height height) const;  ///< nullptr if unknown
  const crypto::EpochRecord* pending_at(Height height) const;

  /// Reads a pruned block from the archive; nothing if it is not there. Reports each damage and
  /// each missing file once. Requires: ascending heights.
  std::optional<StoredBlock> archived_block(Height height);
  /// Reads a block from the store or the archive, without findings.
  std::optional<StoredBlock> peek_block(Height height) const;

  // The steps of audit_chain(), in this order.
  void check_marks();  ///< newest height, epochs
  void check_blocks(const std::vector<std::unique_ptr<IndexCheck>>& index);
  void check_history();
  void check_state();
  void check_logs();
  void check_archives();
  void check_strays();

 private:
  std::optional<ArchiveFile> archive_file_;  ///< the file that archived_block() read last
  std::optional<HeightSpan> unreadable_;     ///< span of a file that cannot be opened; reported
  std::optional<HeightSpan> missing_;        ///< pruned heights without an archive file
};

std::vector<std::unique_ptr<IndexCheck>> make_index_checks(ChainWalk& walk);

/// Calls `visit(key, value)` for every row with the prefix. A read error becomes a finding and ends
/// the visit. Returns: false after a read error.
template <typename Visit>
bool visit_rows(ChainWalk& walk, Family family, BytesView prefix, Damage damage,
                const Visit& visit) {
  const auto cursor = walk.store.rows(family, prefix);
  for (;;) {
    const auto next = cursor->next();
    if (!next) {
      walk.report.found(damage, std::nullopt, "rows after " + to_hex(prefix), next.error().context);
      return false;
    }
    if (!*next) return true;
    visit(cursor->key(), cursor->value());
  }
}

/// The height in the last eight bytes of a key of the form tag(1) height(8); nullopt for other
/// keys.
std::optional<Height> height_in_key(BytesView key);

/// Reports a row that nothing in the chain explains.
void found_stray(ChainWalk& walk, Family family, BytesView key, std::optional<Height> height,
                 std::string what);

/// Iterates over rows whose keys name a Place. Other keys and read errors become findings.
template <typename Place>
class KeyedRows {
 public:
  struct Rows {
    Family family;
    std::string_view prefix;
    Damage damage;      ///< of a read error
    const char* name;   ///< place of a read error
    const char* stray;  ///< what is wrong with a key of another form
  };
  /// Returns nullopt for a key of another form.
  using PlaceOf = std::optional<Place> (*)(BytesView key);

  KeyedRows(ChainWalk& walk, const Rows& rows, PlaceOf place_of)
      : walk_(walk),
        rows_(rows),
        place_of_(place_of),
        cursor_(walk.store.rows(rows.family, as_bytes(rows.prefix))) {
    next();
  }

  bool is_at_end() const { return !place_.has_value(); }
  /// Place, key and value of the current row. Requires: not at the end.
  const Place& place() const { return *place_; }
  BytesView key() const { return cursor_->key(); }
  BytesView value() const { return cursor_->value(); }
  bool was_unreadable() const { return was_unreadable_; }

  void next() {
    place_.reset();
    for (;;) {
      const auto is_there = cursor_->next();
      if (!is_there) {
        was_unreadable_ = true;
        walk_.report.found(rows_.damage, std::nullopt, rows_.name, is_there.error().context);
        return;
      }
      if (!*is_there) return;
      place_ = place_of_(key());
      if (place_) return;
      found_stray(walk_, rows_.family, key(), std::nullopt, rows_.stray);
    }
  }

 private:
  ChainWalk& walk_;
  Rows rows_;
  PlaceOf place_of_;
  std::unique_ptr<RowCursor> cursor_;
  std::optional<Place> place_;
  bool was_unreadable_ = false;
};

std::string at_height(std::string_view what, Height height);

/// What is wrong with a row: the read error, that it is missing, or else `otherwise`.
std::string problem_of(const RowRead& row, std::string_view otherwise = {});

/// Whether a tree of `count` leaves has a row for the subtree of this level from `first` on.
bool has_subtree_row(std::uint64_t count, unsigned level, std::uint64_t first);

/// The value that most witnesses name; of several such values the first.
template <typename T>
std::optional<T> majority_of(const std::vector<T>& witnesses) {
  if (witnesses.empty()) return std::nullopt;
  const auto votes = [&](const T& one) { return std::ranges::count(witnesses, one); };
  return *std::max_element(witnesses.begin(), witnesses.end(),
                           [&](const T& a, const T& b) { return votes(a) < votes(b); });
}

}  // namespace baolian::ledger
