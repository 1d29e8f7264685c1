#include "node/consortium/maintenance/backup.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>

#include "core/clock.h"
#include "core/file.h"
#include "ledger/members.h"
#include "ledger/storage/row_store.h"
#include "node/consortium/administration/backup_list.h"
#include "node/runtime/base/genesis_file.h"
#include "node/runtime/base/start_check.h"
#include "node/runtime/base/stored_members.h"
#include "node/runtime/base/version.h"
#include "node/runtime/store/old_files.h"
#include "node/runtime/store/reencryption.h"
#include "node/runtime/store/store_copy.h"
#include "node/runtime/store/store_history.h"
#include "vault/record_store.h"

namespace baolian::node {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

/// Format 1 has folders of files in place of the local store.
constexpr std::uint64_t kBackupFormat = 2;
constexpr std::string_view kInfoFile = "backup.json";
constexpr std::string_view kSumsFile = "SHA256SUMS";
constexpr std::string_view kUnfinished = ".partial";
constexpr std::size_t kPieceBytes = std::size_t{1} << 20;
/// A file that changed so shortly before a copy can change again without a new time of change.
constexpr std::uint64_t kSameTickMs = 2'000;
/// So many earlier backups stay at any age, because the chain's time can be wrong too.
constexpr std::size_t kEarlierKept = 2;

/// These refer to other files, so they are copied first, and only once.
constexpr std::array<std::string_view, 3> kFirst = {"agents.cursor", "outbox.log", kStorageKeyFile};
/// Other files refer to these, so they are copied last.
constexpr std::array<std::string_view, 2> kLast = {"local", "vault"};

Error file_error(const char* what, const std::string& path) {
  const Errc code = errno == ENOENT   ? Errc::not_found
                    : errno == EEXIST ? Errc::already_exists
                                      : Errc::io_failed;
  return fail(code, std::string(what) + " " + path + ": " + std::strerror(errno));
}

/// Certificates that a configuration names usually lie beside it.
bool is_certificate(const fs::path& file) {
  const std::string ending = file.extension().string();
  return ending == ".pem" || ending == ".crt" || ending == ".key";
}

bool never_copied(const std::string& name) {
  return name == "log" || name == "log.key" || name.starts_with("log-of-") ||
         name.starts_with("peers.bin") || name == "snapshots" || name == "reindex.tmp" ||
         name == kBackupList || name == "old-files" || name == "report-index" ||
         name == "lost+found" || name.starts_with("local.") || name.starts_with("store");
}

/// 0 to 2 in the order of copying.
int turn_of(const std::string& name) {
  if (std::ranges::contains(kFirst, name)) return 0;
  return std::ranges::contains(kLast, name) ? 2 : 1;
}

bool is_same(const struct stat& a, const struct stat& b) {
  return a.st_size == b.st_size && a.st_mtim.tv_sec == b.st_mtim.tv_sec &&
         a.st_mtim.tv_nsec == b.st_mtim.tv_nsec;
}

std::uint64_t changed_ms(const struct stat& file) {
  return static_cast<std::uint64_t>(file.st_mtim.tv_sec) * 1000 +
         static_cast<std::uint64_t>(file.st_mtim.tv_nsec) / 1'000'000;
}

/// Reads a file to its end, or to the size that it had when it was opened.
template <typename Take>
Result<CopiedFile> read_hashed(const files::Descriptor& file, const std::string& path,
                               const Take& take) {
  struct stat info {};
  if (::fstat(file.value(), &info) != 0) return file_error("cannot look at", path);
  auto left = static_cast<std::uint64_t>(info.st_size);
  Bytes piece(std::min<std::uint64_t>(kPieceBytes, left + 1));
  crypto::Sha256 hash;
  CopiedFile out;
  while (left > 0) {
    const ssize_t got =
        ::read(file.value(), piece.data(), std::min<std::uint64_t>(piece.size(), left));
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return file_error("cannot read", path);
    if (got == 0) break;
    const BytesView bytes = BytesView(piece).first(static_cast<std::size_t>(got));
    hash.update(bytes);
    TRY(take(bytes));
    out.bytes += bytes.size();
    left -= bytes.size();
  }
  out.hash = hash.finish();
  return out;
}

/// None if the folder cannot be listed.
std::vector<std::string> entries_of(const std::string& folder) {
  auto names = files::names_in(folder, "");
  return names ? *std::move(names) : std::vector<std::string>{};
}

json info_json(const BackupInfo& info) {
  return {{"format", kBackupFormat},
          {"node", info.name},
          {"institution", info.institution.hex()},
          {"chain_id", info.chain_id.hex()},
          {"program", info.program},
          {"data_directory", info.data_directory},
          {"started_ms", info.started_ms},
          {"finished_ms", info.finished_ms},
          {"block_time_ms", info.block_time_ms},
          {"store_made_ms", info.store_made.value_or(TimeMs{}).value},
          {"is_validator", info.is_validator},
          {"files", info.files},
          {"bytes", info.bytes},
          {"sha256sums", info.sums.hex()}};
}

/// An earlier backup whose files can be used again.
struct Earlier {
  std::string name;
  std::string path;
  BackupInfo info;
  /// Hashes of the files by the hash of their path, ascending. Smaller than the paths.
  std::vector<std::pair<Hash, Hash>> sums;

  const Hash* find(const std::string& path_below) const {
    const Hash key = crypto::sha256(as_bytes(path_below));
    const auto found = std::ranges::lower_bound(sums, key, {}, &std::pair<Hash, Hash>::first);
    return found != sums.end() && found->first == key ? &found->second : nullptr;
  }
};

class BackupRun {
 public:
  BackupRun(const BackupOptions& options, const BackupProgress& progress)
      : options_(options), progress_(progress), data_(options.config.data_directory) {}

  Result<BackupSummary> run() {
    TRY(prepare());
    if (auto done = copy_all(); !done) {
      std::error_code ignored;
      fs::remove_all(partial_, ignored);
      return std::move(done).error();
    }
    summary_.finished_ms = info_.finished_ms;
    summary_.files = info_.files;
    summary_.bytes = info_.bytes;
    TRY(replace_older());
    return summary_;
  }

 private:
  Result<void> prepare() {
    std::error_code error;
    const fs::path data = fs::weakly_canonical(data_, error);
    const fs::path target = fs::weakly_canonical(options_.directory, error);
    const auto inside = std::mismatch(data.begin(), data.end(), target.begin(), target.end());
    if (inside.first == data.end()) {
      return fail(Errc::config_invalid, "backups cannot lie inside of the data directory " + data_);
    }
    fs::create_directories(options_.directory, error);
    TRY(files::make_directory(options_.directory));
    TRY(lock());
    TRY(const ledger::Genesis genesis, load_genesis(options_.config.genesis_file));
    info_.name = options_.config.name;
    info_.institution = options_.config.institution;
    info_.chain_id = ledger::chain_id_of(genesis);
    info_.program = version_text();
    if (is_utf8(data.string())) info_.data_directory = fs::absolute(data, error).string();
    info_.started_ms = wall_clock().value;
    if (options_.inside != nullptr) {
      info_.block_time_ms = options_.inside->block_time.value;
    } else if (const auto newest = stored_block_time(data_)) {
      info_.block_time_ms = newest->value;
    }
    const ledger::Members members = ledger::first_members(genesis);
    for (const PublicKey& validator : members.epoch().validators) {
      const auto home = members.home_of(validator);
      info_.is_validator = info_.is_validator || (home != nullptr && home->id == info_.institution);
    }
    remove_unfinished();
    if (options_.reuses_earlier) find_earlier();
    const std::string name = new_name();
    summary_.path = options_.directory + "/" + name;
    partial_ = summary_.path + std::string(kUnfinished);
    return files::make_directory(partial_);
  }

  Result<void> lock() {
    const std::string path = options_.directory + "/lock";
    lock_ = files::Descriptor(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
    if (!lock_.is_open()) return file_error("cannot open", path);
    if (::flock(lock_.value(), LOCK_EX | LOCK_NB) == 0) return ok();
    return fail(Errc::busy, "another backup is being written to " + options_.directory);
  }

  /// Removes what an interrupted run left. The lock shows that no other run writes it. The folder
  /// may also have files of other programs.
  void remove_unfinished() const {
    for (const std::string& name : entries_of(options_.directory)) {
      std::error_code ignored;
      if (!name.starts_with(plain_name() + "-") || !name.ends_with(kUnfinished)) continue;
      fs::remove_all(options_.directory + "/" + name, ignored);
    }
  }

  /// A store that was made later than that of the older backup lacks the rows of that one.
  Result<void> check_same_store(const std::string& older, const BackupInfo& info,
                                const std::vector<BackedUpFile>& files) const {
    const bool has_store = std::ranges::count(files, "data/local/CURRENT", &BackedUpFile::path) > 0;
    const TimeMs made = info_.store_made.value_or(TimeMs{});
    if (!has_store || made <= info.store_made.value_or(TimeMs{info.finished_ms})) return ok();
    return fail(
        Errc::not_found,
        fmt::format("{2}/local was made anew, so the new backup {0} lacks the rows that {1} has. "
                    "No backup was removed. Stop the node and run `baolian restore BACKUP "
                    "--missing` with the newest backup from before the loss, or move those "
                    "backups to another folder",
                    summary_.path, older, data_));
  }

  /// A node never removes its local store, nor a sealed record without leaving a marker. If they
  /// are gone, the disk may not be mounted, and the older backup may have the only copy.
  Result<void> check_nothing_lost(const std::string& older, const BackupInfo& info) const {
    const auto files = read_backup_sums(older, info);
    if (!files) return ok();
    const auto lost = std::ranges::count_if(*files, [&](const BackedUpFile& one) {
      const bool is_record =
          one.path.starts_with("data/vault/records/") && one.path.ends_with(".sealed");
      if (is_record && sums_.contains(fs::path(one.path).replace_extension(".erased").string()))
        return false;
      return (is_record || one.path == "data/local/CURRENT") && !sums_.contains(one.path);
    });
    if (lost == 0) return check_same_store(older, info, *files);
    return fail(
        Errc::not_found,
        fmt::format("the new backup {0} lacks sealed records or the local store, which {1} has "
                    "(files: {2}). No backup was removed. Check that {3} and its vault are "
                    "mounted. If the files are lost, run `baolian restore {1} --missing`, or move "
                    "that backup to another folder",
                    summary_.path, older, lost, data_));
  }

  /// Compares with the newest backups, the oldest and those that are to go; then removes these. A
  /// backup goes only if it is too old by this machine's clock and by the chain. The longest pause
  /// since then does not count: under Raft one clock can move the time of the chain as well.
  Result<void> replace_older() {
    std::multimap<std::uint64_t, std::pair<std::string, BackupInfo>> older;
    for (const std::string& name : entries_of(options_.directory)) {
      const std::string path = options_.directory + "/" + name;
      const auto info = read_backup_info(path);
      if (info && path != summary_.path && info->institution == info_.institution &&
          info->chain_id == info_.chain_id && info->name == info_.name) {
        older.emplace(info->finished_ms, std::pair(name, *info));
      }
    }
    const std::uint64_t keep_ms = std::uint64_t{options_.keep_days} * 86'400'000;
    const auto past = older.upper_bound(info_.finished_ms);
    auto left = static_cast<std::size_t>(std::distance(older.begin(), past));
    const auto longest_pause_since = [&](std::uint64_t at) {
      std::uint64_t out = 0;
      for (auto next = older.upper_bound(at); next != past; at = (next++)->first) {
        out = std::max(out, next->first - at);
      }
      return std::max(out, info_.finished_ms - at);
    };
    std::vector<std::string> expired;
    for (const auto& [finished_ms, one] : older) {
      const auto& [name, info] = one;
      const bool is_newest = left <= kEarlierKept;
      if (!is_newest) --left;
      const bool is_old = keep_ms > 0 && finished_ms + keep_ms < info_.started_ms;
      const bool is_expired =
          is_old && !is_newest &&
          finished_ms + longest_pause_since(finished_ms) + keep_ms < info_.started_ms &&
          std::max(finished_ms, info.block_time_ms) + keep_ms < info_.block_time_ms;
      if (is_old) (is_expired ? expired : summary_.kept).push_back(name);
      if (is_expired || is_newest || finished_ms == older.begin()->first) {
        TRY(check_nothing_lost(options_.directory + "/" + name, info));
      }
    }
    return remove(expired);
  }

  /// A backup gets the name of an unfinished one first, so that a crash leaves no half of it.
  Result<void> remove(const std::vector<std::string>& names) {
    for (const std::string& name : names) {
      const std::string path = options_.directory + "/" + name;
      const std::string unfinished = path + std::string(kUnfinished);
      std::error_code error;
      fs::rename(path, unfinished, error);
      if (!error) fs::remove_all(unfinished, error);
      if (error) {
        return fail(Errc::io_failed, fmt::format("{} is complete, but {} cannot be removed: {}",
                                                 summary_.path, path, error.message()));
      }
      summary_.removed.push_back(name);
    }
    return files::sync_directory(options_.directory);
  }

  /// The damaged file may be a link that all backups until that check share.
  bool was_damage_found_since(TimeMs time) const {
    const auto listed = read_backup_list(data_);
    return listed && std::ranges::any_of(*listed, [&](const ListedBackup& one) {
             return one.damaged && one.checked_ms && *one.checked_ms >= time;
           });
  }

  void find_earlier() {
    for (const std::string& name : entries_of(options_.directory)) {
      const std::string path = options_.directory + "/" + name;
      const auto info = read_backup_info(path);
      const bool is_newer =
          info && info->institution == info_.institution && info->chain_id == info_.chain_id &&
          info->finished_ms <= info_.started_ms && info->finished_ms >= earlier_.info.finished_ms;
      if (is_newer) earlier_ = {name, path, *info, {}};
    }
    if (earlier_.name.empty()) return;
    const auto sums = read_backup_sums(earlier_.path, earlier_.info);
    if (!sums || was_damage_found_since(TimeMs{earlier_.info.started_ms})) {
      earlier_ = {};
      return;
    }
    for (const BackedUpFile& file : *sums) {
      earlier_.sums.emplace_back(crypto::sha256(as_bytes(file.path)), file.hash);
    }
    std::sort(earlier_.sums.begin(), earlier_.sums.end());
    summary_.earlier = earlier_.name;
  }

  std::string plain_name() const {
    std::string out;
    for (const char c : info_.name.empty() ? std::string("node") : info_.name) {
      const bool is_plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                            (c >= '0' && c <= '9') || c == '-' || c == '_';
      out.push_back(is_plain ? c : '_');
    }
    return out;
  }

  /// For example hospital-a-20261222T081500Z.
  std::string new_name() const {
    std::string out = plain_name();
    const auto seconds = static_cast<std::time_t>(info_.started_ms / 1000);
    struct tm utc {};
    ::gmtime_r(&seconds, &utc);
    out += fmt::format("-{:04}{:02}{:02}T{:02}{:02}{:02}Z", utc.tm_year + 1900, utc.tm_mon + 1,
                       utc.tm_mday, utc.tm_hour, utc.tm_min, utc.tm_sec);
    const std::string first = out;
    for (int again = 2; ::access((options_.directory + "/" + out).c_str(), F_OK) == 0; ++again) {
      out = first + "-" + std::to_string(again);
    }
    return out;
  }

  Result<void> copy_all() {
    TRY(files::make_directory(partial_ + "/config"));
    TRY(files::make_directory(partial_ + "/data"));
    TRY(take(options_.config_file, "config/node.toml", /*is_needed=*/true));
    TRY(take(options_.config.genesis_file, "config/genesis.json", /*is_needed=*/true));
    TRY(take(options_.config.keystore_file, "config/keystore", /*is_needed=*/true));
    if (const std::string& card = options_.config.network_card; !card.empty()) {
      TRY(take(card, "config/network.json"));
    }
    if (options_.has_passphrase) {
      if (options_.config.passphrase_file.empty()) {
        return fail(Errc::config_invalid, "the configuration names no passphrase_file");
      }
      TRY(take(options_.config.passphrase_file, "config/passphrase", /*is_needed=*/true));
    }
    TRY(copy_certificates());
    if (!options_.config.public_api_listen.empty()) {
      TRY(take(options_.config.public_api_certificate, std::string(kPublicCertificate)));
      TRY(take(options_.config.public_api_key, std::string(kPublicKey)));
    }
    TRY(copy_data(/*is_first=*/true));
    TRY(copy_data(/*is_first=*/false));
    TRY(leave_out_destroyed());
    // Files may be under a storage key that the copied keystore lacks.
    TRY(const CopiedFile keystore, hash_file(options_.config.keystore_file));
    if (keystore.hash != sums_["config/keystore"].hash) {
      return fail(Errc::busy, "the keystore was changed during the backup: run it again");
    }
    TRY(check_copied_store());
    return finish();
  }

  /// The node may have destroyed records that were copied a moment ago. The list is read until it
  /// stays the same: only a bill names its source document, so the bill must not go alone.
  Result<void> leave_out_destroyed() {
    const std::string folder = "/vault/records/";
    std::error_code error;
    if (!fs::exists(data_ + folder, error)) return ok();
    for (std::vector<std::string> done;;) {
      TRY(std::vector<std::string> marked, files::names_in(data_ + folder, ".erased"));
      if (marked == done) return ok();
      for (const std::string& name : marked) {
        const std::string stem = folder + name;
        if (std::ranges::binary_search(done, name)) continue;
        TRY(take(data_ + stem + ".erased", "data" + stem + ".erased"));
        if (!vault::is_destroyed_at(data_ + stem)) continue;
        for (const char* ending : {".sealed", ".key"}) {
          const std::string below = "data" + stem + ending;
          if (sums_.erase(below) > 0) TRY(files::remove_file(partial_ + "/" + below));
        }
      }
      done = std::move(marked);
    }
  }

  Result<void> check_copied_store() {
    const std::string copy = partial_ + "/data/local";
    if (!ledger::RowStore::exists(copy)) return ok();
    const auto whole = ledger::RowStore::check(copy);
    if (whole) {
      TRY(const auto store, ledger::RowStore::open(copy, ledger::RowStore::Access::read));
      TRY(info_.store_made, store_made_at(*store));
      TRY(summary_.key_parts, hash_of_keys(*store, partial_ + "/config/keystore"));
      return ok();
    }
    return fail(whole.error().code,
                fmt::format("no backup was made and none was removed, because the copy of {}/local "
                            "does not open. {}{}",
                            data_, earlier_.name.empty() ? "" : "First try again with --full. ",
                            whole.error().context));
  }

  Result<void> copy_certificates() {
    const std::string folder = files::directory_of(options_.config_file);
    TRY(const std::vector<std::string> names, files::names_in(folder, ""));
    for (const std::string& name : names) {
      const fs::path file = fs::path(folder) / name;
      std::error_code error;
      if (!is_certificate(file) || !fs::is_regular_file(file, error)) continue;
      TRY(take(file.string(), "config/" + name));
    }
    return ok();
  }

  Result<void> copy_data(bool is_first) {
    if (is_store_lost(data_)) {
      return fail(Errc::not_found,
                  data_ +
                      "/local is missing, so a backup would lack it: restart the node, and "
                      "restore what is lost with `baolian restore BACKUP --missing`");
    }
    TRY(std::vector<std::string> names, files::names_in(data_, ""));
    std::stable_sort(names.begin(), names.end(), [](const std::string& a, const std::string& b) {
      return turn_of(a) < turn_of(b);
    });
    for (const std::string& name : names) {
      if (never_copied(name) || (name == "archive" && !options_.has_archive)) continue;
      if (!is_first && turn_of(name) == 0) continue;
      if (name == "local") {
        if (!is_first) TRY(copy_local());
        continue;
      }
      std::error_code error;
      if (fs::is_directory(data_ + "/" + name, error)) {
        TRY(copy_folder(data_ + "/" + name, name));
      } else {
        TRY(take(data_ + "/" + name, "data/" + name));
      }
    }
    return ok();
  }

  /// Files of the local store belong together, and only the process that writes it knows which.
  Result<void> copy_local() {
    if (const BackupFromInside* inside = options_.inside) {
      TRY(inside->store.copy_to(inside->copy_folder));
      return copy_folder(inside->copy_folder, "local");
    }
    const std::string local = data_ + "/local";
    if (!writer_of(local)) {
      TRY(copy_folder(local, "local"));
      if (!writer_of(local)) return ok();
      // A node was started meanwhile.
      std::error_code ignored;
      fs::remove_all(partial_ + "/data/local", ignored);
      std::erase_if(sums_, [](const auto& file) { return file.first.starts_with("data/local/"); });
    }
    TRY(const std::string copy, request_store_copy(data_));
    auto copied = copy_folder(copy, "local");
    std::error_code ignored;
    fs::remove_all(copy, ignored);
    return copied;
  }

  /// `folder`: its name below the data directory of the backup.
  Result<void> copy_folder(const std::string& path, const std::string& folder) {
    TRY(files::make_directory(partial_ + "/data/" + folder));
    std::error_code error;
    for (fs::directory_iterator entry(path, error); entry != fs::directory_iterator();
         entry.increment(error)) {
      const std::string name = folder + "/" + entry->path().filename().string();
      std::error_code gone;  // a running node may have removed it
      if (entry->is_directory(gone)) {
        TRY(copy_folder(entry->path().string(), name));
      } else if (entry->is_regular_file(gone)) {
        TRY(take(entry->path().string(), "data/" + name));
      }
    }
    if (!error) return ok();
    return fail(Errc::io_failed, "cannot list " + path + ": " + error.message());
  }

  /// Copies or links a file. Skips it if this backup has the same version already.
  Result<void> take(const std::string& from, const std::string& below, bool is_needed = false) {
    if (options_.inside != nullptr && options_.inside->stopping)
      return fail(Errc::busy, "the node is stopping");
    const std::string name = fs::path(below).filename().string();
    if (name.contains(".new")) return ok();  // being written (core/file.h)
    if (below.find_first_of("\n\r\\") != std::string::npos) {
      return fail(Errc::io_failed, "the name of " + from + " cannot stand in a list of files");
    }
    struct stat now {};
    if (::stat(from.c_str(), &now) != 0) {
      if (errno == ENOENT && !is_needed) return ok();
      return file_error("cannot read", from);
    }
    const std::string to = partial_ + "/" + below;
    struct stat have {};
    if (::stat(to.c_str(), &have) == 0) {
      if (is_same(now, have)) return ok();
      TRY(files::remove_file(to));  // never write into it: it may be a link
      sums_.erase(below);
    }
    if (link_earlier(below, to, now)) return ok();
    auto copied = copy_hashed(from, to);
    if (!copied && copied.error().code == Errc::not_found && !is_needed) return ok();
    if (!copied) return std::move(copied).error();
    ++summary_.copied_files;
    summary_.copied_bytes += copied->bytes;
    put(below, copied->hash, copied->bytes);
    return ok();
  }

  bool link_earlier(const std::string& below, const std::string& to, const struct stat& now) {
    const Hash* hash = earlier_.find(below);
    if (hash == nullptr) return false;
    const std::string old = earlier_.path + "/" + below;
    struct stat before {};
    const bool is_unchanged = ::stat(old.c_str(), &before) == 0 && is_same(now, before) &&
                              changed_ms(now) + kSameTickMs < earlier_.info.started_ms;
    if (!is_unchanged || ::link(old.c_str(), to.c_str()) != 0) return false;
    put(below, *hash, static_cast<std::uint64_t>(now.st_size));
    return true;
  }

  void put(const std::string& below, const Hash& hash, std::uint64_t bytes) {
    sums_[below] = {hash, bytes};
    if (progress_) progress_(sums_.size(), earlier_.info.files);
  }

  Result<void> finish() {
    std::string text;
    for (const auto& [path, file] : sums_) {
      text += file.hash.hex() + "  " + path + "\n";
      info_.bytes += file.bytes;
    }
    info_.files = sums_.size();
    info_.sums = crypto::sha256(as_bytes(text));
    info_.finished_ms = wall_clock().value;
    TRY(files::create_file(partial_ + "/" + std::string(kSumsFile), as_bytes(text)));
    const std::string described = info_json(info_).dump(1) + "\n";
    TRY(files::create_file(partial_ + "/" + std::string(kInfoFile), as_bytes(described)));
    TRY(sync_file_system(partial_));
    if (::rename(partial_.c_str(), summary_.path.c_str()) != 0) {
      return file_error("cannot rename", partial_);
    }
    return files::sync_directory(options_.directory);
  }

  const BackupOptions& options_;
  const BackupProgress& progress_;
  const std::string& data_;
  files::Descriptor lock_;
  std::string partial_;  ///< the folder until the backup is complete
  Earlier earlier_;
  std::map<std::string, CopiedFile> sums_;
  BackupInfo info_;
  BackupSummary summary_;
};

/// For a folder of backups in place of a backup: the name of the newest one.
std::string hint_of(const std::string& folder) {
  std::string newest;
  for (const std::string& name : entries_of(folder)) {
    std::error_code error;
    if (fs::exists(folder + "/" + name + "/" + std::string(kInfoFile), error)) newest = name;
  }
  return newest.empty() ? "" : "; name one of the backups in it, for example " + newest;
}

}  // namespace

Result<BackupSummary> make_backup(const BackupOptions& options, const BackupProgress& progress) {
  return BackupRun(options, progress).run();
}

Result<BackupInfo> read_backup_info(const std::string& backup) {
  const auto bytes = files::read_file(backup + "/" + std::string(kInfoFile));
  if (!bytes && bytes.error().code == Errc::not_found) {
    return fail(Errc::not_found,
                backup + " is no complete backup: it has no backup.json" + hint_of(backup));
  }
  if (!bytes) return bytes.error();
  const json read = json::parse(bytes->begin(), bytes->end(), nullptr, /*allow_exceptions=*/false);
  const Error bad = fail(Errc::bad_json, backup + "/backup.json is damaged");
  if (!read.is_object()) return bad;
  const auto number = [&read](const char* name) {
    const auto found = read.find(name);
    return found != read.end() && found->is_number_unsigned() ? found->get<std::uint64_t>() : 0;
  };
  const auto text = [&read](const char* name) {
    const auto found = read.find(name);
    return found != read.end() && found->is_string() ? found->get<std::string>() : std::string();
  };
  if (number("format") == 0 || number("format") > kBackupFormat) {
    return fail(Errc::unknown_version, backup + " was made by a newer program, or is damaged");
  }
  const auto institution = InstitutionId::from_hex_text(text("institution"));
  const auto chain = ChainId::from_hex_text(text("chain_id"));
  const auto sums = Hash::from_hex_text(text("sha256sums"));
  if (!institution || !chain || !sums) return bad;
  BackupInfo out;
  out.name = text("node");
  out.institution = *institution;
  out.chain_id = *chain;
  out.program = text("program");
  out.data_directory = text("data_directory");
  out.started_ms = number("started_ms");
  out.finished_ms = number("finished_ms");
  out.block_time_ms = number("block_time_ms");
  if (read.contains("store_made_ms")) out.store_made = TimeMs{number("store_made_ms")};
  out.is_validator = read.value("is_validator", json(false)) == json(true);
  out.files = number("files");
  out.bytes = number("bytes");
  out.sums = *sums;
  return out;
}

Result<std::vector<BackedUpFile>> read_backup_sums(const std::string& backup,
                                                   const BackupInfo& info) {
  const std::string path = backup + "/" + std::string(kSumsFile);
  TRY(const Bytes bytes, files::read_file(path));
  if (crypto::sha256(bytes) != info.sums) {
    return fail(Errc::store_corrupt, path + " is not the one that backup.json names");
  }
  constexpr std::size_t kPathAt = 2 * Hash::kSize + 2;
  std::vector<BackedUpFile> out;
  const std::string_view text = as_text(bytes);
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find('\n', at), text.size());
    const std::string_view line = text.substr(at, end - at);
    at = end + 1;
    const auto hash = Hash::from_hex_text(line.substr(0, 2 * Hash::kSize));
    const std::string below(line.size() > kPathAt ? line.substr(kPathAt) : "");
    const bool is_safe = (below.starts_with("config/") || below.starts_with("data/")) &&
                         ("/" + below + "/").find("/../") == std::string::npos;
    if (!hash || !is_safe) return fail(Errc::store_corrupt, path + " has a line that is no file's");
    out.push_back({below, *hash});
  }
  return out;
}

Result<CopiedFile> copy_hashed(const std::string& from, const std::string& to) {
  const files::Descriptor in(::open(from.c_str(), O_RDONLY | O_CLOEXEC));
  if (!in.is_open()) return file_error("cannot open", from);
  struct stat info {};
  if (::fstat(in.value(), &info) != 0) return file_error("cannot look at", from);
  const files::Descriptor out(::open(to.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  if (!out.is_open()) {
    if (errno == ENOENT) errno = ENOTDIR;  // ENOENT would mean that `from` is gone
    return file_error("cannot create", to);
  }
  TRY(const CopiedFile copied, read_hashed(in, from, [&](BytesView piece) -> Result<void> {
        if (files::write_all(out.value(), piece)) return ok();
        return file_error("cannot write", to);
      }));
  const std::array<struct timespec, 2> times = {info.st_atim, info.st_mtim};
  if (::futimens(out.value(), times.data()) != 0) return file_error("cannot date", to);
  return copied;
}

Result<CopiedFile> hash_file(const std::string& path) {
  const files::Descriptor in(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!in.is_open()) return file_error("cannot open", path);
  return read_hashed(in, path, [](BytesView) -> Result<void> { return ok(); });
}

Result<void> sync_file_system(const std::string& path) {
  const files::Descriptor fd(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (fd.is_open() && ::syncfs(fd.value()) == 0) return ok();
  return file_error("cannot sync the disk of", path);
}

}  // namespace baolian::node
