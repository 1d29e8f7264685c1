#include "node/consortium/maintenance/backup_runner.h"

#include <spdlog/spdlog.h>

#include <filesystem>

#include "node/consortium/administration/backup_list.h"
#include "node/consortium/maintenance/backup.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {
namespace {

/// Returns the path of the backup.
Result<std::string> back_up_own_node(const Services& services, const std::string& copy_folder) {
  const auto newest = services.chain.header(services.chain.height());
  const BackupFromInside inside{services.store.rows(), copy_folder,
                                newest ? newest->timestamp : TimeMs{},
                                services.reconciler.stopping()};
  const Config& config = services.config;
  TRY(const BackupSummary made, make_backup({.config = config,
                                             .config_file = config.file,
                                             .directory = config.backup_folder,
                                             .inside = &inside},
                                            {}));
  TRY(note_backup(config.data_directory, TimeMs{made.finished_ms}, made.bytes, made.key_parts));
  return made.path;
}

}  // namespace

BackupRunner::BackupRunner(const Services& services)
    : services_(services),
      state_{.folder = services.config.backup_folder},
      task_(services.reconciler,
            {.name = "backup", .from = StartPhase::started, .in_upgrade_mode = true},
            [this] { return run_if_wanted(); }) {}

v1::BackupState BackupRunner::state() {
  const MutexLock lock(mutex_);
  return state_;
}

Result<v1::BackupState> BackupRunner::start(const ApiCall& call) {
  const v1::BackupState started{.folder = services_.config.backup_folder, .running = true};
  if (started.folder.empty()) {
    return fail(Errc::rejected, "set backup_folder in node.toml, or run `baolian backup`");
  }
  spdlog::info("member {} starts a backup", call.member.member.id.hex());
  {
    const MutexLock lock(mutex_);
    state_ = started;
  }
  task_.wake();
  return started;
}

Next BackupRunner::run_if_wanted() {
  // A copy that a crash left would keep rows that were erased since.
  const std::string copy = services_.config.data_directory + "/local.for-backup";
  std::error_code ignored;
  std::filesystem::remove_all(copy, ignored);
  if (!state().running) return Next::done();
  const Result<std::string> made = back_up_own_node(services_, copy);
  std::filesystem::remove_all(copy, ignored);
  const MutexLock lock(mutex_);
  state_.running = false;
  if (made) {
    state_.made = *made;
  } else {
    state_.failure_code = errc_name(made.error().code);
    state_.failure = made.error().context;
    spdlog::error("the backup failed: {}", state_.failure);
  }
  return Next::done();
}

std::vector<ApiRoute> BackupRunner::routes() {
  return {
      v1::route<v1::ShowBackupRun>(
          [this](const ApiCall&, const auto&) -> Result<v1::BackupState> { return state(); }),
      v1::route<v1::StartBackup>([this](const ApiCall& call, const auto&) { return start(call); })};
}

}  // namespace baolian::node
