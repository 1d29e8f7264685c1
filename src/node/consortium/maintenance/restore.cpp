#include "node/consortium/maintenance/restore.h"

#include <toml++/toml.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <set>
#include <sstream>

#include "core/clock.h"
#include "core/file.h"
#include "crypto/keystore.h"
#include "node/consortium/maintenance/stopped_node.h"
#include "node/consortium/maintenance/verify_parts.h"
#include "node/interfaces/systems/tokens.h"
#include "node/persons/attestation/code_uses.h"
#include "node/runtime/base/genesis_file.h"
#include "node/runtime/base/node_keys.h"
#include "node/runtime/base/staff_log.h"
#include "node/runtime/base/start_check.h"
#include "node/runtime/store/old_files.h"
#include "node/runtime/store/reencryption.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/store/table_list.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tables/destruction_tables.h"
#include "vault/record_store.h"

namespace baolian::node {
namespace {

namespace fs = std::filesystem;
using ledger::AuditReport;
using ledger::Damage;
using ledger::RowStore;

constexpr std::string_view kDataFolder = "data/";
constexpr std::string_view kConfigFile = "config/node.toml";
constexpr const char* kStaffLog = "/staff-log";
constexpr const char* kLocal = "/local";

Result<void> check_empty(const std::string& directory) {
  std::error_code error;
  if (!fs::exists(directory, error)) return ok();
  // A new disk that is mounted there has a folder of its file system.
  const auto names = files::names_in(directory, "");
  if (names && (names->empty() || *names == std::vector<std::string>{"lost+found"})) return ok();
  return fail(Errc::already_exists,
              directory +
                  " is not empty, and nothing is overwritten: name another folder, or move "
                  "this one away");
}

/// Makes a folder and those above it, readable for their owner only.
Result<void> make_folders(const fs::path& folder) {
  std::error_code error;
  if (fs::exists(folder, error) || folder.empty()) return ok();
  TRY(make_folders(folder.parent_path()));
  return files::make_directory(folder.string());
}

/// The node then says from when on its list of what the staff did is incomplete.
Result<void> note_restored_log(const std::string& data, const BackupInfo& info) {
  const std::string folder = data + kStaffLog;
  TRY(make_folders(folder));
  return files::replace_file(folder + "/" + std::string(StaffLog::kRestoredFrom),
                             as_bytes(std::to_string(info.started_ms)));
}

/// The period whose work a restored store lacks: from its newest backup until the loss of the store
/// before it. A backup of that period has rows that this store never had, so it has not ended them.
constexpr const char* kLackedPeriod = "/local.lacks";

Result<void> note_lacked_period(const std::string& data, const BackupInfo& restored, TimeMs until) {
  const std::string text = std::to_string(restored.started_ms) + " " + std::to_string(until.value);
  return files::replace_file(data + kLackedPeriod, as_bytes(text));
}

/// Zeros if the store was never restored.
Result<StoreGap> lacked_period(const std::string& data) {
  StoreGap out;
  const auto text = files::read_file(data + kLackedPeriod);
  if (!text && text.error().code == Errc::not_found) return out;
  if (!text) return text.error();
  std::istringstream(std::string(as_text(*text))) >> out.first.value >> out.second.value;
  return out;
}

/// Its owner can write the store. The owner of the data directory cannot open a store that root has
/// just restored.
std::string store_file(const std::string& data) { return data + kLocal + "/CURRENT"; }

Result<void> change_store(const std::string& data, const std::vector<RowStore::Change>& changes) {
  if (changes.empty()) return ok();
  const AsOwner owner(store_file(data));
  TRY(const auto store, RowStore::open(data + kLocal, RowStore::Access::write));
  store->commit(changes);
  return ok();
}

/// No restore brings one-time codes or tokens back: nothing shows which have ended since.
Result<void> erase_credentials(const std::string& data) {
  std::vector<RowStore::Change> changes;
  TRY(auto store, RowStore::open(data + kLocal, RowStore::Access::read));
  for (const TableNumber table : {kCodes.number, kTokens.number}) {
    TRY(const auto rows, store->scan({table_prefix(table), {}, {}}, LocalStore::kAllRows));
    for (const ledger::KeyValue& row : rows) changes.push_back({row.key, std::nullopt});
  }
  store.reset();
  return change_store(data, changes);
}

bool is_in(const std::string& path, const std::string& file_or_folder) {
  return path == file_or_folder || path.starts_with(file_or_folder + "/");
}

/// Earlier programs left an empty log out of the copy of a running node's store. A log that was
/// lost afterwards is in the list. A stopped node's store that had lost its log has a LOCK.
bool omits_empty_log(const std::vector<BackedUpFile>& listed) {
  return std::ranges::none_of(listed, [](const BackedUpFile& file) {
    return is_in(file.path, "data/local") &&
           (file.path.ends_with(".log") || file.path.ends_with("/LOCK"));
  });
}

RowStore::Access access_to_store(const std::vector<BackedUpFile>& listed) {
  return omits_empty_log(listed) ? RowStore::Access::read_without_log : RowStore::Access::read;
}

/// Prepares a store whose files were just restored. One that does not open is removed: no other
/// backup could complete it.
Result<void> complete_store(const std::vector<BackedUpFile>& listed, const std::string& data,
                            RestoreSummary& summary) {
  const std::string local = data + kLocal;
  const auto is_local = [](const std::string& path) { return is_in(path, "data/local"); };
  if (std::ranges::none_of(summary.damaged, is_local)) {
    if (!RowStore::exists(local)) return ok();
    if (omits_empty_log(listed)) TRY(files::replace_file(local + RowStore::kEmptyLog, {}));
    if (RowStore::check(local)) {
      TRY(note_restored_store(data, TimeMs{summary.info.started_ms}));
      TRY(note_lacked_period(data, summary.info, wall_clock()));
      return erase_credentials(data);
    }
    summary.damaged.emplace_back("data/local");
  }
  for (const BackedUpFile& file : listed) {
    std::error_code error;
    if (!is_local(file.path)) continue;
    if (fs::remove(data + "/" + file.path.substr(kDataFolder.size()), error)) --summary.files;
  }
  return files::remove_file(local + RowStore::kEmptyLog);
}

/// Writes files of a backup back.
class RestoreRun {
 public:
  RestoreRun(const std::string& backup, const BackupProgress& progress)
      : backup_(backup), progress_(progress) {}

  Result<std::vector<BackedUpFile>> open() {
    TRY(out_.info, read_backup_info(backup_));
    return read_backup_sums(backup_, out_.info);
  }
  const BackupInfo& info() const { return out_.info; }

  /// Gives the file its name only after its content was compared. An existing file stays.
  Result<void> put(const BackedUpFile& file, const std::string& to) {
    if (file.path.starts_with("data/authorizations/")) return ok();  // see erase_credentials()
    std::error_code error;
    if (fs::exists(to, error)) {
      ++out_.present;
      return ok();
    }
    const fs::path folder = fs::path(to).parent_path();
    if (folder != made_) {
      // A file keeps earlier programs away (runtime/store/old_files.cpp). The next start moves the
      // folder.
      if (fs::is_regular_file(folder, error)) fs::remove(folder, error);
      TRY(make_folders(folder));
      made_ = folder;
    }
    const std::string temporary = to + ".new" + std::to_string(::getpid());
    const auto copied = copy_hashed(backup_ + "/" + file.path, temporary);
    const bool is_whole = copied && copied->hash == file.hash;
    if (!copied && copied.error().code != Errc::not_found) return copied.error();
    if (!is_whole) {
      ::unlink(temporary.c_str());
      out_.damaged.push_back(file.path);
      return ok();
    }
    fs::rename(temporary, to, error);
    if (error) return fail(Errc::io_failed, "cannot name " + to + ": " + error.message());
    ++out_.files;
    out_.bytes += copied->bytes;
    if (progress_) progress_(out_.files + out_.present, out_.info.files);
    return ok();
  }

  RestoreSummary& summary() { return out_; }

 private:
  const std::string& backup_;
  const BackupProgress& progress_;
  fs::path made_;
  RestoreSummary out_;
};

/// Writes the configuration with the new places of the other files.
Result<void> write_config(const std::string& backup, const RestoreTarget& target,
                          const std::string& data, RestoreSummary& summary) {
  TRY(const Bytes old, files::read_file(backup + "/" + std::string(kConfigFile)));
  std::vector<ConfigValue> values = {
      {"data_directory", target.data_directory.empty() ? "data" : data},
      {"genesis", "genesis.json"},
      {"keystore", "keystore"}};
  const std::string text(as_text(old));
  TRY(const Config before, parse_config(text, target.directory));
  std::error_code error;
  if (!before.passphrase_file.empty()) {
    values.push_back({"passphrase_file", "passphrase"});
    summary.needs_passphrase = !fs::exists(target.directory + "/passphrase", error);
  }
  if (!before.network_card.empty()) {
    const bool has_card = fs::exists(backup + "/config/network.json", error);
    values.push_back({"network_card", has_card ? "network.json" : ""});
  }
  // Backups of earlier programs have them only if they were beside the configuration.
  if (!before.public_api_listen.empty() &&
      fs::exists(backup + "/" + std::string(kPublicCertificate), error)) {
    values.push_back({"public_api_certificate", fs::path(kPublicCertificate).filename().string()});
    values.push_back({"public_api_key", fs::path(kPublicKey).filename().string()});
  }
  TRY(const std::string changed, replace_config_values(text, values));
  TRY(files::create_file(target.directory + "/node.toml", as_bytes(changed)));
  ++summary.files;
  summary.bytes += changed.size();
  return ok();
}

void check_files(const std::string& backup, const std::vector<BackedUpFile>& listed,
                 AuditReport& report) {
  report.begin("files of the backup", listed.size());
  for (const BackedUpFile& file : listed) {
    const auto read = hash_file(backup + "/" + file.path);
    if (!read) {
      const bool is_gone = read.error().code == Errc::not_found;
      report.found(is_gone ? Damage::missing : Damage::book, std::nullopt, file.path,
                   is_gone ? "it is missing" : read.error().context);
    } else if (read->hash != file.hash) {
      report.found(Damage::book, std::nullopt, file.path, "it was changed after the backup");
    }
    report.advance();
  }
}

/// The key that opens the encrypted files; nullopt with a finding if the keystore does not open.
std::optional<vault::StorageKeys> check_keystore(const std::string& backup,
                                                 const crypto::Secret& passphrase,
                                                 AuditReport& report) {
  const auto found = [&report](const std::string& place, const Error& error) {
    report.found(Damage::book, std::nullopt, place, error.context);
    return std::nullopt;
  };
  const std::string place = "config/keystore";
  const auto keystore = crypto::Keystore::load(backup + "/" + place, passphrase);
  if (!keystore) return found(place, keystore.error());
  const auto genesis = load_genesis(backup + "/config/genesis.json");
  if (!genesis) return found("config/genesis.json", genesis.error());
  const auto keys = NodeKeys::load(*keystore);
  if (!keys) return found(place, keys.error());
  report.advance();
  return keys->storage();
}

}  // namespace

Result<RestoreSummary> restore_node(const std::string& backup, const RestoreTarget& target,
                                    const BackupProgress& progress) {
  // A relative path in the configuration would begin at the folder of the configuration.
  std::error_code error;
  const std::string data =
      target.data_directory.empty()
          ? target.directory + "/data"
          : fs::absolute(target.data_directory, error).lexically_normal().string();
  RestoreRun run(backup, progress);
  TRY(const std::vector<BackedUpFile> listed, run.open());
  TRY(check_empty(target.directory));
  TRY(check_empty(data));
  TRY(make_folders(data));  // a node that never ran has no files in it
  for (const BackedUpFile& file : listed) {
    if (file.path == kConfigFile) continue;  // written last
    const std::string& folder = file.path.starts_with(kDataFolder) ? data : target.directory;
    TRY(run.put(file, folder + file.path.substr(file.path.find('/'))));
  }
  TRY(complete_store(listed, data, run.summary()));
  TRY(note_restored_log(data, run.info()));
  TRY(sync_file_system(data));
  TRY(write_config(backup, target, data, run.summary()));
  TRY(files::sync_directory(target.directory));
  return std::move(run.summary());
}

namespace {

/// Folders whose files a node never removes. `with_work`: also those of earlier programs that have
/// only work.
std::vector<std::string> default_folders(bool with_work) {
  std::vector<std::string> out = {"archive",       "contents",  "key-evidence",
                                  "vault/records", "staff-log", "payment-service"};
  for (const auto& old : tables_of_old_folders()) {
    const bool is_permanent = std::ranges::any_of(all_tables(), [&](const TableInfo& table) {
      return table.table_class == TableClass::permanent &&
             std::ranges::count(old.second, table.number) > 0;
    });
    if (with_work || is_permanent) out.emplace_back(old.first);
  }
  return out;
}

/// A folder whose files are rows of the local store now.
bool is_in_store(const std::string& folder) { return tables_of_old_folders().contains(folder); }

/// The numbers of the tables whose rows come back. `named`: the folders of --folder.
std::vector<TableNumber> tables_to_restore(const std::vector<std::string>& named, bool with_work) {
  std::vector<TableNumber> out;
  for (const TableInfo& table : all_tables()) {
    const bool is_permanent = table.table_class == TableClass::permanent;
    if (!is_permanent && table.table_class != TableClass::work) continue;
    const bool is_named = std::ranges::any_of(named, [&](const std::string& folder) {
      return folder == "local" ||
             (is_in_store(folder) &&
              std::ranges::count(tables_of_old_folders().at(folder), table.number) > 0);
    });
    if (named.empty() ? is_permanent || with_work : is_named) out.push_back(table.number);
  }
  return out;
}

/// The changes to kLosses or kStoreMade that a restore of this backup makes. They erase each row
/// that came after the backup, and add those that the backup itself has.
Result<std::vector<RowStore::Change>> losses_after(const Table<TimeMs, Mark>& marks,
                                                   const std::string& backup,
                                                   RowStore::Access access,
                                                   const std::string& data) {
  std::vector<RowStore::Change> out;
  if (!RowStore::exists(data + kLocal)) return out;
  TRY(const auto store, RowStore::open(data + kLocal, RowStore::Access::read));
  const Bytes table = table_prefix(marks.number);
  TRY(const auto losses, store->scan({table, {}, {}}, kRowsOfPage));
  std::unique_ptr<RowStore> old;  // a backup of format 1 has none
  if (!losses.empty() && RowStore::exists(backup + "/data/local")) {
    TRY(old, RowStore::open(backup + "/data/local", access));
  }
  for (const ledger::KeyValue& row : losses) {
    if (!old || !old->has(row.key)) out.push_back({row.key, std::nullopt});
  }
  if (!old || out.empty()) return out;
  TRY(const auto earlier, old->scan({table, {}, {}}, kRowsOfPage));
  for (const ledger::KeyValue& row : earlier) out.push_back({row.key, row.value});
  return out;
}

/// What a backup means for a store that was lost, repaired or restored.
struct Recovery {
  std::vector<RowStore::Change> losses;
  /// Set if the store lacks the time of the backup: the end of the period that it lacks.
  std::optional<TimeMs> lacks_until;
};

Result<Recovery> find_recovery(const std::string& backup, const BackupInfo& info,
                               RowStore::Access access, const std::string& data) {
  Recovery out;
  TRY(out.losses, losses_after(kLosses, backup, access, data));
  if (fs::exists(backup + "/data/local")) {
    TRY(const auto made, losses_after(kStoreMade, backup, access, data));
    out.losses.insert(out.losses.end(), made.begin(), made.end());
  }
  TRY(const StoreGap lacked, lacked_period(data));
  const TimeMs copied{info.started_ms};
  if (lacked.first < copied && copied < lacked.second) out.lacks_until = lacked.second;
  for (const RowStore::Change& change : out.losses) {
    if (change.value) continue;
    BytesView key = without_table(change.key);
    out.lacks_until = std::max(out.lacks_until.value_or(TimeMs{}), take_key<TimeMs>(key));
  }
  return out;
}

/// Adds rows that the node's store lacks. They need no decryption: the node has their key.
Result<void> restore_rows(const std::string& backup, RowStore::Access access,
                          const std::string& data, const std::vector<TableNumber>& tables,
                          RestoreSummary& summary) {
  TRY(const auto old, RowStore::open(backup + "/data/local", access));
  const AsOwner owner(store_file(data));
  TRY(const auto store, RowStore::open(data + kLocal, RowStore::Access::write));
  // The backup's rows may have texts of bills that were destroyed since.
  TRY(const auto finished,
      store->scan({Bytes{kFinishedDestructions.number}, {}, {}}, LocalStore::kAllRows));
  std::vector<RowStore::Change> reopened;
  reopened.reserve(finished.size() + 1);
  for (const ledger::KeyValue& row : finished) reopened.push_back({row.key, std::nullopt});
  reopened.push_back({row_key(kCodesByUse, Hash()), std::nullopt});  // it lacks the backup's codes
  store->commit(reopened);
  for (const TableNumber table : tables) {
    TRY(for_each_page(*old, table_prefix(table), [&](const auto& rows) -> Result<void> {
      std::vector<RowStore::Change> missing;
      for (const ledger::KeyValue& row : rows) {
        TRY(const std::optional<Bytes> present, store->read(row.key));
        if (!present) missing.push_back({row.key, row.value});
      }
      store->commit(missing);
      summary.files += missing.size();
      summary.present += rows.size() - missing.size();
      return ok();
    }));
  }
  return ok();
}

/// A file of a destroyed record, or the marker of a record that was received again.
bool is_outdated_record_file(const std::string& backup, const std::string& data,
                             const std::string& below) {
  if (!is_in(below, "vault/records")) return false;
  const std::string stem = "/" + below.substr(0, below.rfind('.'));
  if (!below.ends_with(".erased")) return vault::is_destroyed_at(data + stem);
  return fs::exists(data + stem + ".sealed") || fs::exists(backup + "/data" + stem + ".sealed");
}

/// Folders of the backup that are gone as a whole. A node makes all folders when it starts.
std::set<std::string> lost_folders(const std::vector<BackedUpFile>& listed,
                                   const std::string& data) {
  std::set<std::string> out;
  for (const BackedUpFile& file : listed) {
    if (!file.path.starts_with(kDataFolder)) continue;
    const std::string below = file.path.substr(kDataFolder.size());
    const std::size_t end = below.find('/');
    if (end == std::string::npos) continue;
    const std::string folder = below.substr(0, end);
    // These folders are rows of the store, so their absence is no loss.
    if (is_in_store(folder) && RowStore::exists(data + kLocal)) continue;
    const std::string path = data + "/" + folder;
    if (folder == "local" ? !RowStore::exists(path) : !fs::exists(path)) out.insert(folder);
  }
  return out;
}

/// "vault/records" for "./vault/records/".
std::string normal_folder(const std::string& typed) {
  std::string out = fs::path(typed).lexically_normal().string();
  while (out.ends_with('/')) out.pop_back();
  return out;
}

/// RocksDB takes a log that was cut off for that of a crash, and leaves its last rows out.
void compare_logs(const std::string& backup, const std::vector<BackedUpFile>& listed,
                  RestoreSummary& summary) {
  for (const BackedUpFile& file : listed) {
    if (!is_in(file.path, "data/local") || !file.path.ends_with(".log")) continue;
    const auto read = hash_file(backup + "/" + file.path);
    if (!read || read->hash != file.hash) summary.damaged.push_back(file.path);
  }
}

/// A mistyped folder must not look like one that lacks nothing.
Result<void> check_folders(const std::vector<BackedUpFile>& listed,
                           const std::vector<std::string>& folders, bool has_store) {
  for (const std::string& folder : folders) {
    const std::string place = is_in_store(folder) && has_store ? "local" : folder;
    const bool is_there = std::any_of(listed.begin(), listed.end(), [&](const auto& file) {
      return is_in(file.path, std::string(kDataFolder) + place);
    });
    if (!is_there) {
      return fail(Errc::not_found, "the backup has no files of '" + folder +
                                       "'; folders are named as in the data directory, for "
                                       "example vault");
    }
  }
  return ok();
}

}  // namespace

Result<void> check_restorable(const std::string& backup, const Config& config) {
  TRY(const BackupInfo info, read_backup_info(backup));
  TRY(const ledger::Genesis genesis, load_genesis(config.genesis_file));
  if (info.institution != config.institution || info.chain_id != ledger::chain_id_of(genesis)) {
    return fail(Errc::wrong_chain, backup + " is of another institution or chain");
  }
  if (running_process(config)) {
    return fail(Errc::busy,
                "the node is running: stop it first, because it reads most files only "
                "when it starts");
  }
  return ok();
}

Result<RestoreSummary> restore_missing(const std::string& backup, const Config& config,
                                       const std::vector<std::string>& asked,
                                       const BackupProgress& progress) {
  const std::string& data = config.data_directory;
  std::vector<std::string> named;
  named.reserve(asked.size());
  for (const std::string& typed : asked) named.push_back(normal_folder(typed));
  const bool has_staff_log = fs::exists(data + kStaffLog);
  const bool has_store = fs::exists(backup + "/data/local");
  RestoreRun run(backup, progress);
  TRY(const std::vector<BackedUpFile> listed, run.open());
  TRY(check_restorable(backup, config));
  Recovery recovery;
  std::vector<std::string> folders = named;
  if (asked.empty()) {
    TRY(recovery, find_recovery(backup, run.info(), access_to_store(listed), data));
    folders = default_folders(recovery.lacks_until.has_value());
    for (const std::string& folder : lost_folders(listed, data)) folders.push_back(folder);
  } else {
    TRY(check_folders(listed, folders, has_store));
  }
  // Files of a store that exists belong together: rows are added to it, one by one.
  const bool had_store = RowStore::exists(data + kLocal);
  const bool adds_rows = has_store && had_store;
  if (!had_store) {
    TRY(make_folders(data));
    TRY(files::replace_file(data + kOldTokensMark, {}));
  }
  const auto has_rows = [](const std::string& one) { return one == "local" || is_in_store(one); };
  if (had_store && (recovery.lacks_until || std::ranges::any_of(named, has_rows))) {
    TRY(note_restored_rows(data, TimeMs{run.info().started_ms}));
  }
  if (adds_rows) {
    compare_logs(backup, listed, run.summary());
    const auto tables = tables_to_restore(named, recovery.lacks_until.has_value());
    if (!run.summary().damaged.empty()) recovery = {};
    TRY(restore_rows(backup, access_to_store(listed), data, tables, run.summary()));
  }
  for (const BackedUpFile& file : listed) {
    if (!file.path.starts_with(kDataFolder)) continue;
    const std::string below = file.path.substr(kDataFolder.size());
    if (below == kStorageKeyFile || (adds_rows && is_in(below, "local"))) continue;
    const bool is_single = asked.empty() && !below.contains('/');
    const bool is_wanted =
        is_single || std::any_of(folders.begin(), folders.end(),
                                 [&](const auto& folder) { return is_in(below, folder); });
    if (is_wanted && !is_outdated_record_file(backup, data, below))
      TRY(run.put(file, data + "/" + below));
  }
  if (!had_store) {
    TRY(complete_store(listed, data, run.summary()));
    std::error_code ignored;  // the node removes it too
    fs::remove(data + kOldTokensMark, ignored);
  }
  const bool was_lost = asked.empty() && is_directory_unconfirmed(data);
  if (!has_staff_log || was_lost) TRY(note_restored_log(data, run.info()));
  TRY(sync_file_system(data));
  if (recovery.lacks_until) TRY(note_lacked_period(data, run.info(), *recovery.lacks_until));
  TRY(change_store(data, recovery.losses));
  if (was_lost) TRY(accept_lost_directory(data, TimeMs{run.info().started_ms}));
  return std::move(run.summary());
}

Result<BackupInfo> check_backup(const std::string& backup,
                                const std::optional<crypto::Secret>& passphrase,
                                AuditReport& report) {
  TRY(BackupInfo info, read_backup_info(backup));
  // The genesis selects the hash of the data. Damage to it is reported with the other files.
  const auto genesis = load_genesis(backup + "/config/genesis.json");
  if (!genesis && genesis.error().code == Errc::wrong_chain) return genesis.error();
  const auto listed = read_backup_sums(backup, info);
  if (listed) {
    check_files(backup, *listed, report);
  } else {
    report.begin("files of the backup", 0);
    report.found(Damage::book, std::nullopt, "SHA256SUMS", listed.error().context);
  }
  std::optional<vault::StorageKeys> key;
  if (passphrase) {
    report.begin("keystore", 1);
    key = check_keystore(backup, *passphrase, report);
  } else {
    report.remark("without the passphrase neither the keystore nor encrypted files were opened");
  }
  const vault::StorageKeys* const opener = key ? &*key : nullptr;
  verify_vault(backup + "/data/vault", nullptr, opener, report);
  const auto access = listed ? access_to_store(*listed) : RowStore::Access::read;
  static_cast<void>(verify_local_data(backup + "/data", opener, report, access));
  return info;
}

Result<std::string> replace_config_values(const std::string& text,
                                          const std::vector<ConfigValue>& values) {
  toml::table table;
  try {
    table = toml::parse(text);
  } catch (const toml::parse_error& error) {
    return fail(Errc::config_invalid, std::string(error.description()));
  }
  std::vector<std::string> lines;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) lines.push_back(line + "\n");
  for (const ConfigValue& one : values) {
    const toml::node* const node = table.get(one.key);
    if (node == nullptr) return fail(Errc::config_invalid, "'" + one.key + "' is missing");
    std::ostringstream written;
    written << toml::value<std::string>(one.value);
    const std::size_t first = node->source().begin.line;
    const std::size_t last = std::max<std::size_t>(first, node->source().end.line);
    for (std::size_t line = first; line <= last && line <= lines.size(); ++line) {
      lines[line - 1] = line == first ? one.key + " = " + written.str() + "\n" : "";
    }
  }
  std::string out;
  for (const std::string& line : lines) out += line;
  return out;
}

}  // namespace baolian::node
