/// `baolian backup` and `baolian restore`: work on a node's files; no node is asked.
#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "cli/audit/audit_report.h"
#include "cli/consortium/storage_key.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "node/consortium/administration/backup_list.h"
#include "node/consortium/maintenance/restore.h"

namespace baolian::cli {
namespace {

using ledger::AuditReport;
using nlohmann::json;

struct BackupArguments {
  std::string config;
  std::string to;
  bool with_passphrase = false;
  bool without_archive = false;
  bool full = false;
  std::uint32_t keep_days = 0;
};

struct RestoreArguments {
  std::string backup;
  std::string to;
  std::string data;
  std::string config;
  std::string passphrase_file;
  std::vector<std::string> folders;
  bool check = false;
  bool missing = false;
};

std::string size_text(std::uint64_t bytes) {
  return fmt::format("{:.1f} MiB", static_cast<double>(bytes) / (1024 * 1024));
}

node::BackupProgress bar_of_files(const Context& context) {
  if (!progress_bar(context)) return {};
  return [bar = progress_bar(context)](std::uint64_t done, std::uint64_t total) {
    constexpr std::uint64_t kEach = 100;
    if (done % kEach == 0) bar("files", done, total);
  };
}

void warn_if_unlisted(const Result<void>& noted) {
  if (noted) return;
  fmt::print(stderr, "warning: the node's list of backups will not show this: {}\n",
             noted.error().context);
}

void run_backup(Context& context, const BackupArguments& arguments) {
  const auto config = node::load_config(arguments.config);
  if (!config) return context.failed(config.error());
  node::BackupOptions options;
  options.config = *config;
  options.config_file = arguments.config;
  options.directory = arguments.to;
  options.has_passphrase = arguments.with_passphrase;
  options.has_archive = !arguments.without_archive;
  options.reuses_earlier = !arguments.full;
  options.keep_days = arguments.keep_days;
  const auto done = node::make_backup(options, bar_of_files(context));
  clear_bar(context);
  if (!done) return context.failed(done.error());
  warn_if_unlisted(node::note_backup(config->data_directory, TimeMs{done->finished_ms}, done->bytes,
                                     done->key_parts));
  if (context.json) {
    const json answer = {{"backup", done->path},
                         {"files", done->files},
                         {"bytes", done->bytes},
                         {"copied_files", done->copied_files},
                         {"copied_bytes", done->copied_bytes},
                         {"removed", done->removed},
                         {"kept", done->kept},
                         {"earlier", done->earlier.empty() ? json(nullptr) : json(done->earlier)}};
    fmt::print("{}\n", answer.dump(1));
    return;
  }
  fmt::print("{}\n{} files, {}", done->path, done->files, size_text(done->bytes));
  if (!done->earlier.empty()) {
    fmt::print("; {} files ({}) are new since {}", done->copied_files,
               size_text(done->copied_bytes), done->earlier);
  }
  for (const std::string& name : done->removed) fmt::print("\nremoved {}", name);
  if (!done->kept.empty()) {
    fmt::print(
        "\n{} backups stay although this machine's clock calls them too old: the newest three "
        "always stay,\nand so do those that are not too old by the node's newest block, or only "
        "with the longest\npause between two backups.",
        done->kept.size());
  }
  fmt::print("\nKeep a copy on another machine, as secret as the node's data.");
  const char* const passphrase =
      arguments.with_passphrase
          ? "Whoever has it can open everything: the passphrase is in it."
          : "The passphrase of the keystore is not in it: keep it in another place.";
  fmt::print(" {}\n", passphrase);
}

json summary_json(const node::RestoreSummary& summary) {
  return {{"node", summary.info.name},
          {"institution", summary.info.institution.hex()},
          {"made_ms", summary.info.finished_ms},
          {"is_validator", summary.info.is_validator},
          {"files", summary.files},
          {"bytes", summary.bytes},
          {"present", summary.present},
          {"damaged", summary.damaged},
          {"needs_passphrase", summary.needs_passphrase}};
}

void print_damaged(const node::RestoreSummary& summary) {
  constexpr std::size_t kShownMax = 10;
  if (summary.damaged.empty()) return;
  fmt::print("\nDAMAGED: {} files of the backup are damaged and left out:\n",
             summary.damaged.size());
  for (std::size_t i = 0; i < std::min(kShownMax, summary.damaged.size()); ++i) {
    fmt::print("  {}\n", summary.damaged[i]);
  }
  fmt::print("Look for them in another backup: baolian restore BACKUP --missing --config FILE\n");
}

void print_next_steps(const node::RestoreSummary& summary, const RestoreArguments& arguments) {
  const std::string config = arguments.to + "/node.toml";
  fmt::print("\nWhat to do now:\n- Give the files to the node's user (chown -R).\n");
  if (summary.needs_passphrase) {
    fmt::print("- Write the keystore's passphrase to {}/passphrase (mode 0600).\n", arguments.to);
  }
  if (summary.info.is_validator) {
    fmt::print(
        "- This node was a VALIDATOR. Its consensus log is in no backup, so it does not know what "
        "it\n  signed. It must not vote again with its old consensus key, and the other nodes "
        "refuse it.\n  It needs a new consensus key first: docs/operate/backup.md, When a node or "
        "a part of it is lost.\n  If the old disk still has log/, move the node instead of "
        "restoring it.\n");
  } else {
    fmt::print(
        "- Start the node: baoliand --config {} --join\n  It fetches the chain from the "
        "other nodes.\n",
        config);
  }
  fmt::print("- Once it has all blocks, check it: baolian audit verify-node --config {}\n", config);
}

void show_restored(Context& context, const RestoreArguments& arguments,
                   const Result<node::RestoreSummary>& done) {
  clear_bar(context);
  if (!done) return context.failed(done.error());
  const node::RestoreSummary& summary = *done;
  if (!summary.damaged.empty()) context.exit = Exit::invalid;
  if (context.json) return fmt::print("{}\n", summary_json(summary).dump(1));
  fmt::print("restored {} files, {}, of the backup of {} from {}\n", summary.files,
             size_text(summary.bytes), summary.info.name, iso_time(summary.info.finished_ms));
  if (summary.present > 0) {
    fmt::print("{} files were there already and stay as they are\n", summary.present);
  }
  print_damaged(summary);
  if (!arguments.missing) print_next_steps(summary, arguments);
  if (arguments.missing) fmt::print("- Give the files to the node's user (chown -R).\n");
  fmt::print(
      "- If the node has lost what staff entered, it is recovering: payments, erasures and "
      "earlier\n"
      "  stays wait. 'baolian node resume' lists what to enter again, and lets the node go on.\n"
      "- Marks, results of flags and risk rules since that backup are lost. Publish newer rules\n"
      "  again. A lost stop appears again when an adjuster opens its claim.\n"
      "- If the other nodes got new keys since that backup, set network_card: "
      "docs/operate/backup.md,\n"
      "  A lost disk.\n"
      "- Requests for erasure and their cancellations since that backup are lost. A data officer\n"
      "  repeats them from the forms before 'baolian node resume'.\n"
      "- Tasks to send stays to other regions since that backup are lost. Stays that were sent go\n"
      "  on; for the others a data officer runs 'baolian stay send'. Note transfers again with\n"
      "  'baolian region account --paid'.\n"
      "- One-time codes are not restored: persons who lost theirs get new ones.\n");
}

/// The passphrase that was named, or the one in the backup.
Result<std::optional<crypto::Secret>> passphrase_of(const RestoreArguments& arguments) {
  const std::string own = arguments.backup + "/config/passphrase";
  const bool has_own = ::access(own.c_str(), R_OK) == 0;
  if (arguments.passphrase_file.empty() && !has_own) return std::optional<crypto::Secret>();
  TRY(crypto::Secret passphrase,
      read_passphrase_file(arguments.passphrase_file.empty() ? own : arguments.passphrase_file));
  return std::optional<crypto::Secret>(std::move(passphrase));
}

/// A keystore that was changed after the backup has two findings: its hash, and that it stays shut.
bool is_only_locked(const AuditReport& report) {
  if (report.damage_count() != 1) return false;
  const ledger::Finding& only = report.findings().front();
  return only.place == "config/keystore" && only.what.contains("passphrase");
}

void run_check(Context& context, const RestoreArguments& arguments) {
  const auto passphrase = passphrase_of(arguments);
  if (!passphrase) return context.failed(passphrase.error());
  AuditReport report(progress_bar(context));
  const auto info = node::check_backup(arguments.backup, *passphrase, report);
  clear_bar(context);
  if (!info) return context.failed(info.error());
  const bool is_whole = report.damage_count() == 0;
  const bool is_locked = is_only_locked(report);
  if (!is_locked) {
    warn_if_unlisted(node::note_backup_check(info->data_directory, TimeMs{info->finished_ms},
                                             is_whole, passphrase->has_value()));
  }
  if (!is_whole) context.exit = Exit::invalid;
  if (context.json) {
    const json answer = {{"whole", is_whole},
                         {"damages", report.damage_count()},
                         {"node", info->name},
                         {"made_ms", info->finished_ms},
                         {"files", info->files},
                         {"bytes", info->bytes},
                         {"opened", passphrase->has_value() && !is_locked},
                         {"checks", checks_json(report)},
                         {"findings", findings_json(report)},
                         {"remarks", report.remarks()}};
    return fmt::print("{}\n", answer.dump(1));
  }
  if (is_locked) {
    return fmt::print(
        "NOT OPENED: the backup of {} from {}\nIts files are unchanged, but this passphrase does "
        "not open its keystore. Name the passphrase\nof that time: 'keys replace-storage' left it "
        "in passphrase.old-1 or a later number.\n",
        info->name, iso_time(info->finished_ms));
  }
  print_checks(report);
  if (!is_whole) print_findings(report);
  print_remarks(report);
  fmt::print("\n{}: the backup of {} from {}\n", is_whole ? "WHOLE" : "DAMAGED", info->name,
             iso_time(info->finished_ms));
  if (!is_whole) {
    fmt::print(
        "Make a new backup (--full) while the node still has its data, or use another "
        "one.\n");
  }
}

Result<node::RestoreSummary> restore_with_keys(const RestoreArguments& arguments,
                                               const node::BackupProgress& bar) {
  TRY(const node::Config config, node::load_config(arguments.config));
  TRY(node::check_restorable(arguments.backup, config));
  TRY(const auto passphrase, passphrase_of(arguments));
  TRY(const bool has_old_key, take_storage_keys(arguments.backup, config, passphrase));
  if (has_old_key) {
    fmt::print(stderr,
               "note: the keystore has an old storage key for this backup. Start the node, then "
               "remove the key with 'baolian keys replace-storage'\n");
  }
  return node::restore_missing(arguments.backup, config, arguments.folders, bar);
}

void run_restore(Context& context, const RestoreArguments& arguments) {
  const int ways =
      (arguments.check ? 1 : 0) + (arguments.missing ? 1 : 0) + (arguments.to.empty() ? 0 : 1);
  if (ways != 1 || arguments.missing == arguments.config.empty()) {
    context.exit = Exit::usage;
    fmt::print(stderr,
               "say what to do: --to FOLDER, --missing --config FILE, or --check (see --help)\n");
    return;
  }
  if (arguments.check) return run_check(context, arguments);
  const node::BackupProgress bar = bar_of_files(context);
  if (!arguments.missing) {
    return show_restored(context, arguments,
                         node::restore_node(arguments.backup, {arguments.to, arguments.data}, bar));
  }
  show_restored(context, arguments, restore_with_keys(arguments, bar));
}

void add_backup(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("backup", "Copy a node's files, also while it runs");
  command->footer(
      "Makes a new folder below --to with the configuration, the keystore and the node's files.\n"
      "It leaves out the chain, and the consensus log: a validator with an old log would forget\n"
      "its votes. Unchanged files are links to the earlier backup and take no space. Each backup\n"
      "is complete by itself, so you can remove old ones with rm -r.\n\n"
      "Example, once a day:\n"
      "  baolian backup --config /etc/baolian/node.toml --to "
      "/var/backups/baolian");
  auto arguments = std::make_shared<BackupArguments>();
  command->add_option("--config", arguments->config, "the node's configuration (TOML)")->required();
  command->add_option("--to", arguments->to, "the folder of all backups")->required();
  command->add_flag("--with-passphrase", arguments->with_passphrase,
                    "also copy the passphrase file. Whoever has such a backup can open everything");
  command->add_flag("--without-archive", arguments->without_archive,
                    "leave out archived blocks; other nodes have the same files");
  command->add_flag("--full", arguments->full, "copy all files, link none to an earlier backup");
  command
      ->add_option(
          "--keep-days", arguments->keep_days,
          "afterwards remove this node's backups there that are older than so many days, by the "
          "clock and by the newest block. The newest three stay")
      ->check(CLI::Range(1, 36500));
  command->callback([arguments, &context] { run_backup(context, *arguments); });
}

void add_restore(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("restore", "Check a backup, or write its files back");
  command->footer(
      "Overwrites nothing. Exit code 5: files of the backup are damaged.\n\n"
      "Examples:\n"
      "  baolian restore /var/backups/baolian/BACKUP --check --passphrase-file FILE\n"
      "  baolian restore /var/backups/baolian/BACKUP --to /var/tmp/hospital-a      # a whole node\n"
      "  baolian restore /var/backups/baolian/BACKUP --missing --config node.toml  # missing "
      "files");
  auto arguments = std::make_shared<RestoreArguments>();
  command->add_option("backup", arguments->backup, "folder that baolian backup made")->required();
  command->add_flag("--check", arguments->check, "compare and open all files, restore nothing");
  command->add_option("--passphrase-file", arguments->passphrase_file,
                      "of the backup's keystore. With --check: opens the encrypted files. With "
                      "--missing: needed if the storage key was replaced since");
  command->add_option("--to", arguments->to,
                      "write a whole node to this folder, which must be empty or new");
  command->add_option("--data", arguments->data, "with --to: another folder for the node's data");
  command->add_flag("--missing", arguments->missing,
                    "write only files that the stopped node of --config lacks");
  command->add_option("--config", arguments->config, "with --missing: the node's configuration");
  command->add_option(
      "--folder", arguments->folders,
      "with --missing: only this folder of the data directory, for example vault; "
      "can be repeated. Default: all that was lost, and nothing that the node has removed");
  command->callback([arguments, &context] { run_restore(context, *arguments); });
}

}  // namespace

void add_backup_commands(CLI::App& app, Context& context) {
  add_backup(app, context);
  add_restore(app, context);
}

}  // namespace baolian::cli
