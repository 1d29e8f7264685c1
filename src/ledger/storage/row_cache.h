/// The last rows that were read from the disk, and those that were not there. A request or a step
/// of a claim reads the same few rows again and again.
#pragma once

#include <algorithm>
#include <optional>
#include <vector>

#include "core/bytes.h"
#include "core/mutex.h"

namespace baolian::ledger {

/// Each hash has one place, so a row replaces another. Threads: any.
class RowCache {
 public:
  /// `load` reads the row from the disk. If clear() is called meanwhile, its result is not kept.
  template <typename Load>
  std::optional<Bytes> read(std::uint64_t hash, BytesView key, const Load& load) {
    std::uint64_t generation = 0;
    {
      const MutexLock lock(mutex_);
      const Slot& slot = slots_[hash % kSlots];
      if (slot.generation == generation_ && std::ranges::equal(slot.key, key)) return slot.value;
      generation = generation_;
    }
    std::optional<Bytes> out = load();
    if (out && out->size() > kValueBytesMax) return out;
    const MutexLock lock(mutex_);
    Slot& slot = slots_[hash % kSlots];
    slot.generation = generation;
    slot.key.assign(key.begin(), key.end());
    slot.value = out;
    return out;
  }

  /// Call it after rows on the disk have changed.
  void clear() {
    const MutexLock lock(mutex_);
    ++generation_;
  }

 private:
  static constexpr std::size_t kSlots = 4'096;
  static constexpr std::size_t kValueBytesMax = 1'024;
  struct Slot {
    std::uint64_t generation = 0;
    Bytes key;
    std::optional<Bytes> value;
  };

  Mutex mutex_;
  std::uint64_t generation_ GUARDED_BY(mutex_) = 1;
  std::vector<Slot> slots_ GUARDED_BY(mutex_) = std::vector<Slot>(kSlots);
};

}  // namespace baolian::ledger
