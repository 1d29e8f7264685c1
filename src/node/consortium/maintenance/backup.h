/// Copies of a node's files outside of its chain (`baolian backup`).
///
/// The node may run meanwhile. It writes files under a temporary name and renames them, and it
/// refers to a file only after the file is durable. So files that refer to others are copied first,
/// and what they refer to last. A second pass takes what appeared or changed during the first,
/// because a file can move between two folders.
///
/// Certificates are copied if they lie beside the configuration (*.pem, *.crt, *.key), and those of
/// public_api_listen from anywhere.
///
/// Never copied: the consensus log and what the node knows of other nodes' logs. With an old log, a
/// validator forgets votes. The chain store and snapshots come from other nodes.
///
/// Layout of a backup (docs/spec/formats.md): backup.json, SHA256SUMS, config/, data/. Every backup
/// is complete by itself. Files that did not change since an earlier one are hard links to it.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/ids.h"
#include "core/result.h"
#include "crypto/hash.h"
#include "ledger/storage/row_store.h"
#include "node/runtime/base/config.h"

namespace baolian::node {

/// Certificate and key of public_api_listen in a backup.
inline constexpr std::string_view kPublicCertificate = "config/public-api.pem";
inline constexpr std::string_view kPublicKey = "config/public-api.key";

/// A node that backs itself up must not open its stores again: closing a lock file ends its lock.
struct BackupFromInside {
  const ledger::RowStore& store;
  std::string copy_folder;  ///< for the store; it must not exist, and the caller removes it
  TimeMs block_time;
  const std::atomic<bool>& stopping;
};

struct BackupOptions {
  Config config;
  std::string config_file;
  std::string directory;        ///< of all backups; each one is a new folder below it
  bool has_passphrase = false;  ///< also copy the file with the keystore's passphrase
  bool has_archive = true;      ///< also copy archived blocks, which other nodes have, too
  bool reuses_earlier = true;   ///< link unchanged files to the newest earlier backup
  std::uint32_t keep_days = 0;  ///< then remove older backups of this node; 0: keep all
  const BackupFromInside* inside = nullptr;
};

struct BackupSummary {
  std::string path;  ///< the new backup
  std::uint64_t files = 0;
  std::uint64_t bytes = 0;
  std::uint64_t copied_files = 0;  ///< the others are links to an earlier backup
  std::uint64_t copied_bytes = 0;
  std::string earlier;               ///< name of the earlier backup; empty if there was none
  std::vector<std::string> removed;  ///< names of the backups that were too old
  /// Backups that are too old by this machine's clock, but not by the chain, or among the newest.
  std::vector<std::string> kept;
  std::uint64_t finished_ms = 0;
  Hash key_parts;  ///< as ListedBackup::key_parts
};

/// Reports finished files. `total` is the number of the earlier backup, or 0.
using BackupProgress = std::function<void(std::uint64_t done, std::uint64_t total)>;

/// Returns: Errc::busy if another backup is being written there; Errc::io_failed with the file;
/// Errc::config_invalid if the folder of backups is inside of the data directory;
/// Errc::store_corrupt if the copy of the local store does not open. After an error of the copy,
/// no older backup is removed.
Result<BackupSummary> make_backup(const BackupOptions& options, const BackupProgress& progress);

/// Content of backup.json.
struct BackupInfo {
  std::string name;  ///< of the node, as in its configuration
  InstitutionId institution;
  ChainId chain_id;
  std::string program;
  std::string data_directory;  ///< of the node; empty in backups of earlier programs
  std::uint64_t started_ms = 0;
  std::uint64_t finished_ms = 0;
  std::uint64_t block_time_ms = 0;   ///< of the node's newest block; 0: not known
  std::optional<TimeMs> store_made;  ///< store_made_at(); none in backups of earlier programs
  bool is_validator = false;         ///< according to the genesis
  std::uint64_t files = 0;
  std::uint64_t bytes = 0;
  Hash sums;  ///< SHA-256 of SHA256SUMS
};

/// Returns: Errc::not_found if this is no backup; Errc::bad_json; Errc::unknown_version.
Result<BackupInfo> read_backup_info(const std::string& backup);

/// A line of SHA256SUMS.
struct BackedUpFile {
  std::string path;  ///< below the backup
  Hash hash;
};

/// Reads SHA256SUMS and compares it with backup.json. Returns: Errc::io_failed; Errc::store_corrupt
/// if it was changed or has an unsafe path.
Result<std::vector<BackedUpFile>> read_backup_sums(const std::string& backup,
                                                   const BackupInfo& info);

/// Copies a file in pieces, with its time of change and mode 0600, and returns the hash of what it
/// wrote. The target must not exist. Returns: Errc::not_found, Errc::already_exists,
/// Errc::io_failed.
struct CopiedFile {
  Hash hash;
  std::uint64_t bytes = 0;
};
Result<CopiedFile> copy_hashed(const std::string& from, const std::string& to);
/// The hash of a file, read in pieces. Returns: Errc::not_found, Errc::io_failed.
Result<CopiedFile> hash_file(const std::string& path);
/// Makes everything that was written to the file system of `path` durable.
Result<void> sync_file_system(const std::string& path);

}  // namespace baolian::node
