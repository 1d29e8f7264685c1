#include "ledger/storage/memtable.h"

#include <algorithm>
#include <compare>
#include <iterator>
#include <span>

#include "core/prefetch.h"

namespace baolian::ledger {
namespace {

using Place = MemTable::Place;

std::strong_ordering order_of(const Place& a, const Place& b) {
  if (a.begin != b.begin) return a.begin <=> b.begin;
  if (a.next != b.next) return a.next <=> b.next;
  return as_text(a.row->key()) <=> as_text(b.row->key());
}

bool is_before(const Place& a, const Place& b) { return order_of(a, b) < 0; }

/// The place of a key without a row, for comparisons.
Place begin_of(BytesView key) {
  std::array<std::uint8_t, 16> begin{};  // zeros behind a shorter key sort it first
  std::copy_n(key.begin(), std::min(key.size(), begin.size()), begin.begin());
  return {first_bytes(begin), first_bytes(std::span(begin).subspan(8)), nullptr};
}

Place place_of(const MemTable::Row* row) {
  Place out = begin_of(row->key());
  out.row = row;
  return out;
}

/// Merges two runs. Of a key in both, the newer row is kept.
MemTable::Run merged(const MemTable::Run& older, const MemTable::Run& newer) {
  MemTable::Run out;
  out.reserve(older.size() + newer.size());
  auto a = older.begin();
  auto b = newer.begin();
  while (a != older.end() && b != newer.end()) {
    const std::strong_ordering order = order_of(*a, *b);
    if (order == 0) ++a;
    out.push_back(order < 0 ? *a++ : *b++);
  }
  out.insert(out.end(), a, older.end());
  out.insert(out.end(), b, newer.end());
  return out;
}

/// Sorts rows by key. Of rows with the same key the last one is kept.
void sort_rows(MemTable::Run& rows) {
  // Writes of contracts are already sorted.
  const auto is_not_above = [](const Place& a, const Place& b) { return order_of(a, b) >= 0; };
  if (std::adjacent_find(rows.begin(), rows.end(), is_not_above) == rows.end()) return;
  std::stable_sort(rows.begin(), rows.end(), is_before);
  auto kept = rows.begin();
  for (auto at = std::next(kept); at != rows.end(); ++at) {
    if (order_of(*kept, *at) != 0) ++kept;
    *kept = *at;
  }
  rows.erase(std::next(kept), rows.end());
}

}  // namespace

void MemTable::apply(const std::vector<RowView>& batch) {
  std::vector<RowView> others;
  others.reserve(batch.size());
  Run& index = of(Family::index).fresh;
  for (const RowView& row : batch) {
    if (row.family != Family::index) {
      others.push_back(row);
    } else {
      index.push_back(place_of(index_rows_.add(row.key, row.value, RowArena::Value::stays)));
    }
  }
  put_in_tables(others);
  end_batch();
}

void MemTable::put_in_tables(const std::vector<RowView>& batch) {
  std::array<std::uint64_t, kPrefetchGroup> hashes;
  for (std::size_t first = 0; first < batch.size(); first += kPrefetchGroup) {
    const std::size_t count = std::min(kPrefetchGroup, batch.size() - first);
    const auto group = std::span(batch).subspan(first, count);
    for (std::size_t i = 0; i < count; ++i) {
      hashes[i] = row_hash(group[i].key);
      of(group[i].family).table.expect_slot(hashes[i]);
    }
    for (std::size_t i = 0; i < count; ++i) of(group[i].family).table.expect_row(hashes[i]);
    for (std::size_t i = 0; i < count; ++i) put(group[i], hashes[i]);
  }
}

void MemTable::put(const RowView& row, std::uint64_t hash) {
  Rows& rows = of(row.family);
  const auto [place, is_new] = rows.table.put(hash, row.key, row.value);
  if (!is_new) return;
  rows.fresh.push_back(place_of(place));
  if (row.family != Family::state) return;
  if (const auto prefix = KeyFilter::of_prefix(row.key)) prefixes_.add(*prefix);
}

/// Adds the rows of the batch to the runs.
void MemTable::end_batch() {
  for (Rows& rows : families_) {
    if (rows.fresh.empty()) continue;
    sort_rows(rows.fresh);
    rows.runs.push_back(std::move(rows.fresh));
    rows.fresh.clear();
    while (rows.runs.size() > 1 &&
           std::prev(rows.runs.end(), 2)->size() <= rows.runs.back().size()) {
      Run both = merged(*std::prev(rows.runs.end(), 2), rows.runs.back());
      rows.runs.pop_back();
      rows.runs.back() = std::move(both);
    }
  }
}

const MemTable::Row* MemTable::find(Family family, std::uint64_t hash, BytesView key) const {
  if (family != Family::index) return of(family).table.find(hash, key);
  const Place wanted = begin_of(key);
  const auto is_below = [&](const Place& at, BytesView) {
    if (at.begin != wanted.begin) return at.begin < wanted.begin;
    if (at.next != wanted.next) return at.next < wanted.next;
    return as_text(at.row->key()) < as_text(key);
  };
  const std::vector<Run>& all = runs(family);
  for (auto run = all.rbegin(); run != all.rend(); ++run) {
    const auto at = std::lower_bound(run->begin(), run->end(), key, is_below);
    if (at != run->end() && as_text(at->row->key()) == as_text(key)) return at->row;
  }
  return nullptr;
}

bool MemTable::may_have(Family family, BytesView prefix) const {
  const auto number = KeyFilter::of_prefix(prefix);
  return family != Family::state || !number || prefixes_.may_have(*number);
}

MemTable::Run MemTable::sorted(Family family) const {
  Run out;
  const std::vector<Run>& runs = of(family).runs;
  for (auto run = runs.rbegin(); run != runs.rend(); ++run) out = merged(*run, out);
  return out;
}

std::size_t MemTable::row_count() const {
  std::size_t out = 0;
  for (const Rows& rows : families_) {
    out += rows.fresh.size();
    for (const Run& run : rows.runs) out += run.size();
  }
  return out;
}

std::size_t MemTable::memory_bytes() const {
  std::size_t out = prefixes_.memory_bytes() + index_rows_.bytes();
  for (const Rows& rows : families_) out += rows.table.memory_bytes();
  return out + row_count() * sizeof(Place);
}

}  // namespace baolian::ledger
