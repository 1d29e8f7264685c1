#include "cli/consortium/service_setup.h"

#include <fmt/format.h>
#include <pwd.h>
#include <unistd.h>

#include <filesystem>
#include <map>
#include <thread>

#include "cli/runtime/client.h"
#include "core/file.h"
#include "crypto/keystore.h"
#include "net/https_client.h"
#include "net/tls_identity.h"
#include "node/runtime/base/node_keys.h"
#include "node/runtime/base/start_check.h"
#include "node/runtime/scheduling/program_run.h"

namespace baolian::cli {
namespace {

class ServiceSetup {
 public:
  using Path = std::filesystem::path;
  static constexpr const char* kUser = "baolian";
  static constexpr const char* kData = "/var/lib/baolian";

  /// Turns the exceptions of std::filesystem into errors.
  static Result<RunningService> run(
      const ServiceOptions& options,
      const std::function<Result<RunningService>(ServiceSetup&)>& work) {
    const passwd* const user = ::getpwnam(kUser);
    if (::geteuid() != 0 || user == nullptr || !std::filesystem::exists("/run/systemd/system")) {
      return fail(Errc::bad_argument,
                  "run this as root, on a machine with systemd and the package baolian");
    }
    ServiceSetup setup(options, *user);
    try {
      return work(setup);
    } catch (const std::filesystem::filesystem_error& error) {
      return fail(Errc::io_failed, error.what());
    }
  }

  Result<RunningService> install() {
    const Path root = std::filesystem::canonical(options_.folder);
    const bool is_in_place = std::filesystem::equivalent(root, settings_);
    const auto names = files::names_in(root / "nodes", "");
    const bool has_node = names && names->size() == 1;
    const Path source = has_node ? root / "nodes" / names->front() : Path();
    if (!has_node && !(is_in_place && is_installed())) {
      return fail(Errc::not_found,
                  root.string() + " is no folder that `baolian keys new` made for one node");
    }
    if (!is_installed()) {
      if (!exists(root / "genesis.json")) {
        return fail(Errc::not_found,
                    root.string() + " has no genesis yet; run `baolian genesis adopt` first");
      }
      TRY(check_unused(kData, {}));
      TRY(place(source, root / "profiles"));
    } else if (has_node) {
      TRY(check_same_keys(source));
    }
    // A second keystore and passphrase would outlive a change of keys.
    if (is_in_place && exists(root / "nodes")) {
      rename(root / "nodes", root / "nodes.installed");
    }
    remove_all(settings_ / "nodes.installed");
    return start();
  }

  Result<RunningService> restore(ledger::AuditReport& report,
                                 const node::BackupProgress& progress) {
    TRY(const node::BackupInfo info, node::read_backup_info(options_.folder));
    const std::string stage = fmt::format("restoring-{}", info.finished_ms);
    const Path source = settings_ / stage;
    const Path data = kData / Path(stage);
    if (!exists(source / "passphrase")) {
      TRY(check_unused(settings_, stage));
      TRY(check_unused(kData, stage));
      TRY(unpack(source, data, report, progress));
    }
    if (exists(data)) {
      TRY(const std::vector<std::string> names, files::names_in(data, ""));
      for (const auto& entry : std::filesystem::recursive_directory_iterator(data)) {
        TRY(give(entry.path(), user_));
      }
      for (const std::string& name : names) rename(data / name, kData / Path(name));
      remove(data);
      TRY(files::sync_directory(kData));
    }
    if (!is_installed()) TRY(place(source, options_.profiles));
    TRY(RunningService started, start());
    remove_all(source);
    return started;
  }

 private:
  ServiceSetup(const ServiceOptions& options, const passwd& user)
      : options_(options), user_(user.pw_uid), group_(user.pw_gid) {}

  bool is_installed() const { return exists(settings_ / "node.toml"); }

  static Error of_another_node(const Path& path) {
    return fail(
        Errc::already_exists,
        path.string() + " is of another node or an earlier installation; nothing was overwritten");
  }

  /// A new disk that is mounted there has a folder of its file system.
  static Result<void> check_unused(const Path& folder, const std::string& but) {
    for (const auto& entry : std::filesystem::directory_iterator(folder)) {
      const Path name = entry.path().filename();
      if (name != "lost+found" && name != but) return of_another_node(entry.path());
    }
    return ok();
  }

  Result<void> check_same_keys(const Path& source) const {
    TRY(const node::Config given, node::load_config(source / "node.toml"));
    TRY(const node::Config present, node::load_config(settings_ / "node.toml"));
    TRY(const Bytes keys, files::read_file(given.keystore_file));
    TRY(const Bytes present_keys, files::read_file(present.keystore_file));
    if (keys != present_keys) return of_another_node(present.keystore_file);
    return ok();
  }

  /// The passphrase comes last: with it, the folder is complete.
  Result<void> unpack(const Path& source, const Path& data, ledger::AuditReport& report,
                      const node::BackupProgress& progress) const {
    TRY(const Bytes text, files::read_file(options_.passphrase_file));
    TRY(crypto::Secret passphrase, read_passphrase_file(options_.passphrase_file));
    TRY(further_files(options_.profiles));
    TRY(node::check_backup(options_.folder, std::move(passphrase), report));
    if (report.damage_count() > 0) {
      const ledger::Finding& first = report.findings().front();
      return fail(Errc::bad_argument,
                  fmt::format("the backup cannot be used: {}: {}", first.place, first.what));
    }
    const Path unfinished = source / "unfinished";
    remove_all(source);
    remove_all(data);
    TRY(node::restore_node(options_.folder, {unfinished, data}, progress));
    TRY(const std::vector<std::string> names, files::names_in(unfinished, ""));
    for (const std::string& name : names) {
      if (name != "passphrase") rename(unfinished / name, source / name);
    }
    remove_all(unfinished);
    return files::replace_file(source / "passphrase", text);
  }

  /// By their path below the settings.
  Result<std::map<Path, Path>> further_files(const Path& profiles) const {
    std::map<Path, Path> out;
    if (!options_.network_card.empty()) {
      TRY(files::read_file(options_.network_card));
      out["network.json"] = options_.network_card;
    }
    if (profiles.empty()) return out;
    for (const auto& entry : std::filesystem::directory_iterator(profiles)) {
      if (entry.is_regular_file()) out["profiles" / entry.path().filename()] = entry.path();
    }
    return out;
  }

  Result<void> give(const Path& path, uid_t owner) const {
    if (::lchown(path.c_str(), owner, group_) == 0) return ok();
    return fail(Errc::io_failed, "cannot change the owner of " + path.string());
  }

  /// Only root reads the passphrase and the profiles.
  Result<void> write(const Path& name, BytesView content) const {
    using enum std::filesystem::perms;
    const Path file = settings_ / name;
    TRY(files::make_directory(file.parent_path()));
    TRY(files::replace_file(file, content));
    if (name == "passphrase" || name.has_parent_path()) return ok();
    permissions(file, owner_read | owner_write | group_read);
    return give(file, 0);
  }

  /// `source` has node.toml, the keystore and the passphrase.
  Result<void> place(const Path& source, const Path& profiles) const {
    TRY(node::Config config, node::load_config(source / "node.toml"));
    TRY(const crypto::Secret passphrase, read_passphrase_file(source / "passphrase"));
    config.data_directory = kData;
    if (auto checked = node::check_start(config, passphrase); !checked) {
      return fail(checked.error().code,
                  fmt::format("{}. The configuration is {}; correct it, and repeat the command",
                              checked.error().context, config.file));
    }
    TRY(auto wanted, further_files(profiles));
    wanted["genesis.json"] = config.genesis_file;
    for (const auto& entry : std::filesystem::directory_iterator(source)) {
      if (entry.is_regular_file()) wanted.emplace(entry.path().filename(), entry.path());
    }
    wanted.erase("node.toml");
    std::map<Path, Bytes> contents;
    for (const auto& [name, from] : wanted) {
      TRY(contents[name], files::read_file(from));
      const auto present = files::read_file(settings_ / name);
      if (present && *present != contents[name]) return of_another_node(settings_ / name);
    }
    TRY(const std::string text, service_config(source / "node.toml"));

    for (const auto& [name, content] : contents) TRY(write(name, content));
    const Path unchecked = settings_ / "node.toml.new";
    TRY(write(unchecked.filename(), as_bytes(text)));
    const Path program =
        std::filesystem::read_symlink("/proc/self/exe").replace_filename("baoliand");
    TRY(call({"/sbin/runuser", "-u", kUser, "--", program, "--config", unchecked, "--check-config",
              "--passphrase-fd", "0"},
             passphrase.view()));
    rename(unchecked, settings_ / "node.toml");
    return files::sync_directory(settings_);
  }

  Result<std::string> service_config(const Path& file) const {
    TRY(const Bytes bytes, files::read_file(file));
    std::string text(as_text(bytes));
    std::vector<node::ConfigValue> values = {{"data_directory", kData},
                                             {"genesis", "genesis.json"}};
    if (!options_.network_card.empty()) {
      values.push_back({"network_card", "network.json"});
      if (!node::replace_config_values(text, {values.back()}))
        text.insert(0, "network_card = \"\"\n");
    }
    return node::replace_config_values(text, values);
  }

  static Result<void> call(const std::vector<std::string>& command, BytesView input = {}) {
    constexpr std::uint64_t kLimitMs = 120'000;
    const std::atomic<bool> never = false;
    const auto done = node::ask_program(command, input, kLimitMs, never);
    if (done) return ok();
    return fail(Errc::io_failed, command.front() + ": " + done.error().context);
  }

  /// A node that fetches a snapshot opens its API only afterwards.
  Result<RunningService> start() const {
    using namespace std::chrono_literals;
    TRY(const node::Config config, node::load_config(settings_ / "node.toml"));
    TRY(const node::HostPort api, node::parse_host_port(config.api_listen));
    TRY(const crypto::Secret passphrase, read_passphrase_file(settings_ / "passphrase"));
    TRY(const auto keystore, crypto::Keystore::load(config.keystore_file, passphrase));
    TRY(const crypto::Secret* certificate, keystore.require(node::key_name::kHttpsCertificate));
    const net::HttpsClientConfig own{api.host, api.port,
                                     net::certificate_fingerprint(certificate->view())};
    TRY(call({"/bin/systemctl", "enable", "--now", "--quiet", "baoliand"}));
    RunningService out{config.name, config.api_listen};
    for (const auto end = std::chrono::steady_clock::now() + 60s;
         !out.answers && std::chrono::steady_clock::now() < end;
         std::this_thread::sleep_for(200ms)) {
      if (!call({"/bin/systemctl", "is-active", "--quiet", "baoliand"})) {
        return fail(Errc::io_failed, "the service has ended; `journalctl -u baoliand` says why");
      }
      out.answers = net::HttpsClient(own).request("GET", "/healthz").has_value();
    }
    return out;
  }

  const ServiceOptions& options_;
  const Path settings_ = kServiceSettings;
  const uid_t user_;
  const gid_t group_;
};

}  // namespace

Result<RunningService> install_service(const ServiceOptions& options) {
  return ServiceSetup::run(options, &ServiceSetup::install);
}

Result<RunningService> restore_service(const ServiceOptions& options, ledger::AuditReport& report,
                                       const node::BackupProgress& progress) {
  return ServiceSetup::run(options,
                           [&](ServiceSetup& setup) { return setup.restore(report, progress); });
}

}  // namespace baolian::cli
