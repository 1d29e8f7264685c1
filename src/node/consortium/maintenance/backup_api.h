/// The requests by which an administrator has the node make a backup.
#pragma once

#include <string>

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

RECORD(BackupState,
    (std::string, folder, "the option backup_folder; empty if it is not set"),
    (bool, running, "a backup is being written"),
    (std::string, made, "its path, if the last run since the node's start succeeded"),
    (std::string, failure_code, "the error code, if that run failed"),
    (std::string, failure, "the message of that error"));

struct ShowBackupRun {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/backups/run",
      .summary = "The state of the backup that was started last.",
      .roles = {Role::system_admin, Role::security_admin, Role::audit_admin},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true};
  using In = NoInputs;
  using Out = BackupState;
};

struct StartBackup {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/backups/run",
      .summary = "Starts a backup to the node's backup_folder, unless one runs.",
      .roles = {Role::system_admin, Role::security_admin},
      .retry = Retry::kept_answer,
      .in_upgrade_mode = true};
  using In = NoInputs;
  using Out = BackupState;
};

}  // namespace baolian::node::v1
