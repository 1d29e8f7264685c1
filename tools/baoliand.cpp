/// baoliand(8): one node. Thin: reads the configuration and the passphrase, starts the node, waits
/// for a signal. With --reindex: makes the index of a stopped node's chain again; with --compact:
/// rewrites its store; with --repair: opens its damaged local database; with --accept-data-loss:
/// lets it begin anew.
#include <fmt/format.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include "core/clock.h"
#include "crypto/keystore.h"
#include "crypto/random.h"
#include "ledger/files/state_chunk.h"
#include "net/pem_identity.h"
#include "node/consortium/maintenance/compact.h"
#include "node/consortium/maintenance/reindex.h"
#include "node/consortium/maintenance/repair.h"
#include "node/node.h"
#include "node/openapi_of_program.h"
#include "node/runtime/base/genesis_file.h"
#include "node/runtime/base/logging.h"
#include "node/runtime/base/start_check.h"
#include "node/runtime/base/version.h"
#include "node/runtime/monitoring/health.h"
#include "progress_bar.h"
#include "protect_process.h"

/// Read by jemalloc as the process starts. A node fills and frees the same memory again and again,
/// every few seconds (ledger/storage/write_behind.h): it keeps it for half a minute, and large
/// blocks like small ones, as each page that comes back from the kernel costs microseconds. A
/// thread of jemalloc's own then returns it: without one, what a large record took stays until the
/// same threads allocate again. Huge pages, and keeping pages for two minutes, gain nothing.
extern "C" {
extern const char* const malloc_conf;
const char* const malloc_conf = "oversize_threshold:0,dirty_decay_ms:30000,background_thread:true";
}

namespace {

using namespace baolian;

Result<crypto::Secret> read_passphrase(const node::Config& config, int passphrase_fd) {
  if (passphrase_fd >= 0) return crypto::read_passphrase(passphrase_fd);
  if (config.passphrase_file.empty()) {
    return fail(Errc::config_invalid,
                "no passphrase: set passphrase_file in the configuration or use --passphrase-fd");
  }
  std::FILE* file = std::fopen(config.passphrase_file.c_str(), "rb");
  if (file == nullptr) {
    return fail(Errc::io_failed, "cannot open the passphrase file " + config.passphrase_file +
                                     ": " + std::strerror(errno));
  }
  struct stat status {};
  if (::fstat(::fileno(file), &status) == 0 && (status.st_mode & (S_IRWXG | S_IRWXO)) != 0) {
    node::log_warning("other users may have access to " + config.passphrase_file +
                      ", which has the passphrase of the node's keys; chmod 600 prevents that");
  }
  auto passphrase = crypto::read_passphrase(::fileno(file));
  std::fclose(file);
  return passphrase;
}

/// The store, the connections and the log are files to the system. One that cannot be opened ends
/// the node, so they must suffice from the start.
Result<void> raise_file_limit() {
  constexpr rlim_t kNeeded = 2'048;
  constexpr rlim_t kWanted = 65'536;
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) != 0 || files.rlim_max < kNeeded) {
    return fail(Errc::config_invalid,
                "the system lets this process open too few files: at least 2,048 are needed "
                "(LimitNOFILE=, ulimit -n)");
  }
  files.rlim_cur = std::max(files.rlim_cur, std::min(files.rlim_max, kWanted));
  ::setrlimit(RLIMIT_NOFILE, &files);
  return ok();
}

struct Options {
  std::string config_file;
  int passphrase_fd = -1;
  bool check_only = false;
  bool join = false;
  bool reindex = false;
  bool compact = false;
  bool repair = false;
  bool accepts_data_loss = false;
};

/// Bounds the writing to the terminal: a picture every so many blocks.
constexpr std::uint64_t kBlocksPerPicture = 16;

/// For the commands that need the node's data for themselves.
Result<node::Config> config_of_stopped_node(const std::string& config_file) {
  TRY(node::Config config, node::load_config(config_file));
  if (const auto process = node::running_process(config)) {
    return fail(Errc::busy, fmt::format("the node runs (process {}); stop it first", *process));
  }
  TRY(node::check_machine(config));
  return config;
}

Result<void> reindex(const std::string& config_file) {
  const Stopwatch elapsed;
  TRY(const node::Config config, config_of_stopped_node(config_file));
  TRY(const ledger::Genesis genesis, node::load_genesis(config.genesis_file));
  tools::ProgressBar bar;
  const bool has_bar = tools::ProgressBar::is_wanted();
  const auto show = [&](Height done, Height last) {
    const bool is_due = done.value % kBlocksPerPicture == 0 || done == last;
    if (has_bar && is_due) bar.show("executing blocks again", done.value, last.value);
  };
  TRY(const Height newest,
      node::reindex_directory(config.data_directory, genesis, show, config.archive_span));
  if (has_bar) bar.clear();
  std::printf("the index is whole: heights 1 to %llu, %.1f s\n",
              static_cast<unsigned long long>(newest.value),
              static_cast<double>(elapsed.ms()) / 1000);
  return ok();
}

Result<void> compact(const std::string& config_file) {
  const Stopwatch elapsed;
  TRY(const node::Config config, config_of_stopped_node(config_file));
  tools::ProgressBar bar;
  const bool has_bar = tools::ProgressBar::is_wanted();
  TRY(const node::Compaction done,
      node::compact_directory(config.data_directory, [&](std::size_t part, std::size_t parts) {
        if (has_bar) bar.show("rewriting the store", part, parts);
      }));
  if (has_bar) bar.clear();
  constexpr double kMib = 1024.0 * 1024.0;
  std::printf("the store has %.1f MiB, it had %.1f MiB; %.1f s\n",
              static_cast<double>(done.bytes_after) / kMib,
              static_cast<double>(done.bytes_before) / kMib,
              static_cast<double>(elapsed.ms()) / 1000);
  return ok();
}

Result<void> repair(const Options& options) {
  TRY(const node::Config config, config_of_stopped_node(options.config_file));
  TRY(const crypto::Secret passphrase, read_passphrase(config, options.passphrase_fd));
  TRY(const auto copy, node::repair_local_store(config, passphrase));
  if (!copy) {
    std::puts("local/ opens as it is; nothing was changed");
    return ok();
  }
  std::printf(
      "local/ has its rows from before the damage; later ones are lost, and so are all tokens and "
      "one-time codes. A copy of the damaged files is in %s. Now run 'baolian restore BACKUP "
      "--missing' with the newest backup\n",
      copy->c_str());
  return ok();
}

Result<void> accept_data_loss(const std::string& config_file) {
  TRY(const node::Config config, config_of_stopped_node(config_file));
  TRY(node::accept_data_loss(config));
  std::printf(
      "the node now begins anew in %s, without its earlier records. Start it, and go on as after "
      "a restore: docs/operate/backup.md, A lost disk\n",
      config.data_directory.c_str());
  return ok();
}

/// Tells on the terminal how far a joining node is: the snapshot, then the blocks above it.
class JoinReport {
 public:
  bool is_joining() const { return !ended_; }
  /// Ends itself when nothing is behind any more for some seconds. Requires: is_joining().
  void show(const node::Node::Sync& sync) {
    if (sync.snapshot.height.value > 0) {
      quiet_ = 0;
      if (has_bar_) show_snapshot(sync.snapshot);
    } else if (sync.executed < sync.highest_seen) {
      quiet_ = 0;
      if (has_bar_) bar_.show("blocks", sync.executed.value, sync.highest_seen.value);
    } else if (sync.connected_peers > 0 && sync.executed.value > 0 && ++quiet_ >= kQuietRounds) {
      ended_ = true;
      if (has_bar_) bar_.clear();
      std::printf("joined: block %llu\n", static_cast<unsigned long long>(sync.executed.value));
      std::fflush(stdout);
    }
  }

 private:
  static constexpr int kQuietRounds = 10;

  void show_snapshot(const node::SnapshotProgress& snapshot) {
    const auto beside = fmt::format("{} of {} MiB, {} peers", snapshot.bytes >> 20,
                                    snapshot.bytes_total >> 20, snapshot.sources);
    bar_.show(fmt::format("snapshot of block {}", snapshot.height.value), snapshot.chunks,
              ledger::kChunkCount, beside);
  }

  tools::ProgressBar bar_;
  bool has_bar_ = tools::ProgressBar::is_wanted();
  bool ended_ = false;
  int quiet_ = 0;
};

enum class Ending : std::uint8_t { signal, needs_restart };

/// Scripts wait for this line. With log_json every line of the output is JSON.
void tell_ports(const node::Config& config, const node::Node& running) {
  const std::string text =
      fmt::format("ready: api port {}, mesh port {}", running.api_port(), running.mesh_port());
  if (config.log_json != 0) return node::log_info(text);
  std::puts(text.c_str());
  std::fflush(stdout);
}

/// An error in the file must not end a running node.
void reload(const std::string& config_file, node::Node& running) {
  node::log_info("SIGHUP: reading log_level and the certificate again");
  const auto config = node::load_config(config_file);
  if (config) return running.reload(*config);
  node::log_warning(config.error().context + "; nothing has changed");
}

Result<Ending> run_node(const std::string& config_file, const node::Config& config,
                        const crypto::Secret& passphrase, const sigset_t& signals,
                        JoinReport* report) {
  TRY(const std::unique_ptr<node::Node> running, node::Node::start(config, passphrase));
  tell_ports(config, *running);
  const timespec poll{0, 500'000'000};
  for (;;) {
    const int signal = ::sigtimedwait(&signals, nullptr, &poll);
    if (signal == SIGHUP) reload(config_file, *running);
    if (signal == SIGTERM || signal == SIGINT) {
      node::log_info(signal == SIGTERM ? "SIGTERM: stopping" : "SIGINT: stopping");
      break;
    }
    if (running->has_failed()) {
      return fail(Errc::internal, "the consensus engine has stopped; see the log");
    }
    if (report != nullptr && report->is_joining()) {
      const node::Node::Sync sync = running->sync();
      report->show(sync);
      const auto why = sync.connected_peers == 0 ? running->exclusion() : std::nullopt;
      if (why) return fail(Errc::peer_unknown, *why);
    }
    running->watch();
    if (running->needs_restart()) {
      running->stop();
      return Ending::needs_restart;
    }
  }
  running->stop();
  node::log_info("stopped");
  return Ending::signal;
}

/// A node starts with such a certificate, but clients refuse it.
Result<void> warn_of_certificate(const node::Config& config) {
  if (config.public_api_listen.empty()) return ok();
  TRY(const net::TlsIdentity own,
      net::load_pem_identity(config.public_api_certificate, config.public_api_key));
  TRY(const net::CertificateDates dates, net::chain_dates(own));
  const auto text = node::certificate_warning(dates, wall_clock());
  if (text) std::fprintf(stderr, "warning: %s\n", text->c_str());
  return ok();
}

/// Blocked in all threads, and taken by run_node().
sigset_t block_signals() {
  sigset_t out;
  sigemptyset(&out);
  sigaddset(&out, SIGINT);
  sigaddset(&out, SIGTERM);
  sigaddset(&out, SIGHUP);
  ::pthread_sigmask(SIG_BLOCK, &out, nullptr);
  ::signal(SIGPIPE, SIG_IGN);
  return out;
}

Result<void> run(const Options& options) {
  TRY(node::Config config, node::load_config(options.config_file));
  node::set_up_log(config);
  TRY(raise_file_limit());
  constexpr std::size_t kOpenedRecordsBytes = std::size_t{64} << 20;
  if (tools::secrets_can_reach_swap(kOpenedRecordsBytes)) node::log_warning(tools::kSwapWarning);
  if (!options.check_only) TRY(node::check_machine(config));
  TRY(const crypto::Secret passphrase, read_passphrase(config, options.passphrase_fd));
  if (options.check_only) {
    TRY(node::check_start(config, passphrase));
    TRY(warn_of_certificate(config));
    std::puts("configuration is valid");
    return ok();
  }
  const sigset_t signals = block_signals();
  config.wants_snapshot = options.join;
  JoinReport report;
  for (;;) {
    TRY(const Ending ending, run_node(options.config_file, config, passphrase, signals,
                                      options.join ? &report : nullptr));
    if (ending == Ending::signal) return ok();
    // The store of the snapshot is taken when the node starts; one snapshot is enough.
    config.wants_snapshot = false;
  }
}

/// Like --version, it needs no configuration and ends the parsing.
void print_openapi() {
  node::set_up_log({});
  node::set_log_level("error");
  crypto::initialize();
  const auto text = node::openapi_of_program();
  if (text && std::fputs(text->c_str(), stdout) >= 0 && std::fflush(stdout) == 0)
    throw CLI::Success();
  std::fprintf(stderr, "baoliand: %s\n",
               text ? "cannot write the output" : text.error().context.c_str());
  throw CLI::RuntimeError(1);
}

/// Why the program ends. A node says it in its log, the other commands at the terminal.
void report_end(const Options& options, const std::string& why) {
  const bool is_node = !options.check_only && !options.reindex && !options.compact &&
                       !options.repair && !options.accepts_data_loss;
  if (is_node) return node::log_fatal(why);
  std::fprintf(stderr, "baoliand: %s\n", why.c_str());
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("baoliand: a node of a baolian network", "baoliand");
  app.footer(
      "Examples:\n  baoliand --config demo-network/nodes/hospital-a/node.toml\n"
      "  baoliand --config node.toml --check-config\n"
      "  baoliand --config node.toml --join\n"
      "  baoliand --config node.toml --passphrase-fd 3 3< /run/credentials/passphrase\n"
      "  baoliand --config node.toml --reindex\n"
      "  baoliand --config node.toml --compact");
  app.set_version_flag("--version", baolian::node::version_text());
  Options options;
  app.add_option("--config", options.config_file, "configuration (TOML)")->required();
  app.add_option("--passphrase-fd", options.passphrase_fd,
                 "file descriptor to read the passphrase from");
  app.add_flag("--check-config", options.check_only,
               "check all that the node needs to start, and exit");
  app.add_flag("--reindex", options.reindex,
               "rebuild the index of the stopped node's chain from its blocks, and exit: after an "
               "upgrade that asks for it, or if audit verify-node finds damaged index rows");
  app.add_flag("--compact", options.compact,
               "rewrite the stopped node's store without what is erased or loosely packed, and "
               "exit");
  app.add_flag("--repair", options.repair,
               "if the start asks for it: keep a copy of the stopped node's damaged local/, drop "
               "the rows from the damage on, and exit");
  app.add_flag("--accept-data-loss", options.accepts_data_loss,
               "if the data directory is lost and there is no backup: let the stopped node begin "
               "anew in an empty one, and exit");
  app.add_flag(
      "--join", options.join,
      "get the newest snapshot from the other nodes, then the blocks above it, and show the "
      "progress");
  app.add_flag_callback("--openapi", print_openapi,
                        "print the description of the API (OpenAPI 3.1), and exit");
  CLI11_PARSE(app, argc, argv);
  try {
    baolian::node::Config until_it_is_read;
    until_it_is_read.name = "baoliand";
    baolian::node::set_up_log(until_it_is_read);
    baolian::crypto::initialize();
    baolian::tools::protect_process();
    const auto done = options.reindex             ? reindex(options.config_file)
                      : options.compact           ? compact(options.config_file)
                      : options.repair            ? repair(options)
                      : options.accepts_data_loss ? accept_data_loss(options.config_file)
                                                  : run(options);
    if (done) return 0;
    report_end(options, fmt::format("{}: {}", errc_name(done.error().code), done.error().context));
  } catch (const std::exception& error) {
    report_end(options, fmt::format("unexpected: {}", error.what()));
  }
  return 1;
}
