/// `baolian audit verify-node`: checks a node's data directory, prints what was checked and what is
/// wrong. Reads files only; no node is asked.
#include "node/consortium/maintenance/verify_node.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <chrono>

#include "cli/audit/audit_report.h"
#include "cli/runtime/commands.h"
#include "crypto/keystore.h"
#include "formats/input/table.h"
#include "ledger/genesis.h"
#include "node/runtime/base/config.h"
#include "node/runtime/base/node_keys.h"

namespace baolian::cli {
namespace {

using ledger::AuditReport;
using ledger::Damage;
using nlohmann::json;

struct VerifyNodeArguments {
  std::string config;
  std::string passphrase_file;
  std::string checkpoint;
  bool skip_signatures = false;
};

/// The node's storage keys, where a passphrase is at hand. A keystore that does not open is a
/// finding and not the end.
Result<std::optional<vault::StorageKeys>> load_key(const VerifyNodeArguments& arguments,
                                                   const node::Config& config,
                                                   AuditReport& report) {
  const std::string& file =
      arguments.passphrase_file.empty() ? config.passphrase_file : arguments.passphrase_file;
  if (file.empty()) return std::optional<vault::StorageKeys>();
  TRY(const crypto::Secret passphrase, read_passphrase_file(file));
  report.begin("keystore", 1);
  const auto keystore = crypto::Keystore::load(config.keystore_file, passphrase);
  if (!keystore) {
    report.found(Damage::book, std::nullopt, "keystore", keystore.error().context);
    return std::optional<vault::StorageKeys>();
  }
  report.advance();
  TRY(const auto keys, vault::StorageKeys::load(*keystore));
  return std::optional(keys);
}

struct Verified {
  AuditReport report;
  node::VerifyNodeAnswer answer;
  std::uint64_t elapsed_ms = 0;
};

Result<Verified> verify(const VerifyNodeArguments& arguments, AuditReport::Progress progress) {
  const auto start = std::chrono::steady_clock::now();
  TRY(const node::Config config, node::load_config(arguments.config));
  node::VerifyNodeOptions options;
  options.data_directory = config.data_directory;
  options.institution = config.institution;
  TRY(options.genesis, read_genesis(config.genesis_file));
  if (arguments.skip_signatures) options.signatures = ledger::TransactionSignatures::skipped;
  if (!arguments.checkpoint.empty()) {
    TRY(const std::string text, read_json_file(arguments.checkpoint, node::kCheckpointFileMax));
    TRY(options.checkpoint, node::checkpoint_from_json(text));
  }
  Verified out{AuditReport(std::move(progress)), {}, 0};
  TRY(options.storage_keys, load_key(arguments, config, out.report));
  out.answer = node::verify_node(options, out.report);
  using std::chrono::milliseconds;
  const auto elapsed = std::chrono::steady_clock::now() - start;
  out.elapsed_ms =
      static_cast<std::uint64_t>(std::chrono::duration_cast<milliseconds>(elapsed).count());
  return out;
}

bool is_behind(const Verified& verified) {
  return verified.answer.checkpoint == ledger::CheckpointAnswer::behind;
}

json checkpoint_json(const std::optional<ledger::CheckpointAnswer>& answer) {
  if (!answer) return nullptr;
  switch (*answer) {
    case ledger::CheckpointAnswer::same:
      return "same";
    case ledger::CheckpointAnswer::behind:
      return "behind";
    case ledger::CheckpointAnswer::differs:
      return "differs";
  }
  return nullptr;
}

/// Files that the chain requires, by kind.
json required_json(const std::vector<node::RequiredFiles>& required) {
  json out = json::array();
  for (const auto& one : required) {
    out.push_back({{"part", one.part},
                   {"directory", one.directory},
                   {"required", one.required},
                   {"missing", one.missing},
                   {"first_missing", one.first_missing}});
  }
  return out;
}

json to_json(const Verified& verified) {
  const AuditReport& report = verified.report;
  const auto& chain = verified.answer.chain;
  return {{"whole", report.damage_count() == 0},
          {"damages", report.damage_count()},
          {"first_bad_height", height_or_null(report.first_bad_height())},
          {"newest_height", chain ? json(chain->newest.value) : json(nullptr)},
          {"certified_height", chain ? json(chain->certified.value) : json(nullptr)},
          {"node_runs", verified.answer.node_runs},
          {"checkpoint", checkpoint_json(verified.answer.checkpoint)},
          {"checks", checks_json(report)},
          {"required_files", required_json(verified.answer.required)},
          {"findings", findings_json(report)},
          {"remarks", report.remarks()},
          {"elapsed_ms", verified.elapsed_ms}};
}

void print_verdict(const Verified& verified) {
  const AuditReport& report = verified.report;
  const auto& chain = verified.answer.chain;
  if (report.damage_count() > 0) {
    const ledger::Finding& first = *report.first();
    const std::string where = first.height ? fmt::format("first bad height {}", first.height->value)
                                           : std::string("no height is concerned");
    fmt::print("DAMAGED: {} found; {}: {} ({})\n", report.damage_count(), where, first.place,
               enum_name(first.damage));
  } else if (chain) {
    fmt::print("WHOLE: heights 0 to {}, certified up to {}, {:.1f} s\n", chain->newest.value,
               chain->certified.value, static_cast<double>(verified.elapsed_ms) / 1000);
  }
  if (verified.answer.checkpoint == ledger::CheckpointAnswer::same) {
    fmt::print("SAME as the checkpoint\n");
  } else if (is_behind(verified)) {
    fmt::print("BEHIND: the checkpoint is above the newest height here\n");
  }
}

void print_required(const std::vector<node::RequiredFiles>& required) {
  if (required.empty()) return;
  input::Table table({{"the chain requires"},
                      {"in"},
                      {"files", input::Align::right},
                      {"missing", input::Align::right}});
  for (const auto& one : required) {
    table.add_row(
        {one.part, one.directory + "/", std::to_string(one.required), std::to_string(one.missing)});
  }
  fmt::print("\n{}", table.text());
}

void print_people(const Verified& verified) {
  const AuditReport& report = verified.report;
  print_checks(report);
  print_required(verified.answer.required);
  if (!report.findings().empty()) {
    print_findings(report);
    print_remedies(report);
  }
  print_remarks(report);
  fmt::print("\n");
  print_verdict(verified);
}

void run_verify_node(Context& context, const VerifyNodeArguments& arguments) {
  const auto verified = verify(arguments, progress_bar(context));
  clear_bar(context);
  if (!verified) return context.failed(verified.error());
  if (verified->report.damage_count() > 0) {
    context.exit = Exit::invalid;
  } else if (is_behind(*verified)) {
    context.exit = Exit::behind;
  }
  if (context.json) {
    fmt::print("{}\n", to_json(*verified).dump(1));
  } else {
    print_people(*verified);
  }
}

}  // namespace

void add_verify_node_command(CLI::App& audit_group, Context& context) {
  auto* command =
      audit_group.add_subcommand("verify-node", "Check everything in a node's data directory");
  command->footer(
      "Reads files only and writes none; best with the node stopped. Checks every block, body,\n"
      "receipt and certificate, epochs, history, state, complete logs, index, RocksDB's files,\n"
      "the consensus log, sealed records and books. Names the first bad height, and counts the\n"
      "files that the chain requires of this institution and that are missing.\n"
      "Exit code 0: whole; 5: something is damaged, or differs from the checkpoint; 6: whole, but\n"
      "the checkpoint is above the newest height here; 1: it could not be checked.\n\n"
      "Examples:\n"
      "  baolian audit verify-node --config demo-network/nodes/bureau/node.toml\n"
      "  baolian --json audit checkpoint > checkpoint.json   # asked of another institution\n"
      "  baolian audit verify-node --config node.toml --checkpoint checkpoint.json");
  auto arguments = std::make_shared<VerifyNodeArguments>();
  command->add_option("--config", arguments->config, "the node's configuration (TOML)")->required();
  command->add_option("--passphrase-file", arguments->passphrase_file,
                      "opens the keystore; default: the configuration's. Without one, sealed files "
                      "are not opened");
  command->add_option("--checkpoint", arguments->checkpoint,
                      "another node's `baolian --json audit checkpoint`");
  command->add_flag("--skip-signatures", arguments->skip_signatures,
                    "do not verify each transaction's signature again: the certified batch names "
                    "its hash all the same");
  command->callback([arguments, &context] { run_verify_node(context, *arguments); });
}

}  // namespace baolian::cli
