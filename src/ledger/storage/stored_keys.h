/// Filters over the state keys that a store has on its disk. Each new person or record causes
/// lookups that find nothing, and RocksDB asks every sorted run for each of them.
///
/// A table is the keys with one text before the first '/'. Lookups that find nothing in a table
/// build its filter, a page of keys at a time. So a start reads nothing, and other tables take no
/// memory. A filter answers only when it has all keys of its table. Erased keys stay in it.
///
/// Threads: safe for concurrent use.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "core/mutex.h"
#include "ledger/storage/key_filter.h"
#include "ledger/storage/store.h"

namespace baolian::ledger {

class StoredKeys {
 public:
  using Scan = std::function<std::vector<KeyValue>(const KeyRange& range, std::size_t limit)>;
  static constexpr std::size_t kBytesMax = std::size_t{80} << 20;

  /// `scan` reads the store's state. A filter ends if its growth takes all above `bytes_max`.
  explicit StoredKeys(Scan scan, std::size_t bytes_max = kBytesMax);

  /// True only if the store lacks this key. With at least kStatePrefixBytes, the store then also
  /// lacks all keys that begin with it.
  bool lacks(BytesView key) const;
  /// Reports a lookup that the store answered with nothing. Some of these calls read a page.
  void note_miss(BytesView key);
  /// Runs `write`, which puts `rows` into the store. Requires: no row gets there in another way.
  void write(const std::vector<RowView>& rows, const std::function<void()>& write);

 private:
  struct Table {
    std::optional<KeyFilter> filter;  ///< nullopt: it became too large
    Bytes unread_from;
    bool is_being_read = false;
    bool is_complete = false;
  };
  std::optional<Bytes> begin_page(BytesView name);
  void add(Table& table, BytesView key) REQUIRES(mutex_);

  const Scan scan_;
  const std::size_t bytes_max_;
  std::atomic<std::size_t> misses_ = 0;
  mutable SharedMutex mutex_;
  std::map<Bytes, Table, KeyOrder> tables_ GUARDED_BY(mutex_);
  std::size_t writers_ GUARDED_BY(mutex_) = 0;
};

}  // namespace baolian::ledger
