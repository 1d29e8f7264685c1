/// A store that collects writes in a memtable and flushes them to the store below in order of their
/// keys (docs/dev/architecture.md).
#pragma once

#include <atomic>
#include <memory>
#include <vector>

#include "core/mutex.h"
#include "ledger/storage/memtable.h"
#include "ledger/storage/row_cache.h"
#include "ledger/storage/store.h"

namespace baolian::ledger {

/// Every exit of the process loses unflushed writes. The caller must be able to repeat them; a node
/// executes them again from the consensus log.
///
/// Memory:   the active memtable and those being written. wants_flush() is true above 112.5 % of
///           the limit; above 200 % apply() flushes before it returns. A frozen state keeps its
///           memtables only until they are flushed.
/// Threads:  any. apply() below 200 % of the limit and begin_flush() do not wait for the disk.
///           finish_flush() does; other threads read and write meanwhile.
class WriteBehindStore final : public KeyValueStore {
 public:
  static constexpr std::size_t kGatherBytes = std::size_t{72} << 20;

  explicit WriteBehindStore(std::unique_ptr<KeyValueStore> below,
                            std::size_t gather_bytes = kGatherBytes);

  std::optional<Bytes> read(Family family, BytesView key) const override;
  using KeyValueStore::scan;
  std::vector<KeyValue> scan(Family family, const KeyRange& range,
                             std::size_t limit) const override;
  void visit(Family family, BytesView first, BytesView end,
             const std::function<void(BytesView key, BytesView value)>& row) const override;
  std::vector<std::optional<Bytes>> read_many(Family family,
                                              const std::vector<Bytes>& keys) const override;
  std::unique_ptr<StateReader> freeze_state() const override;
  void apply(const std::vector<StoreWrite>& batch) override;
  void apply_rows(const std::vector<RowView>& rows) override;
  void clear(Family family) override;
  /// Requires: no other thread writes rows of the range meanwhile.
  void erase_range(Family family, BytesView first, BytesView end,
                   const std::vector<StoreWrite>& batch) override;
  void reclaim(Family family, BytesView first, BytesView end,
               std::atomic<bool>& cancelled) override;
  void begin_flush() override;
  void finish_flush() override;
  void flush() override;
  std::size_t waiting_bytes() const override;
  bool wants_flush() const override;
  void set_memtable_limit(std::size_t bytes) override { gather_bytes_ = bytes; }

 private:
  using Layers = std::vector<std::shared_ptr<const MemTable>>;
  class FrozenState;
  class FrozenStateReader;
  using Views = std::vector<std::weak_ptr<FrozenState>>;

  void freeze() const EXCLUDES(mutex_);
  std::size_t gathered_bytes() const REQUIRES_SHARED(mutex_);
  Layers layers() const REQUIRES_SHARED(mutex_);
  bool is_empty() const EXCLUDES(mutex_);
  void write_down(const MemTable& layer);
  Views forget(const std::shared_ptr<const MemTable>& layer);
  void settle_views(const Views& views, const std::shared_ptr<const MemTable>& layer)
      REQUIRES(flushing_);

  const std::unique_ptr<KeyValueStore> below_;
  std::atomic<std::size_t> gather_bytes_;
  mutable RowCache state_below_;
  Mutex flushing_;
  mutable SharedMutex mutex_;
  // Mutable, because freezing the active memtable does not change what readers see.
  /// Changing its rows takes the writer lock.
  mutable std::shared_ptr<MemTable> active_ GUARDED_BY(mutex_);
  mutable Layers frozen_ GUARDED_BY(mutex_);  ///< oldest first; flush() writes them to `below_`
  /// The flush that has begun writes all of `frozen_`.
  bool is_flushing_ GUARDED_BY(mutex_) = false;
  mutable Views views_ GUARDED_BY(mutex_);  ///< frozen states that may still use memtables
};

}  // namespace baolian::ledger
