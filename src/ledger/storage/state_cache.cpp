#include "ledger/storage/state_cache.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/assert.h"
#include "core/prefetch.h"
#include "ledger/log.h"

namespace baolian::ledger {
namespace {

/// Average number of reads of a row after which its generation ends. A block counts twice, because
/// it calls prefetch() before read(), so that is 8 blocks on average. With random reads, 1 in 3,000
/// rows in use is then missing from the generation and is read from the store again. Of rows used
/// 16 times less often, 6 in 10 are dropped.
constexpr std::uint64_t kAsksPerRow = 16;
/// A young generation below this size never ends early.
constexpr std::size_t kGenerationBytesMin = std::size_t{16} << 20;

/// Whether the row is the frontier of a log, which the next append to that log needs.
bool is_log_head(BytesView key) { return as_text(key).starts_with(kLogStatePrefix); }

}  // namespace

/// The value, moved to the young generation; nullopt if it is not cached.
std::optional<BytesView> StateCache::find(std::uint64_t hash, BytesView key) const {
  ++asked_;
  if (const auto value = young_.value(hash, key)) return value;
  const auto value = old_.value(hash, key);
  if (!value) return std::nullopt;
  const Bytes moved = to_bytes(*value);  // keep() may free the old generation
  old_.erase(hash, key);
  keep(hash, key, moved);
  return young_.value(hash, key);
}

bool StateCache::is_generation_over() const {
  const std::size_t bytes = young_.memory_bytes();
  if (bytes >= generation_bytes_) return true;
  return bytes >= kGenerationBytesMin && asked_ >= kAsksPerRow * young_.row_count();
}

void StateCache::keep(std::uint64_t hash, BytesView key, BytesView value) const {
  if (is_generation_over()) {
    std::swap(young_, old_);
    young_.clear();
    asked_ = 0;
  }
  young_.put(hash, key, value);
}

std::optional<Bytes> StateCache::read(BytesView key) const {
  const std::uint64_t hash = row_hash(key);
  if (const auto value = find(hash, key)) return to_bytes(*value);
  auto value = store_.read(Family::state, key);
  if (value) keep(hash, key, *value);
  return value;
}

/// Prefetches the rows for the lookups that follow.
void StateCache::expect_rows(std::span<const std::uint64_t> hashes) const {
  for (const std::uint64_t hash : hashes) {
    young_.expect_slot(hash);
    old_.expect_slot(hash);
  }
  for (const std::uint64_t hash : hashes) {
    young_.expect_row(hash);
    old_.expect_row(hash);
  }
}

void StateCache::prefetch(const std::vector<Bytes>& keys) const {
  read_many({keys.begin(), keys.end()}, [](std::size_t, std::optional<BytesView>) {});
}

void StateCache::read_many(const std::vector<BytesView>& keys, const ValueSink& sink) const {
  std::vector<std::uint64_t> hashes;
  hashes.reserve(keys.size());
  for (const BytesView key : keys) hashes.push_back(row_hash(key));
  std::vector<std::size_t> places;
  std::vector<Bytes> missing;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    if (i % kPrefetchGroup == 0) {
      expect_rows(std::span(hashes).subspan(i, std::min(kPrefetchGroup, keys.size() - i)));
    }
    if (const auto value = find(hashes[i], keys[i])) {
      sink(i, value);
    } else {
      places.push_back(i);
      missing.push_back(to_bytes(keys[i]));
    }
  }
  if (missing.empty()) return;
  const auto values = store_.read_many(Family::state, missing);
  for (std::size_t i = 0; i < missing.size(); ++i) {
    if (values[i]) keep(hashes[places[i]], missing[i], *values[i]);
    sink(places[i], values[i]);
  }
}

std::vector<KeyValue> StateCache::scan(const KeyRange& range, std::size_t limit) const {
  return store_.scan(Family::state, range, limit);
}

void StateCache::update(const std::vector<RowView>& writes) {
  std::vector<Write> group;
  group.reserve(kPrefetchGroup);
  for (const RowView& write : writes) {
    ASSERT(write.family == Family::state);
    group.push_back({row_hash(write.key), write.key, write.value, false});
    if (group.size() == kPrefetchGroup) update(group);
  }
  update(group);
}

/// Applies the writes and clears `group`.
void StateCache::update(std::vector<Write>& group) {
  std::array<std::uint64_t, kPrefetchGroup> hashes;
  ASSERT(group.size() <= hashes.size());
  for (std::size_t i = 0; i < group.size(); ++i) hashes[i] = group[i].hash;
  expect_rows(std::span(hashes).first(group.size()));
  for (Write& write : group) {
    write.is_here = young_.value(write.hash, write.key) || old_.value(write.hash, write.key);
  }
  for (const Write& write : group) {
    old_.erase(write.hash, write.key);
    if (!write.value) {
      young_.erase(write.hash, write.key);
    } else if (write.is_here || is_log_head(write.key) || has_free_room()) {
      keep(write.hash, write.key, *write.value);
    }
  }
  group.clear();
}

}  // namespace baolian::ledger
