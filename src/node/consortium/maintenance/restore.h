/// Checks backups (backup.h) and writes their files back (`baolian restore`).
///
/// Nothing that exists is overwritten. The configuration is written last, so that a node cannot
/// start from an incomplete restore.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "crypto/secret.h"
#include "ledger/audit/report.h"
#include "node/consortium/maintenance/backup.h"

namespace baolian::node {

struct RestoreSummary {
  BackupInfo info;
  std::uint64_t files = 0;
  std::uint64_t bytes = 0;
  std::uint64_t present = 0;         ///< files that were there and stay as they are
  std::vector<std::string> damaged;  ///< files of the backup, not whole; left out
  bool needs_passphrase = false;  ///< the configuration names a passphrase file, not in the backup
};

struct RestoreTarget {
  std::string directory;       ///< for node.toml, genesis.json and keystore
  std::string data_directory;  ///< empty: data/ below it
};

/// Restores a whole node. Returns: Errc::already_exists if a target is not empty; the errors of
/// read_backup_info() and read_backup_sums(); Errc::io_failed.
Result<RestoreSummary> restore_node(const std::string& backup, const RestoreTarget& target,
                                    const BackupProgress& progress);

/// Returns: Errc::busy if the node runs; Errc::wrong_chain if the backup is of another node.
Result<void> check_restorable(const std::string& backup, const Config& config);

/// Writes only files that are missing in these folders of a node's data directory. No folder: all
/// whose files a node never removes, so that an old copy does no harm. The node needs the
/// backup's storage keys to read them. Returns: the errors of check_restorable(); Errc::not_found
/// if the backup has no files of a folder.
Result<RestoreSummary> restore_missing(const std::string& backup, const Config& config,
                                       const std::vector<std::string>& folders,
                                       const BackupProgress& progress);

/// Compares all files with their hashes, and opens the keystore and the encrypted files. Writes
/// nothing. `passphrase`: of the keystore; without it, encrypted files are not opened. Returns: the
/// errors of read_backup_info(). All others are findings of `report`.
Result<BackupInfo> check_backup(const std::string& backup,
                                const std::optional<crypto::Secret>& passphrase,
                                ledger::AuditReport& report);

/// The text of a configuration with other values for the given keys. Other lines stay as they are.
/// Returns: Errc::config_invalid.
struct ConfigValue {
  std::string key;
  std::string value;
};
Result<std::string> replace_config_values(const std::string& text,
                                          const std::vector<ConfigValue>& values);

}  // namespace baolian::node
