#include "node/runtime/store/reencryption.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <filesystem>
#include <sstream>

#include "core/file.h"
#include "node/runtime/base/disk_space.h"
#include "vault/record_store.h"

namespace baolian::node {
namespace {

using StoredForm = vault::StorageKeys::Form;

constexpr std::uint64_t kStorageKeyAgeMs = std::uint64_t{365} * 86'400'000;
constexpr Backoff kReencryptPauses{.first_ms = 60'000, .max_ms = 60'000};

/// The rows are written twice before their old files go, and a failed write would end the node.
Result<void> check_room_for_rows(const std::string& local) {
  std::uint64_t bytes = 0;
  std::error_code error;
  TRY(const auto names, files::names_in(local, ""));
  for (const std::string& name : names) {
    const auto size = std::filesystem::file_size(local + "/" + name, error);
    if (!error) bytes += 2 * size;
  }
  const auto space = disk_space(local);
  if (!space || space->free_bytes > bytes) return ok();
  return fail(Errc::io_failed, fmt::format("local/ needs {} MiB of free space", (bytes >> 20) + 1));
}

}  // namespace

ReencryptionState ReencryptionState::read(const std::string& data_directory) {
  const auto bytes = files::read_file(data_directory + "/" + std::string(kStorageKeyFile));
  if (!bytes) return {};
  ReencryptionState out;
  std::istringstream words{std::string(as_text(*bytes))};
  return words >> out.keys >> out.is_done >> out.unreadable ? out : ReencryptionState{};
}

Result<void> ReencryptionState::write(const std::string& data_directory) const {
  return files::replace_file(data_directory + "/" + std::string(kStorageKeyFile),
                             as_bytes(fmt::format("{} {:d} {}\n", keys, is_done, unreadable)));
}

Reencryption::Reencryption(Reconciler& reconciler, vault::StorageKeys keys, const LocalStore& store,
                           std::string data_directory, TimeMs founded)
    : keys_(std::move(keys)),
      store_(store),
      data_(std::move(data_directory)),
      since_(keys_.since().value_or(founded)),
      is_done_(!keys_.has_old()),
      awaits_removal_(keys_.has_old()),
      stopping_(reconciler.stopping()),
      task_(reconciler,
            {.name = "reencryption",
             .backoff = kReencryptPauses,
             .from = StartPhase::started,
             .in_upgrade_mode = true},
            [this] { return reconcile(); }) {
  if (keys_.number() == 1 && is_done_) return;
  const auto noted = ReencryptionState{keys_.id(), is_done_}.write(data_);
  if (!noted) spdlog::error("storage key: {}", noted.error().context);
}

Result<Next> Reencryption::reconcile() {
  if (is_done_) return Next::done();
  if (const Result<void> done = run(); !done) {
    (void)advance("it failed and is tried again each minute: " + done.error().context);
    return done.error();
  }
  is_done_ = true;
  return Next::done();
}

std::optional<std::string> Reencryption::warning(TimeMs now) {
  if (!is_done_) {
    const MutexLock lock(mutex_);
    return fmt::format("storage key {}: encrypting the data again; {}", keys_.number(), progress_);
  }
  awaits_removal_ = awaits_removal_ && ReencryptionState::read(data_).keys == keys_.id();
  if (awaits_removal_) {
    return fmt::format(
        "storage key {}: nothing needs the old key any more. Remove it: `baolian keys "
        "replace-storage`",
        keys_.number());
  }
  if (now.value < since_.value + kStorageKeyAgeMs) return std::nullopt;
  return fmt::format(
      "storage key {} is more than a year old. Replace it: `baolian keys replace-storage`",
      keys_.number());
}

Result<void> Reencryption::advance(std::string progress) {
  if (stopping_) return fail(Errc::busy, "the node stops");
  const MutexLock lock(mutex_);
  progress_ = std::move(progress);
  return ok();
}

Result<void> Reencryption::run() {
  unreadable_ = 0;
  TRY(reencrypt_folder("vault/records", StoredForm::key_file));
  // All folders and no list of them: one that the list lacked would be lost with the old key.
  TRY(const auto folders, files::names_in(data_, ""));
  for (const std::string& folder : folders) {
    if (folder.starts_with('.') || folder == "lost+found") continue;
    TRY(reencrypt_folder(folder, StoredForm::sealed_file));
  }
  TRY(reencrypt_rows());
  std::error_code error;
  std::filesystem::remove_all(data_ + "/old-files", error);  // copies of rows (old_files.h)
  if (error) return fail(Errc::io_failed, "cannot remove old-files/: " + error.message());
  spdlog::info("storage key {}: the data is encrypted again", keys_.number());
  return ReencryptionState{keys_.id(), true, unreadable_}.write(data_);
}

Result<void> Reencryption::reencrypt_folder(const std::string& folder, StoredForm form) {
  const std::string path = data_ + "/" + folder;
  std::error_code error;
  const auto status = std::filesystem::status(path, error);
  if (std::filesystem::status_known(status) && !std::filesystem::is_directory(status)) return ok();
  const char* const ending = form == StoredForm::key_file ? ".key" : ".sealed";
  TRY(const auto names, files::names_in(path, ending));
  std::size_t count = 0;
  for (const std::string& name : names) {
    TRY(advance(fmt::format("{} of {} files in {}/", count++, names.size(), folder)));
    const auto record = form == StoredForm::key_file ? vault::record_of_file(name) : std::nullopt;
    const Bytes bound = record ? vault::associated_data(*record) : to_bytes(folder + "/" + name);
    const auto done = keys_.reencrypt_file(form, bound, path + "/" + name + ending);
    if (done) continue;
    if (done.error().code != Errc::cannot_open) return done.error();
    ++unreadable_;
  }
  // An earlier run may have ended between the renaming of a file and the sync.
  return names.empty() ? ok() : files::sync_directory(path);
}

Result<void> Reencryption::reencrypt_rows() {
  TRY(check_room_for_rows(data_ + "/local"));
  for (LocalStore::Reencrypted at; !at.is_done;) {
    TRY(advance(fmt::format("{} rows of local/", at.rows)));
    TRY(store_.reencrypt_next(at));
    if (at.is_done) unreadable_ += at.unreadable;
  }
  TRY(advance("removing old versions of rows from local/"));
  return store_.rows().rewrite_files(stopping_);
}

}  // namespace baolian::node
