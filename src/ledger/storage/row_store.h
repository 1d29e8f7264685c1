/// Plain rows of a node's own data, beside the chain. The store does not know what they mean.
///
/// Threads:     safe for concurrent use.
/// Persistence: RocksDB. A commit is durable when it returns, and readers see it only then.
///              Concurrent commits share one write to the disk. Values above 1 KiB lie in blob
///              files that never change, so that a backup can link them.
#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/mutex.h"
#include "core/result.h"
#include "ledger/storage/state_view.h"

namespace rocksdb {
class DB;
}

namespace baolian::ledger {

class RowStore {
 public:
  enum class Access : std::uint8_t {
    create,  ///< as write, but makes the store if it is missing
    write,   ///< one process at a time
    read,    ///< sees the moment of opening, also while a node writes; changes nothing
    /// As read, for a copy of which the caller knows that its missing log was empty.
    read_without_log,
    /// As write, but drops the commits from the first damaged record of the log on.
    write_until_damage,
  };
  /// Stands in a copy for an empty log. RocksDB removes it at the first opening for writing.
  static constexpr const char* kEmptyLog = "/000001.log";
  /// A row to write; without a value: a row to erase.
  struct Change {
    Bytes key;
    std::optional<Bytes> value;
  };

  /// Returns: Errc::not_found if there is nothing to read; Errc::store_corrupt; Errc::io_failed,
  /// also if another process writes.
  static Result<std::unique_ptr<RowStore>> open(const std::string& directory, Access access);
  /// Whether the folder has files of a store, whole or not.
  static bool exists(const std::string& directory);
  /// Whether a store that no process writes has all its files and opens. Changes nothing. Returns:
  /// as open().
  static Result<void> check(const std::string& directory);
  /// Flushes the write-ahead log: the next start could not tell an emptied log from a crash.
  ~RowStore();
  RowStore(const RowStore&) = delete;
  RowStore& operator=(const RowStore&) = delete;

  /// Applies all changes or none. A failed write ends the process: the next start sees what the
  /// disk has, and no caller acts on a row that is not there. Requires: Access::write.
  void commit(const std::vector<Change>& changes) { write(changes, true); }
  /// As commit(), but a power failure before the next commit() can undo it.
  void commit_later(const std::vector<Change>& changes) { write(changes, false); }
  /// Ends the process if the disk cannot tell: the caller would act as if the row was not there.
  bool has(BytesView key) const;
  /// Returns: Errc::store_corrupt, Errc::io_failed.
  Result<std::optional<Bytes>> read(BytesView key) const;
  /// The rows of a range, ascending, at most `limit`. Returns: as read().
  Result<std::vector<KeyValue>> scan(const KeyRange& range, std::size_t limit) const;
  /// The keys that begin with one of the prefixes, ascending. Requires: prefixes of one length.
  /// Returns: as read().
  Result<std::vector<Bytes>> keys_below(std::vector<Bytes> prefixes) const;
  /// Writes a copy that can be opened like this store. Unchanged files become hard links. The
  /// folder must not exist. Returns: Errc::io_failed.
  Result<void> copy_to(const std::string& directory) const;
  /// Makes all commits durable and writes all files again, so that none has an erased row or an old
  /// version of one. `stop` ends it early, with an error. Returns: as read().
  Result<void> rewrite_files(const std::atomic<bool>& stop) const;
  /// rewrite_files(), if a file is older than a month and the disk has room for it. Only this
  /// removes erased values from blob files that also have others.
  Result<void> rewrite_old_files(const std::atomic<bool>& stop) const;
  /// For a row whose content is wrong. Returns Errc::store_corrupt with the advice, and makes it
  /// the problem().
  Error report_damage(const std::string& what) const;
  /// Why the last failed read failed; nullopt if none did.
  std::optional<std::string> problem() const;

 private:
  RowStore(std::unique_ptr<rocksdb::DB> database, Access access);
  void write(const std::vector<Change>& changes, bool syncs);
  Error noted(Error error) const;

  std::unique_ptr<rocksdb::DB> database_;
  const Access access_;
  mutable Mutex mutex_;
  mutable std::optional<std::string> problem_ GUARDED_BY(mutex_);
};

}  // namespace baolian::ledger
