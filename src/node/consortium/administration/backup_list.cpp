#include "node/consortium/administration/backup_list.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <map>
#include <sstream>

#include "core/clock.h"
#include "core/file.h"
#include "crypto/hash.h"
#include "node/runtime/api/answer_members.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using nlohmann::json;

std::string backup_list_in(const std::string& data) {
  return data + "/" + std::string(kBackupList);
}

/// The node's user controls this directory, so root must not follow its links to other files.
Result<void> append_backup(const std::string& data, const ListedBackup& backup) {
  const std::string path = backup_list_in(data);
  const auto failed = [&] { return fail(Errc::io_failed, path + ": " + std::strerror(errno)); };
  const files::Descriptor file(::open(
      path.c_str(), O_WRONLY | O_APPEND | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0600));
  struct stat own {};
  struct stat directory {};
  if (!file.is_open() || ::fstat(file.value(), &own) != 0 ||
      ::stat(data.c_str(), &directory) != 0) {
    return failed();
  }
  if (!S_ISREG(own.st_mode) || own.st_nlink != 1) {
    return fail(Errc::io_failed, path + " is a link or no file; remove it");
  }
  if (own.st_uid != directory.st_uid &&
      ::fchown(file.value(), directory.st_uid, directory.st_gid) != 0) {
    return failed();
  }
  json row = {{"time_ms", backup.time_ms.value},
              {"size_bytes", backup.size_bytes},
              {"damaged", backup.damaged}};
  if (!backup.key_parts.is_zero()) row["key_parts"] = backup.key_parts.hex();
  if (backup.checked_ms) row["checked_ms"] = backup.checked_ms->value;
  // The line break comes first, to end a line that a crash cut off.
  if (!files::write_all(file.value(), as_bytes("\n" + row.dump())) || ::fsync(file.value()) != 0) {
    return failed();
  }
  return files::sync_directory(data);
}

}  // namespace

Result<std::vector<ListedBackup>> read_backup_list(const std::string& data_directory) {
  std::vector<ListedBackup> out;
  const auto bytes = files::read_file(backup_list_in(data_directory));
  if (!bytes && bytes.error().code == Errc::not_found) return out;
  if (!bytes) return bytes.error();
  std::map<TimeMs, std::size_t> places;
  std::istringstream lines{std::string(as_text(*bytes))};
  for (std::string line; std::getline(lines, line);) {
    const json row = json::parse(line, nullptr, /*allow_exceptions=*/false);
    if (!row.is_object()) continue;
    ListedBackup one{TimeMs{number_at(row, "time_ms")},
                     number_at(row, "size_bytes"),
                     {},
                     row.value("damaged", json()) == json(true)};
    if (row.contains("checked_ms")) one.checked_ms = TimeMs{number_at(row, "checked_ms")};
    const auto [place, is_new] = places.try_emplace(one.time_ms, out.size());
    if (is_new) out.emplace_back();
    const auto parts = Hash::from_hex_text(exact_text_at(row, "key_parts"));
    one.key_parts = parts ? *parts : out[place->second].key_parts;
    out[place->second] = one;
  }
  std::ranges::reverse(out);
  return out;
}

Result<void> note_backup(const std::string& data_directory, TimeMs made, std::uint64_t bytes,
                         const Hash& key_parts) {
  // The damage may be in the node's own file, which this backup has copied again.
  TRY(const auto backups, read_backup_list(data_directory));
  const bool is_suspect = !backups.empty() && backups.front().damaged;
  return append_backup(data_directory, {made, bytes, {}, is_suspect, key_parts});
}

Result<void> note_backup_check(const std::string& data_directory, TimeMs made, bool is_whole,
                               bool has_opened) {
  if (data_directory.empty()) return ok();
  TRY(const auto backups, read_backup_list(data_directory));
  const auto found = std::ranges::find(backups, made, &ListedBackup::time_ms);
  if (found == backups.end() || (found->damaged && is_whole && !has_opened)) return ok();
  return append_backup(data_directory, {made, found->size_bytes, wall_clock(), !is_whole});
}

Result<Hash> hash_of_keys(const ledger::RowStore& store, const std::string& keystore_file) {
  TRY(Bytes keys, files::read_file(keystore_file));
  TRY(const auto rows, store.scan({Bytes{kKeyParts.number}, {}, {}}, LocalStore::kAllRows));
  for (const ledger::KeyValue& row : rows) append(keys, row.key);
  return crypto::digest(keys);
}

bool lacks_keys(const std::vector<ListedBackup>& backups, const ledger::RowStore& store,
                const std::string& keystore_file) {
  // Earlier releases listed no hash.
  if (backups.empty() || backups.front().key_parts.is_zero()) {
    const auto parts = store.scan({Bytes{kKeyParts.number}, {}, {}}, 1);
    return !parts || !parts->empty();
  }
  const auto held = hash_of_keys(store, keystore_file);
  return !held || backups.front().key_parts != *held;
}

Finding examine_backups(const std::string& data_directory, const std::string& keystore_file,
                        const ledger::RowStore& store, TimeMs now) {
  const auto backups = read_backup_list(data_directory);
  if (!backups) {
    return {"backup",
            untranslated(backups.error().context),
            {"let the node's user read this file", "请让节点的系统用户能读取此文件"}};
  }
  return examine_newest_backup(backups->empty() ? nullptr : &backups->front(),
                               lacks_keys(*backups, store, keystore_file), now);
}

Finding examine_newest_backup(const ListedBackup* newest, bool lacks_parts, TimeMs now) {
  constexpr std::uint64_t kAheadMaxMs = 5ULL * 60'000;
  constexpr std::uint64_t kHoursMax = 26;  // a daily backup, and the time that it takes
  const Words daily{"run 'baolian backup' on the node's host, at least once a day",
                    "请在节点主机上运行 baolian backup，每天至少一次"};
  if (lacks_parts) {
    return {"backup",
            {"no backup is known that has this node's newest keys and key parts",
             "本节点最新的密钥或密钥分片尚未备份"},
            {"run 'baolian backup' on the node's host now: a restore and an emergency plan need "
             "these keys",
             "请立即在节点主机上运行 baolian backup：恢复节点和执行应急方案都需要这些密钥"}};
  }
  if (newest == nullptr) return {"backup", {"no backup is known", "没有备份记录"}, daily};
  const ListedBackup& last = *newest;
  if (last.damaged) {
    return {"backup",
            {"the last backup that was checked is damaged", "最近一次校验的备份已损坏"},
            {"run 'baolian backup --full' now, then 'baolian restore --check' with the passphrase. "
             "If the damage stays, run 'baolian audit verify-node'",
             "请立即运行 baolian backup --full，再带密码运行 baolian restore --check；"
             "如仍有损坏，请运行 baolian audit verify-node"}};
  }
  if (last.time_ms > now + kAheadMaxMs) {
    return {"backup",
            {"the newest backup has a time in the future, so its age is not known",
             "最近一次备份的时间晚于当前时间，无法判断是否过期"},
            {"check the clock of the node's host, then run 'baolian backup' again",
             "请校准节点主机的时钟，再重新运行 baolian backup"}};
  }
  const std::uint64_t hours = (std::max(now, last.time_ms).value - last.time_ms.value) / 3'600'000;
  const Words found =
      hours == 0 ? Words{"the newest backup is less than an hour old", "一小时内已备份"}
                 : words("the newest backup is {} h old", "最近一次备份在 {} 小时前", hours);
  return {"backup", found, hours < kHoursMax ? Words{} : daily};
}

}  // namespace baolian::node
