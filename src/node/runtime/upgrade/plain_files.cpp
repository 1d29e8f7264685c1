#include "node/runtime/upgrade/plain_files.h"

#include <spdlog/spdlog.h>

#include <filesystem>
#include <vector>

#include "core/file.h"

namespace baolian::node {

Result<void> move_plain_files(const std::string& folder, std::string_view suffix,
                              const LocalStore& store, const RowsOfPlainFile& rows_of) {
  constexpr std::size_t kFilesOfCommit = 1'000;
  std::error_code error;
  if (!std::filesystem::is_directory(folder, error)) return ok();
  TRY(files::sweep_temporaries(folder));
  TRY(const std::vector<std::string> names, files::names_in(folder, suffix));
  std::size_t moved = 0;
  for (auto name = names.begin(); name != names.end();) {
    Changes rows;
    std::vector<std::string> paths;
    for (; name != names.end() && paths.size() < kFilesOfCommit; ++name) {
      std::string path = std::string(folder).append("/").append(*name).append(suffix);
      TRY(const Bytes content, files::read_file(path));
      TRY(const bool is_taken, rows_of(*name, std::string(as_text(content)), rows));
      if (is_taken) paths.push_back(std::move(path));
    }
    store.commit(std::move(rows));
    for (const std::string& path : paths) {
      // Without a sync for each file: one that a crash brings back is moved again.
      std::filesystem::remove(path, error);
      if (error) return fail(Errc::io_failed, "cannot remove " + path + ": " + error.message());
    }
    moved += paths.size();
  }
  if (moved == 0) return ok();
  spdlog::info("{} files of {} are in the local store now", moved, folder);
  return files::sync_directory(folder);
}

std::optional<std::string> plain_accounts_warning(const std::string& data_directory) {
  std::error_code error;
  if (!std::filesystem::exists(data_directory + "/personal-accounts", error)) return std::nullopt;
  return "personal-accounts/ has unencrypted ID numbers, and the node does not read it: move it "
         "out of the data directory, with debits.csv, and set premium_program to premium_files.py";
}

}  // namespace baolian::node
