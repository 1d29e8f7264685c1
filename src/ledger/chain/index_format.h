/// The format of the index rows, and whether they are complete: a mark in the meta family.
///
/// A program that writes other index rows than its predecessor must raise kIndexFormat. Its nodes
/// then refuse to open an older store, because queries would miss answers. `baoliand --reindex`
/// makes the rows again from the blocks. During that time the mark says that they are incomplete.
#pragma once

#include "core/codec.h"
#include "core/result.h"
#include "ledger/storage/store.h"

namespace baolian::ledger {

/// Format 1 has log entries, subtrees and transactions, and no mark. Format 2 adds operations.
/// Format 3 stores the entries and operations of a block in common rows. Format 4 stores leaf
/// hashes in rows of their own, once for all logs.
inline constexpr std::uint16_t kIndexFormat = 4;

struct IndexMark {
  std::uint16_t format = kIndexFormat;
  bool is_whole = false;  ///< false while --reindex makes the rows

  FIELDS(IndexMark){
      FIELD(format, "which rows the index holds: 4"),
      FIELD(is_whole, "0 = they are being made again from the blocks"),
  };
};

/// The row of the mark. It is written together with block 0, or with the snapshot that begins the
/// chain.
StoreWrite index_mark_row(bool is_whole);

/// Returns: Errc::store_corrupt if the index has another format or is incomplete. The error names
/// the command that repairs it.
Result<void> check_index_mark(const KeyValueStore& store);

}  // namespace baolian::ledger
