/// Backups of a node: what is in them, that they are consistent while files are written, and that
/// what is restored is what was there.
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <nlohmann/json.hpp>
#include <thread>

#include "core/clock.h"
#include "core/file.h"
#include "crypto/keystore.h"
#include "ledger/genesis_json.h"
#include "node/consortium/administration/backup_list.h"
#include "node/consortium/maintenance/network_init.h"
#include "node/consortium/maintenance/restore.h"
#include "node/fixture.h"
#include "node/load_checked.h"
#include "node/persons/pseudonyms/added_numbers.h"
#include "node/runtime/base/node_keys.h"
#include "node/runtime/store/old_files.h"
#include "node/runtime/store/rejected_stays.h"
#include "node/runtime/store/staff_note.h"
#include "node/runtime/store/tables.h"
#include "support/catch.h"
#include "vault/record_store.h"
#include "vault/sealed_directory.h"

namespace baolian::node {
namespace {

namespace fs = std::filesystem;

std::string read(const fs::path& path) {
  const auto bytes = files::read_file(path.string());
  INFO(path.string());
  REQUIRE(bytes.has_value());
  return std::string(as_text(*bytes));
}

void write(const fs::path& path, std::string_view text) {
  fs::create_directories(path.parent_path());
  REQUIRE(files::replace_file(path.string(), as_bytes(text)).has_value());
}

std::uint64_t inode_of(const fs::path& path) {
  struct stat info {};
  REQUIRE(::stat(path.c_str(), &info) == 0);
  return info.st_ino;
}

/// Dates a file back, so that it counts as unchanged for a while.
void make_old(const fs::path& path) {
  fs::last_write_time(path, fs::last_write_time(path) - std::chrono::hours(1));
}

/// A hospital's files as `network init` makes them, with some data.
class Hospital {
 public:
  Hospital() {
    NetworkPlan plan = demo_plan((root.path / "network").string());
    plan.keystore_cost = crypto::Keystore::Cost::test;
    const auto made = init_network(plan);
    REQUIRE(made.has_value());
    config_file = made->nodes.front().config_file;
    config = load_config(config_file).value();
    const std::string text = read(config.passphrase_file);
    passphrase = text.substr(0, text.find('\n'));
    auto keystore = crypto::Keystore::load(config.keystore_file, secret());
    const auto genesis = ledger::genesis_from_json(read(config.genesis_file));
    const auto keys = load_checked(*keystore, *genesis, config.institution);
    REQUIRE(keys.has_value());
    data = config.data_directory;
    fs::create_directories(data);
    key_ = keys->storage();
    auto records = vault::RecordStore::open(data.string() + "/vault", keys->storage());
    REQUIRE(records.has_value());
    for (std::uint8_t i = 1; i <= 3; ++i) {
      const RecordId id = RecordId::from(Bytes(32, i));
      REQUIRE(records->put(*vault::seal_record({id, 1}, as_bytes("a bill"))).has_value());
    }
    const auto pending =
        vault::SealedDirectory::open(data.string() + "/pending", "pending", keys->storage());
    REQUIRE(pending->put("stay-1", as_bytes("a stay")).has_value());
    write(data / "agents.cursor", "17\n");
    write(data / "log" / "0000000001-0000000000000001.log", "votes");
    write(data / "store" / "CURRENT", "rows");
    write(data / "snapshots" / "10" / "index", "a snapshot");
    write(data / "peers.bin", "logs of others");
  }

  vault::StorageKeys key() const { return key_; }
  crypto::Secret secret() const { return crypto::Secret::copy_of(as_bytes(passphrase)); }

  BackupSummary backup(bool has_passphrase = false) const {
    BackupOptions options;
    options.config = config;
    options.config_file = config_file;
    options.directory = (root.path / "backups").string();
    options.has_passphrase = has_passphrase;
    auto made = make_backup(options, {});
    INFO((made ? "" : made.error().context));
    REQUIRE(made.has_value());
    return *made;
  }

  std::uint64_t damages(const std::string& backup) const {
    ledger::AuditReport report;
    REQUIRE(check_backup(backup, secret(), report).has_value());
    return report.damage_count();
  }

  test::TemporaryDirectory root;
  std::string config_file;
  std::string passphrase;
  Config config;
  fs::path data;

 private:
  vault::StorageKeys key_;
};

TEST_CASE("backup: keys and data are in it, votes and the chain are not", "[backup]") {
  const Hospital hospital;
  const BackupSummary made = hospital.backup();
  const fs::path path = made.path;
  CHECK(read(path / "config/keystore") == read(hospital.config.keystore_file));
  CHECK(read(path / "data/agents.cursor") == "17\n");
  const std::string record = RecordId::from(Bytes(32, 1)).hex() + ".1";
  CHECK(fs::exists(path / "data/vault/records" / (record + ".key")));
  CHECK(fs::exists(path / "data/vault/records" / (record + ".sealed")));
  for (const char* never : {"log", "store", "snapshots", "peers.bin"}) {
    CAPTURE(never);
    CHECK_FALSE(fs::exists(path / "data" / never));
  }
  CHECK_FALSE(fs::exists(path / "config/passphrase"));
  for (const auto& entry : fs::recursive_directory_iterator(path)) {
    CAPTURE(entry.path().string());
    CHECK((entry.status().permissions() & (fs::perms::group_all | fs::perms::others_all)) ==
          fs::perms::none);
  }
  CHECK(hospital.damages(made.path) == 0);
  CHECK(fs::exists(fs::path(hospital.backup(/*has_passphrase=*/true).path) / "config/passphrase"));
}

TEST_CASE("backup: unchanged files are links, changed ones leave the earlier backup as it was",
          "[backup]") {
  const Hospital hospital;
  const fs::path cursor = hospital.data / "agents.cursor";
  const fs::path stay = hospital.data / "pending/stay-1.sealed";
  make_old(cursor);
  make_old(stay);
  const BackupSummary first = hospital.backup();
  CHECK(first.copied_files == first.files);
  write(cursor, "18\n");
  const BackupSummary second = hospital.backup();
  CHECK(second.earlier == fs::path(first.path).filename().string());
  CHECK(second.files == first.files);
  CHECK(second.copied_files < second.files);
  CHECK(inode_of(fs::path(first.path) / "data/pending/stay-1.sealed") ==
        inode_of(fs::path(second.path) / "data/pending/stay-1.sealed"));
  CHECK(read(fs::path(first.path) / "data/agents.cursor") == "17\n");
  CHECK(read(fs::path(second.path) / "data/agents.cursor") == "18\n");
  fs::remove_all(first.path);  // each backup is complete by itself
  CHECK(hospital.damages(second.path) == 0);
  // A new backup must not inherit the damage that a check has found.
  const TimeMs made{second.finished_ms};
  REQUIRE(note_backup(hospital.data.string(), made, second.bytes).has_value());
  REQUIRE(note_backup_check(hospital.data.string(), made, /*is_whole=*/false).has_value());
  const BackupSummary third = hospital.backup();
  CHECK(third.copied_files == third.files);
}

TEST_CASE("backup: a changed, a missing and an added line are found", "[backup]") {
  const Hospital hospital;
  const fs::path path = hospital.backup().path;
  SECTION("a bit") {
    const fs::path file = path / "data/pending/stay-1.sealed";
    std::string text = read(file);
    text.back() ^= 1;
    write(file, text);
    CHECK(hospital.damages(path.string()) == 2);  // its hash, and it does not open
  }
  SECTION("a lost file") {
    fs::remove(path / "data/agents.cursor");
    CHECK(hospital.damages(path.string()) == 1);
  }
  SECTION("the list of files") {
    write(path / "SHA256SUMS", read(path / "SHA256SUMS") + std::string(64, '0') + "  data/x\n");
    CHECK(hospital.damages(path.string()) == 1);
    CHECK(
        restore_node(path.string(), {(hospital.root.path / "new").string(), ""}, {}).error().code ==
        Errc::store_corrupt);
  }
  SECTION("another keystore's passphrase") {
    ledger::AuditReport report;
    REQUIRE(check_backup(path.string(), crypto::Secret::copy_of(as_bytes("wrong")), report)
                .has_value());
    CHECK(report.damage_count() == 1);
  }
}

TEST_CASE("restore: a node with the same files, whose configuration names them", "[backup]") {
  const Hospital hospital;
  write(fs::path(hospital.config_file).parent_path() / "api.pem", "a certificate");
  const std::string backup = hospital.backup().path;
  const fs::path to = hospital.root.path / "restored";
  const auto restored = restore_node(backup, {to.string(), ""}, {});
  INFO((restored ? "" : restored.error().context));
  REQUIRE(restored.has_value());
  CHECK(restored->info.is_validator);
  CHECK(restored->needs_passphrase);
  CHECK(restored->damaged.empty());
  const Config config = load_config((to / "node.toml").string()).value();
  CHECK(config.institution == hospital.config.institution);
  CHECK(config.mesh_listen == hospital.config.mesh_listen);
  CHECK(read(config.keystore_file) == read(hospital.config.keystore_file));
  CHECK(read(config.genesis_file) == read(hospital.config.genesis_file));
  CHECK(read(to / "api.pem") == "a certificate");
  for (const auto& entry : fs::recursive_directory_iterator(hospital.data / "vault")) {
    if (!entry.is_regular_file()) continue;
    const fs::path same = config.data_directory / fs::relative(entry.path(), hospital.data);
    CHECK(read(same) == read(entry.path()));
  }
  CHECK_FALSE(fs::exists(fs::path(config.data_directory) / "log"));
  const auto again = restore_node(backup, {to.string(), ""}, {});
  REQUIRE_FALSE(again.has_value());
  CHECK(again.error().code == Errc::already_exists);
}

TEST_CASE("restore: the certificate that the configuration names, and a relative data folder",
          "[backup]") {
  Hospital hospital;
  const fs::path tls = hospital.root.path / "tls";
  write(tls / "node.pem", "a certificate");
  write(tls / "node.key", "its key");
  write(hospital.config_file, "public_api_listen = \"0.0.0.0:443\"\npublic_api_certificate = \"" +
                                  (tls / "node.pem").string() + "\"\npublic_api_key = \"" +
                                  (tls / "node.key").string() + "\"\n" +
                                  read(hospital.config_file));
  hospital.config = load_config(hospital.config_file).value();
  const std::string backup = hospital.backup().path;
  fs::remove_all(tls);
  const fs::path to = hospital.root.path / "restored";
  const fs::path data = hospital.root.path / "other";
  const auto restored = restore_node(backup, {to.string(), fs::relative(data).string()}, {});
  INFO((restored ? "" : restored.error().context));
  REQUIRE(restored.has_value());
  const Config config = load_config((to / "node.toml").string()).value();
  CHECK(read(config.public_api_certificate) == "a certificate");
  CHECK(read(config.public_api_key) == "its key");
  CHECK(fs::equivalent(config.data_directory, data));
}

TEST_CASE("restore: a node that has no data yet", "[backup]") {
  const Hospital hospital;
  fs::remove_all(hospital.data);
  fs::create_directories(hospital.data);
  const fs::path to = hospital.root.path / "restored";
  const fs::path data = hospital.root.path / "other disk/data";
  if (GENERATE(false, true)) fs::create_directories(data / "lost+found");
  const auto restored = restore_node(hospital.backup().path, {to.string(), data.string()}, {});
  INFO((restored ? "" : restored.error().context));
  REQUIRE(restored.has_value());
  CHECK(load_config((to / "node.toml").string())->data_directory == data.string());
  CHECK(fs::is_directory(data));
}

TEST_CASE("restore: only missing files are written, and none of a damaged copy", "[backup]") {
  const Hospital hospital;
  make_old(hospital.data / "agents.cursor");
  const std::string backup = hospital.backup().path;
  const std::string kept = "vault/records/" + RecordId::from(Bytes(32, 1)).hex() + ".1.sealed";
  const std::string lost = "vault/records/" + RecordId::from(Bytes(32, 2)).hex() + ".1.sealed";
  const std::string bad = "vault/records/" + RecordId::from(Bytes(32, 3)).hex() + ".1.sealed";
  const std::string right = read(hospital.data / lost);
  write(hospital.data / kept, "newer");
  fs::remove(hospital.data / lost);
  fs::remove(hospital.data / bad);
  fs::remove(hospital.data / "pending/stay-1.sealed");
  write(fs::path(backup) / "data" / bad, "damaged");
  const auto done = restore_missing(backup, hospital.config, {}, {});
  INFO((done ? "" : done.error().context));
  REQUIRE(done.has_value());
  CHECK(done->files == 1);
  CHECK(done->damaged == std::vector<std::string>{"data/" + bad});
  CHECK(read(hospital.data / kept) == "newer");
  CHECK(read(hospital.data / lost) == right);
  CHECK_FALSE(fs::exists(hospital.data / bad));
  // A stay may have been filed since the backup, so pending/ is restored on request only.
  CHECK_FALSE(fs::exists(hospital.data / "pending/stay-1.sealed"));
  REQUIRE(restore_missing(backup, hospital.config, {"./pending/"}, {})->files == 1);
  CHECK(restore_missing(backup, hospital.config, {"vualt"}, {}).error().code == Errc::not_found);
  fs::remove_all(hospital.data / "pending");
  REQUIRE(restore_missing(backup, hospital.config, {}, {})->files >= 1);
  CHECK(fs::exists(hospital.data / "pending/stay-1.sealed"));
  Config other = hospital.config;
  other.institution.bytes[0] ^= 1;
  CHECK(restore_missing(backup, other, {"pending"}, {}).error().code == Errc::wrong_chain);
}

TEST_CASE("restore: rows that the local store lacks come back, and no others", "[backup]") {
  const Hospital hospital;
  const std::string path = (hospital.data / "local").string();
  const Hash claim = Hash::from(Bytes(32, 1));
  const Hash other = Hash::from(Bytes(32, 2));
  const auto policy = PolicyId::from(Bytes(32, 3));
  const StaffNote note{{}, "重复投保", {}, TimeMs{1}};
  {
    const auto store = LocalStore::open(path, hospital.key()).value();
    store->put(kPersons, claim, std::string("330200199001011234"));
    store->put(kPersons, other, std::string("330200199001015678"));
    store->put(kHeldPolicies, policy, note);
    static_assert(kRepeatedPolicies.number > 255);
    store->put(kRepeatedPolicies, policy, policy);
  }
  const std::string backup = hospital.backup().path;
  CHECK(hospital.damages(backup) == 0);
  {
    const auto store = LocalStore::open(path, hospital.key()).value();
    store->erase(kPersons, claim);
    store->put(kPersons, other, std::string("corrected since"));
    store->erase(kHeldPolicies, policy);
  }
  CHECK(restore_missing(backup, hospital.config, {"recipients"}, {})->files == 1);
  {
    const auto store = LocalStore::open(path, hospital.key()).value();
    CHECK(store->get(kPersons, claim).value() == "330200199001011234");
    CHECK(store->get(kPersons, other).value() == "corrected since");
    CHECK_FALSE(store->has(kHeldPolicies, policy));
  }
  CHECK(restore_missing(backup, hospital.config, {}, {})->files == 0);  // staff ended the mark
  CHECK(restore_missing(backup, hospital.config, {"staff-reviews"}, {})->files == 1);
  CHECK(LocalStore::open(path, hospital.key()).value()->has(kHeldPolicies, policy));
  fs::remove_all(path);
  REQUIRE(restore_missing(backup, hospital.config, {}, {}).has_value());
  const auto store = LocalStore::open(path, hospital.key()).value();
  CHECK(store->has(kPersons, other));
  CHECK(store->get(kRepeatedPolicies, policy).value() == policy);
}

TEST_CASE("restore: work comes back only if the store lacks the time of the backup", "[backup]") {
  const Hospital hospital;
  const auto open = [&] {
    return open_local_store(hospital.data.string(), hospital.key(), wall_clock()).value();
  };
  const auto restore = [&](const std::string& backup) {
    REQUIRE(restore_missing(backup, hospital.config, {}, {}).has_value());
  };
  const Salt stay = Salt::from(Bytes(Salt::kSize, 1));
  fs::remove_all(hospital.data / "pending");
  open().reset();
  const std::string older = hospital.backup().path;
  open()->put(kRejectedStays, stay, RejectedStay{});
  const std::string newer = hospital.backup().path;
  SECTION("the store was lost, and the older backup is tried first") {
    fs::remove_all(hospital.data / "local");
    if (GENERATE(false, true)) open().reset();
    restore(older);
    restore(newer);
    CHECK(open()->has(kRejectedStays, stay));
  }
  SECTION("the store was never lost") {}
  open()->erase(kRejectedStays, stay);
  restore(newer);
  restore(older);
  restore(newer);
  CHECK_FALSE(open()->has(kRejectedStays, stay));
}

/// Removes files of the store from a backup and from its list, as if they were never copied.
void never_copy(const fs::path& backup, const std::vector<std::string>& endings) {
  const BackupInfo info = read_backup_info(backup.string()).value();
  const std::vector<BackedUpFile> listed = read_backup_sums(backup.string(), info).value();
  std::string sums;
  for (const BackedUpFile& file : listed) {
    const auto ends = [&](const std::string& ending) { return file.path.ends_with(ending); };
    if (file.path.starts_with("data/local/") && std::ranges::any_of(endings, ends)) {
      fs::remove(backup / file.path);
    } else {
      sums += file.hash.hex() + "  " + file.path + "\n";
    }
  }
  write(backup / "SHA256SUMS", sums);
  nlohmann::json described = nlohmann::json::parse(read(backup / "backup.json"));
  described["sha256sums"] = crypto::sha256(as_bytes(sums)).hex();
  write(backup / "backup.json", described.dump());
}

TEST_CASE("restore: a store whose empty log was left out, but none that lost its log", "[backup]") {
  const Hospital hospital;
  const std::string path = (hospital.data / "local").string();
  const Hash claim = Hash::from(Bytes(32, 1));
  LocalStore::open(path, hospital.key()).value()->put(kPersons, claim, std::string("a person"));
  const std::string backup = hospital.backup().path;
  const fs::path to = hospital.root.path / "restored";
  const auto has_row = [&](const fs::path& folder) {
    const auto store = LocalStore::open(folder.string(), hospital.key());
    return store && (*store)->has(kPersons, claim);
  };
  SECTION("the copy of a running node") {
    never_copy(backup, {".log", "LOCK", "IDENTITY"});
    CHECK(hospital.damages(backup) == 0);
    CHECK(restore_node(backup, {to.string(), ""}, {}).value().damaged.empty());
    CHECK(has_row(to / "data/local"));
    LocalStore::open(path, hospital.key()).value()->erase(kPersons, claim);
    REQUIRE(restore_missing(backup, hospital.config, {"recipients"}, {}).has_value());
    CHECK(has_row(path));
    fs::remove_all(path);
    REQUIRE(restore_missing(backup, hospital.config, {}, {}).has_value());
    CHECK(has_row(path));
  }
  SECTION("the files of a stopped node") {
    never_copy(backup, {".log"});
    CHECK(hospital.damages(backup) == 1);
    CHECK(restore_node(backup, {to.string(), ""}, {}).value().damaged ==
          std::vector<std::string>{"data/local"});
    CHECK_FALSE(ledger::RowStore::exists((to / "data/local").string()));
  }
}

TEST_CASE("backup: a store that does not open is no backup, and older ones stay", "[backup]") {
  const Hospital hospital;
  const fs::path path = hospital.data / "local";
  LocalStore::open(path.string(), hospital.key())
      .value()
      ->put(kPersons, Hash::from(Bytes(32, 1)), std::string(2'000, '1'));
  const fs::path old = hospital.backup().path;
  nlohmann::json described = nlohmann::json::parse(read(old / "backup.json"));
  described["finished_ms"] = 1;
  write(old / "backup.json", described.dump());
  const std::string ending = GENERATE(".log", ".sst", ".blob");
  CAPTURE(ending);
  const std::vector<std::string> names = files::names_in(path.string(), ending).value();
  for (const std::string& name : names) fs::remove(path / (name + ending));
  BackupOptions options;
  options.config = hospital.config;
  options.config_file = hospital.config_file;
  options.directory = old.parent_path().string();
  options.keep_days = 1;
  CHECK_FALSE(make_backup(options, {}).has_value());
  CHECK(files::names_in(options.directory, "").value() ==
        std::vector<std::string>{old.filename().string(), "lock"});
}

TEST_CASE("backup: without the disk it fails each day, and older ones stay", "[backup]") {
  const Hospital hospital;
  LocalStore::open((hospital.data / "local").string(), hospital.key()).value().reset();
  const fs::path old = hospital.backup().path;
  nlohmann::json described = nlohmann::json::parse(read(old / "backup.json"));
  described["finished_ms"] = 1;
  write(old / "backup.json", described.dump());
  const fs::path lost = GENERATE(true, false) ? hospital.data : hospital.data / "vault";
  fs::remove_all(lost);
  fs::create_directories(lost);
  BackupOptions options;
  options.config = hospital.config;
  options.config_file = hospital.config_file;
  options.directory = old.parent_path().string();
  for (const std::uint32_t days : {0U, 0U, 1U}) {
    options.keep_days = days;
    const auto made = make_backup(options, {});
    REQUIRE_FALSE(made.has_value());
    CHECK_THAT(made.error().context, Catch::Contains(old.string() + " has"));
  }
  CHECK(fs::exists(old));
}

TEST_CASE("restore: tokens end, also if root restores into the folder of the node's user",
          "[backup]") {
  const Hospital hospital;
  const std::string path = (hospital.data / "local").string();
  const Bytes token = {kTokens.number, 1};
  LocalStore::open(path, hospital.key()).value().reset();
  ledger::RowStore::open(path, ledger::RowStore::Access::write)
      .value()
      ->commit({{token, Bytes{1}}});
  const std::string backup = hospital.backup().path;
  fs::remove_all(hospital.data);
  fs::create_directories(hospital.data);
  if (::geteuid() == 0) REQUIRE(::chown(hospital.data.c_str(), 65534, 65534) == 0);
  if (GENERATE(false, true)) {
    const RestoreTarget target{(hospital.root.path / "restored").string(), hospital.data.string()};
    REQUIRE(restore_node(backup, target, {}).has_value());
  }
  for (int again = 0; again < 2; ++again) {
    REQUIRE(restore_missing(backup, hospital.config, {}, {}).has_value());
  }
  CHECK_FALSE(ledger::RowStore::open(path, ledger::RowStore::Access::read).value()->has(token));
}

TEST_CASE("backup: what a file refers to is in the backup, also while both are written",
          "[backup]") {
  const Hospital hospital;
  std::atomic<bool> is_over{false};
  std::thread node([&] {
    for (int i = 0; !is_over && i < 20'000; ++i) {
      const std::string name = std::to_string(i);
      // As a node does: the record first, then what names it; and a move between two folders.
      static_cast<void>(files::replace_file(
          (hospital.data / "vault/records" / (name + ".sealed")).string(), as_bytes(name)));
      static_cast<void>(files::replace_file((hospital.data / "pending" / (name + ".x")).string(),
                                            as_bytes(name)));
    }
  });
  while (!fs::exists(hospital.data / "pending/50.x")) std::this_thread::yield();
  const fs::path path = hospital.backup().path;
  is_over = true;
  node.join();
  std::size_t referring = 0;
  for (const auto& entry : fs::directory_iterator(path / "data/pending")) {
    if (entry.path().extension() != ".x") continue;
    ++referring;
    const std::string record = entry.path().stem().string() + ".sealed";
    CAPTURE(record);
    CHECK(fs::exists(path / "data/vault/records" / record));
  }
  CHECK(referring > 50);
}

TEST_CASE(
    "backup: a folder of backups inside of the data is refused, and an unfinished one "
    "goes away",
    "[backup]") {
  const Hospital hospital;
  BackupOptions options;
  options.config = hospital.config;
  options.config_file = hospital.config_file;
  options.directory = (hospital.data / "backups").string();
  CHECK(make_backup(options, {}).error().code == Errc::config_invalid);
  const fs::path left = hospital.root.path / "backups/hospital-a-20260101T000000Z.partial";
  write(left / "data/x", "of a killed run");
  const fs::path foreign = hospital.root.path / "backups/database.partial";
  write(foreign, "of another program");
  const std::string made = hospital.backup().path;
  CHECK_FALSE(fs::exists(left));
  CHECK(fs::exists(foreign));
  CHECK(read_backup_info(made).has_value());
  const auto folder = read_backup_info((hospital.root.path / "backups").string());
  REQUIRE_FALSE(folder.has_value());
  CHECK(folder.error().code == Errc::not_found);
  CHECK(folder.error().context.find(fs::path(made).filename().string()) != std::string::npos);
}

TEST_CASE("restore: only the named values of a configuration change", "[backup]") {
  const std::string text =
      "# mine\nname = \"a\"\ndata_directory = \"\"\"/old\"\"\" # old disk\nlog_level = \"info\"\n"
      "[peer_addresses]\n";
  const auto changed = replace_config_values(text, {{"data_directory", "/new \"disk\""}});
  REQUIRE(changed.has_value());
  CHECK(changed->find("log_level = \"info\"\n[peer_addresses]\n") != std::string::npos);
  CHECK(changed->find("/old") == std::string::npos);
  CHECK(changed->find("# mine\nname = \"a\"\ndata_directory = ") == 0);
  CHECK(replace_config_values(text, {{"genesis", "x"}}).error().code == Errc::config_invalid);
}

}  // namespace
}  // namespace baolian::node
