#include "replica/log/vote_files.h"

#include <filesystem>

#include "core/file.h"

namespace baolian::node {
namespace {

Result<bool> file_has_text(const std::string& path, const std::string& wanted) {
  const auto text = files::read_file(path);
  if (!text && text.error().code == Errc::not_found) return false;
  if (!text) return text.error();
  return as_text(*text) == wanted;
}

std::string ended_votes_line(const PublicKey& key, Epoch epoch) {
  return key.hex() + " " + std::to_string(epoch.value) + "\n";
}

}  // namespace

Result<void> take_own_log(const std::string& directory, const PublicKey& key) {
  const std::string name_file = directory + "/log.key";
  const std::string log = directory + "/log";
  const auto aside_of = [&](std::string_view hex) {
    return log + "-of-" + std::string(hex.substr(2, 16));
  };
  const auto known = files::read_file(name_file);
  if (!known && known.error().code != Errc::not_found) return known.error();
  if (known && known->size() != 2 * PublicKey::kSize + 1) {
    return fail(Errc::io_failed,
                name_file +
                    " is damaged. If this node's key has not changed since its "
                    "last start, remove this file; else give the node a new key: `baolian "
                    "gov renew-node`");
  }
  const std::string own = key.hex() + "\n";
  std::error_code error;
  if (known && as_text(*known) != own && std::filesystem::exists(log, error)) {
    std::string aside = aside_of(as_text(*known));
    while (std::filesystem::exists(aside, error)) aside += "-again";
    std::filesystem::rename(log, aside, error);
    if (error) return fail(Errc::io_failed, "cannot rename " + log + ": " + error.message());
  }
  if (!known || as_text(*known) != own) TRY(files::replace_file(name_file, to_bytes(own)));
  if (std::filesystem::exists(log, error) || !std::filesystem::exists(aside_of(own), error)) {
    return ok();
  }
  std::filesystem::rename(aside_of(own), log, error);
  if (error) return fail(Errc::io_failed, "cannot rename " + aside_of(own));
  return files::sync_directory(directory);
}

Result<void> give_up_votes(const std::string& directory, const PublicKey& key) {
  return files::replace_file(directory + "/votes.lost", to_bytes(key.hex() + "\n"));
}

Result<bool> has_given_up_votes(const std::string& directory, const PublicKey& key) {
  return file_has_text(directory + "/votes.lost", key.hex() + "\n");
}

Result<void> end_votes(const std::string& directory, const PublicKey& key, Epoch epoch) {
  return files::replace_file(directory + "/votes.ended", to_bytes(ended_votes_line(key, epoch)));
}

Result<bool> has_ended_votes(const std::string& directory, const PublicKey& key, Epoch epoch) {
  return file_has_text(directory + "/votes.ended", ended_votes_line(key, epoch));
}

}  // namespace baolian::node
