/// A chain store opened for checking. It writes nothing and returns an error for a row that it
/// cannot read. KeyValueStore ends the process there, which is right for a node and wrong for a
/// program that looks for damage.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/result.h"
#include "ledger/storage/store.h"

namespace baolian::ledger {

/// Rows of one family in ascending order of their keys. One thread. The store must outlive it.
class RowCursor {
 public:
  virtual ~RowCursor() = default;
  /// Moves to the next row, or after seek() to the first row not below that key. False at the end.
  /// Returns: Errc::store_corrupt or Errc::io_failed if rows cannot be read there; seek() past the
  /// damage to continue.
  virtual Result<bool> next() = 0;
  virtual void seek(BytesView key) = 0;
  /// Key and value of the current row; valid until the next call.
  virtual BytesView key() const = 0;
  virtual BytesView value() const = 0;
};

/// Reads see the store as it was when it was opened. Thread-safe, except its cursors.
class AuditStore {
 public:
  /// A file of the store that can be checked by itself.
  struct File {
    std::string path;
    std::uint64_t size_bytes = 0;
  };

  virtual ~AuditStore() = default;
  /// Returns: Errc::store_corrupt, Errc::io_failed.
  virtual Result<std::optional<Bytes>> read(Family family, BytesView key) const = 0;
  /// All rows whose key begins with `prefix`, ascending.
  virtual std::unique_ptr<RowCursor> rows(Family family, BytesView prefix) const = 0;
  /// The greatest key that begins with `prefix`. Returns: as read().
  virtual Result<std::optional<Bytes>> last_key(Family family, BytesView prefix) const = 0;
  /// An estimate of a family's row count, for progress only.
  virtual std::uint64_t estimated_rows(Family family) const = 0;
  /// Files that have their own checksums; empty if the store has no files.
  virtual std::vector<File> files() const = 0;
  /// Reads the whole file and verifies its checksums. Returns: Errc::store_corrupt,
  /// Errc::io_failed.
  virtual Result<void> check_file(const File& file) const = 0;
};

struct OpenedForAudit {
  std::unique_ptr<AuditStore> store;
  /// Errors of the stricter attempts to open the store, if only a more tolerant one succeeded. Rows
  /// may be missing because of them.
  std::vector<std::string> damages;
};

/// Opens a RocksDB store without writing to it, also while a node has it open. Reads then see the
/// moment of opening, and a file that the node deletes later can no longer be opened by
/// check_file(). Returns: Errc::not_found if there is no store; Errc::store_corrupt,
/// Errc::io_failed if no attempt to open it succeeds.
Result<OpenedForAudit> open_rocksdb_for_audit(const std::string& directory);

/// The result of AuditStore::read().
using RowRead = Result<std::optional<Bytes>>;

/// The decoded row, without findings; nullopt if it is missing or damaged.
template <typename T>
std::optional<T> peek(const RowRead& row) {
  return row ? decode_row<T>(*row) : std::nullopt;
}

}  // namespace baolian::ledger
