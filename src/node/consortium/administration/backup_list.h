/// Which backups of a node were made and checked.
///
/// Persistence: a file in the data directory with one JSON object a line; a later line of a backup
/// replaces the earlier one. Commands only append to it, so they need no lock and no running node.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/ids.h"
#include "core/result.h"
#include "ledger/storage/row_store.h"
#include "node/consortium/administration/examination.h"

namespace baolian::node {

inline constexpr std::string_view kBackupList = "backups.jsonl";

struct ListedBackup {
  TimeMs time_ms;
  std::uint64_t size_bytes = 0;
  std::optional<TimeMs> checked_ms;
  bool damaged = false;
  Hash key_parts{};

  FIELDS(ListedBackup){
      FIELD(time_ms, "when it was complete"),
      FIELD(size_bytes, "of all its files"),
      FIELD(checked_ms, "its last check"),
      FIELD(damaged, "whether that check found damage; without a check, as the backup before"),
      FIELD(key_parts, "hash of its keystore and of the names of its key parts; zeros: unknown"),
  };
};

/// The one that was made last comes first, whatever its clock said. Returns: Errc::io_failed.
Result<std::vector<ListedBackup>> read_backup_list(const std::string& data_directory);
/// The file belongs to the owner of the directory, also if root calls. Returns: Errc::io_failed.
Result<void> note_backup(const std::string& data_directory, TimeMs made, std::uint64_t bytes,
                         const Hash& key_parts = {});
/// Does nothing if the list there lacks the backup, as on another machine. Only a check that
/// `has_opened` the files ends a finding of damage.
Result<void> note_backup_check(const std::string& data_directory, TimeMs made, bool is_whole,
                               bool has_opened = false);

/// As ListedBackup::key_parts. Returns: Errc::io_failed; as RowStore::scan().
Result<Hash> hash_of_keys(const ledger::RowStore& store, const std::string& keystore_file);
/// Whether the node has, or may have, keys or key parts that the newest backup lacks.
bool lacks_keys(const std::vector<ListedBackup>& backups, const ledger::RowStore& store,
                const std::string& keystore_file);

Finding examine_backups(const std::string& data_directory, const std::string& keystore_file,
                        const ledger::RowStore& store, TimeMs now);
/// `newest`: null if no backup is known.
Finding examine_newest_backup(const ListedBackup* newest, bool lacks_parts, TimeMs now);

}  // namespace baolian::node
