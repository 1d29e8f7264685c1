#include "ledger/storage/write_behind.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "core/assert.h"

namespace baolian::ledger {
namespace {

using Layers = std::vector<std::shared_ptr<const MemTable>>;  // oldest first
using Page = std::function<std::vector<KeyValue>(const KeyRange& rest, std::size_t limit)>;

std::optional<Bytes> copy_of(const std::optional<BytesView>& value) {
  if (!value) return std::nullopt;
  return to_bytes(*value);
}

const MemTable::Row* find_newest(const Layers& layers, Family family, BytesView key) {
  const std::uint64_t hash = row_hash(key);
  for (auto layer = layers.rbegin(); layer != layers.rend(); ++layer) {
    if (const MemTable::Row* row = (*layer)->find(family, hash, key)) return row;
  }
  return nullptr;
}

/// Iterates over the rows of all layers in a range, ascending, with the newest row of each key.
class LayerRows {
 public:
  LayerRows(const Layers& layers, Family family, const KeyRange& range) : range_(range) {
    for (auto layer = layers.rbegin(); layer != layers.rend(); ++layer) {
      if (!(*layer)->may_have(family, range.prefix)) continue;
      const std::vector<MemTable::Run>& runs = (*layer)->runs(family);
      for (auto run = runs.rbegin(); run != runs.rend(); ++run) {
        const auto at = std::lower_bound(run->begin(), run->end(), range.first(),
                                         [](const MemTable::Place& place, BytesView key) {
                                           return KeyOrder{}(place.row->key(), key);
                                         });
        if (at != run->end()) sources_.push_back({at, run->end()});
      }
    }
  }

  /// The current row; null at the end.
  const MemTable::Row* current() const {
    const MemTable::Row* least = nullptr;
    for (const Source& source : sources_) {
      // Of equal keys the first one is kept, because newer runs come first.
      if (source.at == source.end) continue;
      const MemTable::Row* const row = source.at->row;
      if (least == nullptr || KeyOrder{}(row->key(), least->key())) least = row;
    }
    if (least == nullptr || !range_.has(least->key())) return nullptr;
    return least;
  }
  /// Moves past the current key in all runs.
  void pass(BytesView key) {
    for (Source& source : sources_) {
      if (source.at != source.end && !KeyOrder{}(key, source.at->row->key())) ++source.at;
    }
  }

 private:
  struct Source {
    MemTable::Run::const_iterator at;
    MemTable::Run::const_iterator end;
  };
  KeyRange range_;
  std::vector<Source> sources_;  ///< newer ones first
};

/// Scans a range in which rows of the layers replace those of `below`.
std::vector<KeyValue> scan_through(const Layers& layers, Family family, const KeyRange& range,
                                   std::size_t limit, const Page& below) {
  std::vector<KeyValue> out;
  if (limit == 0) return out;
  LayerRows own(layers, family, range);
  const MemTable::Row* row = own.current();
  Bytes next = to_bytes(range.from);
  for (;;) {
    const std::size_t wanted = limit - out.size();
    std::vector<KeyValue> page = below({range.prefix, next, range.until}, wanted);
    const bool is_last = page.size() < wanted;
    for (std::size_t i = 0; i < page.size() || (is_last && row != nullptr);) {
      if (out.size() == limit) return out;
      const bool is_own =
          row != nullptr && (i == page.size() || !KeyOrder{}(page[i].key, row->key()));
      if (!is_own) {
        out.push_back(std::move(page[i++]));
        next = out.back().key;
        continue;
      }
      const Bytes key = to_bytes(row->key());
      if (i < page.size() && page[i].key == key) ++i;  // overwritten or erased
      if (const auto value = row->value()) out.push_back({key, to_bytes(*value)});
      next = key;
      own.pass(key);
      row = own.current();
    }
    if (is_last || out.size() == limit) return out;
    next.push_back(0);  // the smallest key above the last one
  }
}

}  // namespace

/// The state when the layers were frozen. Threads: any.
class WriteBehindStore::FrozenState {
 public:
  FrozenState(Layers layers, std::unique_ptr<StateReader> below)
      : layers_(std::move(layers)), below_(std::move(below)) {}

  std::optional<Bytes> read(BytesView key) const {
    const ReaderLock lock(mutex_);
    if (const auto* row = find_newest(layers_, Family::state, key)) return copy_of(row->value());
    return below_->read(key);
  }
  std::vector<KeyValue> scan(const KeyRange& range, std::size_t limit) const {
    const ReaderLock lock(mutex_);
    const StateReader& below = *below_;
    return scan_through(
        layers_, Family::state, range, limit,
        [&](const KeyRange& rest, std::size_t rows) { return below.scan(rest, rows); });
  }
  bool ends_with(const std::shared_ptr<const MemTable>& layer) const {
    const ReaderLock lock(mutex_);
    return !layers_.empty() && layers_.back() == layer;
  }
  /// Replaces the layers by `below`. Requires: `below` has their rows and no newer ones.
  void settle(std::unique_ptr<StateReader> below) {
    Layers done;  // freed after the lock is released
    const WriterLock lock(mutex_);
    done.swap(layers_);
    below_.swap(below);
  }

 private:
  mutable SharedMutex mutex_;
  Layers layers_ GUARDED_BY(mutex_);
  std::unique_ptr<StateReader> below_ GUARDED_BY(mutex_);
};

class WriteBehindStore::FrozenStateReader final : public StateReader {
 public:
  explicit FrozenStateReader(std::shared_ptr<const FrozenState> state) : state_(std::move(state)) {}
  std::optional<Bytes> read(BytesView key) const override { return state_->read(key); }
  std::vector<KeyValue> scan(const KeyRange& range, std::size_t limit) const override {
    return state_->scan(range, limit);
  }

 private:
  std::shared_ptr<const FrozenState> state_;
};

WriteBehindStore::WriteBehindStore(std::unique_ptr<KeyValueStore> below, std::size_t gather_bytes)
    : below_(std::move(below)),
      gather_bytes_(gather_bytes),
      active_(std::make_shared<MemTable>()) {}

// ------------------------------------------------------------------ reading

Layers WriteBehindStore::layers() const {
  Layers out = frozen_;
  out.push_back(active_);
  return out;
}

std::optional<Bytes> WriteBehindStore::read(Family family, BytesView key) const {
  const std::uint64_t hash = row_hash(key);
  {
    const ReaderLock lock(mutex_);
    if (const auto* row = active_->find(family, hash, key)) return copy_of(row->value());
    for (auto layer = frozen_.rbegin(); layer != frozen_.rend(); ++layer) {
      if (const auto* row = (*layer)->find(family, hash, key)) return copy_of(row->value());
    }
  }
  // A layer is removed from frozen_ only after its rows are in below_.
  const auto load = [&] { return below_->read(family, key); };
  return family == Family::state ? state_below_.read(hash, key, load) : load();
}

std::vector<std::optional<Bytes>> WriteBehindStore::read_many(
    Family family, const std::vector<Bytes>& keys) const {
  std::vector<std::optional<Bytes>> out(keys.size());
  std::vector<std::size_t> places;
  std::vector<Bytes> missing;
  {
    const ReaderLock lock(mutex_);
    const Layers all = layers();
    for (std::size_t i = 0; i < keys.size(); ++i) {
      if (const auto* row = find_newest(all, family, keys[i])) {
        out[i] = copy_of(row->value());
      } else {
        places.push_back(i);
        missing.push_back(keys[i]);
      }
    }
  }
  if (missing.empty()) return out;
  auto values = below_->read_many(family, missing);
  for (std::size_t i = 0; i < missing.size(); ++i) out[places[i]] = std::move(values[i]);
  return out;
}

std::vector<KeyValue> WriteBehindStore::scan(Family family, const KeyRange& range,
                                             std::size_t limit) const {
  // Hold the lock to the end, so that the result has no part of a batch applied meanwhile.
  const ReaderLock lock(mutex_);
  return scan_through(layers(), family, range, limit, [&](const KeyRange& rest, std::size_t rows) {
    return below_->scan(family, rest, rows);
  });
}

bool WriteBehindStore::is_empty() const {
  const ReaderLock lock(mutex_);
  return frozen_.empty() && active_->row_count() == 0;
}

void WriteBehindStore::visit(Family family, BytesView first, BytesView end,
                             const std::function<void(BytesView key, BytesView value)>& row) const {
  if (is_empty()) return below_->visit(family, first, end, row);
  KeyValueStore::visit(family, first, end, row);
}

std::unique_ptr<StateReader> WriteBehindStore::freeze_state() const {
  freeze();
  // Under the lock, so that a layer flushed in between is in the frozen state below.
  const WriterLock lock(mutex_);
  auto state = std::make_shared<FrozenState>(frozen_, below_->freeze_state());
  if (!frozen_.empty()) views_.push_back(state);
  return std::make_unique<FrozenStateReader>(std::move(state));
}

// ------------------------------------------------------------------ writing

void WriteBehindStore::apply(const std::vector<StoreWrite>& batch) { apply_rows(views(batch)); }

void WriteBehindStore::apply_rows(const std::vector<RowView>& rows) {
  bool is_full = false;
  {
    const WriterLock lock(mutex_);
    active_->apply(rows);
    is_full = gathered_bytes() > 2 * gather_bytes_;
  }
  if (is_full) flush();
}

void WriteBehindStore::clear(Family family) {
  flush();
  below_->clear(family);
  state_below_.clear();
}

void WriteBehindStore::erase_range(Family family, BytesView first, BytesView end,
                                   const std::vector<StoreWrite>& batch) {
  flush();
  below_->erase_range(family, first, end, batch);
  state_below_.clear();
}

void WriteBehindStore::reclaim(Family family, BytesView first, BytesView end,
                               std::atomic<bool>& cancelled) {
  below_->reclaim(family, first, end, cancelled);
}

// ------------------------------------------------------------------ flushing

void WriteBehindStore::freeze() const {
  const WriterLock lock(mutex_);
  if (active_->row_count() == 0) return;
  frozen_.push_back(std::exchange(active_, std::make_shared<MemTable>()));
}

void WriteBehindStore::begin_flush() {
  freeze();
  const WriterLock lock(mutex_);
  is_flushing_ = !frozen_.empty();
}

void WriteBehindStore::finish_flush() {
  const MutexLock flushing(flushing_);
  bool has_written = false;
  for (;;) {
    std::shared_ptr<const MemTable> oldest;
    {
      const ReaderLock lock(mutex_);
      if (frozen_.empty()) break;
      oldest = frozen_.front();
    }
    write_down(*oldest);
    has_written = true;
    settle_views(forget(oldest), oldest);
  }
  if (!has_written) below_->flush();
}

/// Removes a layer that has been flushed. Returns: the frozen states that may still use it.
WriteBehindStore::Views WriteBehindStore::forget(const std::shared_ptr<const MemTable>& layer) {
  const WriterLock lock(mutex_);
  ASSERT(frozen_.front() == layer);
  frozen_.erase(frozen_.begin());
  if (frozen_.empty()) is_flushing_ = false;
  std::erase_if(views_, [](const auto& view) { return view.expired(); });
  return views_;
}

/// The lock ensures that no newer layer is flushed meanwhile.
void WriteBehindStore::settle_views(const Views& views,
                                    const std::shared_ptr<const MemTable>& layer) {
  for (const auto& one : views) {
    const auto view = one.lock();
    if (view && view->ends_with(layer)) view->settle(below_->freeze_state());
  }
}

/// Memory of the writes that wait for the next flush.
std::size_t WriteBehindStore::gathered_bytes() const {
  std::size_t out = active_->memory_bytes();
  if (is_flushing_) return out;
  for (const auto& layer : frozen_)
    out += layer->memory_bytes();  // frozen by freeze_state(), not by a flush
  return out;
}

std::size_t WriteBehindStore::waiting_bytes() const {
  const ReaderLock lock(mutex_);
  return gathered_bytes();
}

bool WriteBehindStore::wants_flush() const {
  const ReaderLock lock(mutex_);
  return !is_flushing_ && gathered_bytes() > gather_bytes_ + gather_bytes_ / 8;
}

void WriteBehindStore::flush() {
  begin_flush();
  finish_flush();
}

void WriteBehindStore::write_down(const MemTable& layer) {
  std::vector<RowView> rows;
  rows.reserve(layer.row_count());
  for (std::size_t i = 0; i < kFamilyCount; ++i) {
    const auto family = static_cast<Family>(i);
    for (const MemTable::Place& at : layer.sorted(family)) {
      rows.push_back({family, at.row->key(), at.row->value()});
    }
  }
  below_->apply_and_flush(rows);
  state_below_.clear();
}

}  // namespace baolian::ledger
