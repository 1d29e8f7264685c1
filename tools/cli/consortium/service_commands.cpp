/// `baolian service install` and `baolian service restore`.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <filesystem>

#include "cli/audit/audit_report.h"
#include "cli/consortium/service_setup.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"

namespace baolian::cli {
namespace {

nlohmann::json service_answer(const RunningService& service, std::vector<std::string> next) {
  if (!service.answers) {
    next.insert(next.begin(),
                "The API does not answer yet. See what the node does: journalctl -u baoliand");
  }
  return {
      {"node", service.name}, {"api", service.api}, {"answers", service.answers}, {"next", next}};
}

void print_service(const nlohmann::json& answer) {
  print_filled(answer,
               "the service baoliand runs the node {node}, with its API at {api}\n\nNext:\n");
  for (const auto& step : answer["next"]) fmt::print("- {}\n", step.get<std::string>());
}

Result<nlohmann::json> run_service_install(const ServiceOptions& options) {
  TRY(const RunningService service, install_service(options));
  std::vector<std::string> next = {
      fmt::format("Ask the node: baolian --profile {}/profiles/{}-system.json node status",
                  kServiceSettings, service.name),
      fmt::format("Keep copies of {0}/node.keystore and {0}/passphrase in two places",
                  kServiceSettings)};
  std::error_code ignored;
  if (!std::filesystem::equivalent(options.folder, kServiceSettings, ignored)) {
    next.push_back(fmt::format("Delete {}, or lock it away: it has the same keys", options.folder));
  }
  return service_answer(service, std::move(next));
}

Result<nlohmann::json> run_service_restore(const Context& context, const ServiceOptions& options) {
  const auto bar = progress_bar(context);
  ledger::AuditReport report(bar);
  const auto service =
      restore_service(options, report, [&](std::uint64_t done, std::uint64_t total) {
        if (bar && done % 100 == 0) bar("files", done, total);
      });
  clear_bar(context);
  TRY(service);
  TRY(const node::BackupInfo info, node::read_backup_info(options.folder));
  std::vector<std::string> next = {"Wait until `baolian node status` no longer says `behind`"};
  if (info.is_validator)
    next.emplace_back("A validator votes again only with a new key: baolian gov renew-node");
  next.push_back(fmt::format("Enter again what was lost since {}: baolian node resume",
                             iso_time(info.finished_ms)));
  return service_answer(*service, std::move(next));
}

}  // namespace

void add_service_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "service", "Run a node as the system service of this machine");
  auto* install =
      group->add_subcommand("install", "Install the keys of `keys new`, and start the node");
  install->footer(
      "Run it as root, after `genesis adopt`. It checks keys and configuration, writes "
      "/etc/baolian,\n"
      "and enables the service. It overwrites nothing. Repeat it to complete an interrupted "
      "run.\n\n"
      "Example:\n  baolian service install /etc/baolian");
  auto* installed =
      add_action<ServiceOptions>(*install, context, run_service_install, print_service);
  install->add_option("directory", installed->folder, "folder that `keys new` made")->required();

  auto* restore = group->add_subcommand("restore", "Restore a node from a backup, and start it");
  restore->footer(
      "Run it as root, on a host whose /etc/baolian and /var/lib/baolian are empty. It checks the\n"
      "whole backup first. Repeat it to complete an interrupted run. Never run it while the\n"
      "original node runs.\n\n"
      "Example:\n  baolian service restore BACKUP --passphrase-file passphrase --profiles "
      "profiles");
  auto* restored =
      add_action<ServiceOptions>(*restore, context, run_service_restore, print_service);
  restore->add_option("backup", restored->folder, "folder that `baolian backup` made")->required();
  restore->add_option("--passphrase-file", restored->passphrase_file, "of the backup's keystore")
      ->required();
  restore->add_option("--profiles", restored->profiles,
                      "folder with the copy of the administrators' profiles");

  constexpr const char* kCard =
      "file of `network card`, if the nodes have changed since the genesis";
  install->add_option("--network-card", installed->network_card, kCard);
  restore->add_option("--network-card", restored->network_card, kCard);
}

}  // namespace baolian::cli
