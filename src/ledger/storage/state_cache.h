/// Cache of state rows: members, records, frontiers of logs. Rows read by blocks are cached,
/// because later blocks mostly read the same rows. Rows only written are cached while there is free
/// space. The frontier of a log is always cached, because the next append to the log needs it.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "ledger/storage/row_table.h"
#include "ledger/storage/state_view.h"
#include "ledger/storage/store.h"

namespace baolian::ledger {

/// Two generations. A read moves a row to the young generation. When that is full, or its rows were
/// read 16 times on average, it becomes the old generation and the previous old generation is
/// freed. The second condition frees rows that are no longer in use, and the memory that grown
/// values left behind.
///
/// Bounds:     bytes_max of memory plus one piece. A new limit takes effect as rows are added.
/// Ownership:  does not own the store, which must outlive it.
/// Threads:    only the thread that appends blocks; reads also change the cache.
class StateCache final : public StateReader {
 public:
  StateCache(const KeyValueStore& store, std::size_t bytes_max)
      : store_(store), generation_bytes_(bytes_max / 2) {}
  void set_cache_limit(std::size_t bytes_max) { generation_bytes_ = bytes_max / 2; }

  std::optional<Bytes> read(BytesView key) const override;
  using StateReader::scan;
  std::vector<KeyValue> scan(const KeyRange& range, std::size_t limit) const override;
  void prefetch(const std::vector<Bytes>& keys) const override;
  /// Receives the index of a key in `keys` and its value, nullopt if the key is absent. The view is
  /// valid during the call only.
  using ValueSink = std::function<void(std::size_t key, std::optional<BytesView> value)>;
  /// Passes the value of each key to `sink`, cached ones first. Fastest for ascending keys.
  void read_many(const std::vector<BytesView>& keys, const ValueSink& sink) const;
  /// Follows the state writes of a block once the store has them: updates cached rows and adds
  /// others by the rules above.
  void update(const std::vector<RowView>& writes);

  std::size_t row_count() const { return young_.row_count() + old_.row_count(); }

 private:
  struct Write {
    std::uint64_t hash;
    BytesView key;
    std::optional<BytesView> value;
    bool is_here;
  };
  void update(std::vector<Write>& group);
  void expect_rows(std::span<const std::uint64_t> hashes) const;
  std::optional<BytesView> find(std::uint64_t hash, BytesView key) const;
  bool is_generation_over() const;
  void keep(std::uint64_t hash, BytesView key, BytesView value) const;
  bool has_free_room() const {
    return young_.memory_bytes() + old_.memory_bytes() < generation_bytes_;
  }

  const KeyValueStore& store_;
  std::size_t generation_bytes_;
  // Reads are const to the caller although they fill the cache.
  mutable RowTable young_;
  mutable RowTable old_;
  mutable std::uint64_t asked_ = 0;  ///< reads since this generation began
};

}  // namespace baolian::ledger
