/// Makes a node the system service of this machine. Nothing is overwritten, and node.toml comes
/// last, so the service cannot start from a part. A repeated call completes an interrupted one.
#pragma once

#include <string>

#include "core/result.h"
#include "node/consortium/maintenance/restore.h"

namespace baolian::cli {

inline constexpr const char* kServiceSettings = "/etc/baolian";

struct ServiceOptions {
  std::string folder;  ///< of `keys new`, or a backup
  std::string network_card;
  std::string passphrase_file;  ///< only for a backup
  std::string profiles;         ///< the same
};

struct RunningService {
  std::string name;
  std::string api;
  bool answers = false;  ///< false: it runs, but has not opened its API yet
};

Result<RunningService> install_service(const ServiceOptions& options);
/// `report` gets the check of the backup.
Result<RunningService> restore_service(const ServiceOptions& options, ledger::AuditReport& report,
                                       const node::BackupProgress& progress);

}  // namespace baolian::cli
