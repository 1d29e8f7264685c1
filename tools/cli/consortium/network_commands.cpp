#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "cli/consortium/founding_text.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "cli/runtime/suite_option.h"
#include "formats/input/table.h"
#include "node/consortium/maintenance/network_init.h"

namespace baolian::cli {
namespace {

struct InitOptions {
  std::string directory;
  std::string currency = "CNY";
  std::string chain_name;
  std::string consensus = "pbft";
  std::uint16_t base_port = 0;
  bool observers_only_dial = false;
  std::size_t departments = 0;
  std::vector<std::string> institutions;
  std::vector<std::string> evaluators;
  std::vector<std::string> parameters;
  std::vector<std::string> person_id_systems;
  std::int16_t utc_offset_minutes = ledger::Genesis{}.utc_offset_minutes;
  bool interactive_cost = false;
  bool test_cost = false;
  bool console = false;
  bool console_demo = false;
  std::uint16_t console_port = 0;
};

/// "slug:name:kind+kind:vote|observe"
Result<node::InstitutionPlan> parse_institution(const std::string& text) {
  std::vector<std::string> parts(1);
  for (const char c : text) {
    if (c == ':') {
      parts.emplace_back();
    } else {
      parts.back().push_back(c);
    }
  }
  if (parts.size() != 4 || (parts[3] != "vote" && parts[3] != "observe")) {
    return fail(Errc::bad_argument,
                "--institution is slug:name:kind+kind:vote|observe, for example "
                "hospital-a:First Hospital:hospital:vote");
  }
  node::InstitutionPlan plan;
  plan.slug = parts[0];
  plan.name = parts[1];
  plan.votes = parts[3] == "vote";
  TRY(plan.kinds, parse_kinds(parts[2]));
  return plan;
}

nlohmann::json to_json(const node::NetworkFiles& files) {
  nlohmann::json nodes = nlohmann::json::array();
  for (const auto& node : files.nodes) {
    nodes.push_back({{"slug", node.slug},
                     {"name", node.name},
                     {"config", node.config_file},
                     {"api", "https://" + node.api_address},
                     {"votes", node.votes}});
    if (!node.console_address.empty()) {
      nodes.back()["console"] = "http://" + node.console_address + "/";
    }
  }
  return {{"genesis", files.genesis_file},
          {"chain_id", files.chain_id_hex},
          {"suite", enum_name(crypto::suite())},
          {"consensus", std::string(enum_name(files.epoch.consensus_kind))},
          {"trust", crypto::trust_words(files.epoch)},
          {"nodes", nodes},
          {"evaluators", files.evaluators},
          {"warnings", files.warnings},
          {"profiles", files.profiles}};
}

Result<nlohmann::json> init(const InitOptions& options) {
  forget_suite_of_profile();
  node::NetworkPlan plan = node::demo_plan(options.directory);
  plan.currency = options.currency;
  plan.utc_offset_minutes = options.utc_offset_minutes;
  plan.has_console = options.console || options.console_demo || options.console_port != 0;
  plan.is_demonstration = options.console_demo;
  plan.console_port = options.console_port;
  plan.evaluators = options.evaluators;
  plan.base_port = options.base_port;
  plan.observers_only_dial = options.observers_only_dial;
  TRY(plan.consensus, parse_consensus(options.consensus));
  if (!options.chain_name.empty()) plan.chain_name = options.chain_name;
  plan.keystore_cost = options.test_cost          ? crypto::Keystore::Cost::test
                       : options.interactive_cost ? crypto::Keystore::Cost::interactive
                                                  : crypto::Keystore::Cost::moderate;
  if (!options.institutions.empty()) {
    plan.institutions.clear();
    for (const auto& text : options.institutions) {
      TRY(plan.institutions.emplace_back(), parse_institution(text));
    }
  }
  plan.person_id_systems = options.person_id_systems;
  for (const auto& text : options.parameters) {
    TRY(plan.parameters.emplace_back(), parse_parameter(text));
  }
  for (node::InstitutionPlan& institution : plan.institutions) {
    const auto& kinds = institution.kinds;
    const bool is_hospital = std::ranges::contains(kinds, ledger::InstitutionKind::hospital);
    if (is_hospital) institution.departments = options.departments;
  }
  TRY(const node::NetworkFiles files, node::init_network(plan));
  return to_json(files);
}

void print_network(const nlohmann::json& files) {
  print_filled(files, "chain {chain_id}\ngenesis {genesis}\nsuite {suite}\n{trust}\n\n");
  input::Table table({{"node"}, {"institution"}, {"role"}, {"API"}, {"start with"}});
  for (const auto& node : files["nodes"]) {
    table.add_row({text_at(node, "slug"), text_at(node, "name"),
                   node["votes"].get<bool>() ? "validator" : "observer", text_at(node, "api"),
                   "baoliand --config " + text_at(node, "config")});
  }
  fmt::print("{}\n{} profiles for the command line, for example\n  export BAOLIAN_PROFILE={}\n",
             table.text(), files["profiles"].size(),
             files["profiles"].empty() ? "" : files["profiles"][0].get<std::string>());
  for (const auto& node : files["nodes"]) {
    if (node.contains("console")) print_filled(node, "console of {slug}: {console}\n");
  }
  fmt::print("pseudonym key holders: {}\n", listed(files["evaluators"]));
  for (const auto& text : files["warnings"]) fmt::print("warning: {}\n", text.get<std::string>());
}

}  // namespace

void add_network_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "network", "Create a network, or describe its present nodes");
  auto* command =
      group->add_subcommand("init", "Write genesis, keystores, configurations, profiles");
  command->footer(
      "For trials: this machine gets the keys and passphrases of all institutions and employees.\n"
      "A real network begins with `baolian keys new` at each institution.\n\n"
      "Without --institution: two hospitals, two insurers, and an observer that is regulator and\n"
      "medical-insurance bureau.\n\n"
      "--consensus cannot be changed later. pbft tolerates crashes and lies of less than a third "
      "of\n"
      "the validators; raft tolerates crashes of less than half of them, but no dishonest one.\n\n"
      "--suite sm gives the network SM2, SM3 and SM4. It cannot be changed later either.\n\n"
      "Examples:\n"
      "  baolian network init demo-network --fast-keystores\n"
      "  baolian network init one-trust --consensus raft --fast-keystores\n"
      "  baolian network init national --suite sm --fast-keystores\n"
      "  baolian network init for-bench --departments 4 --fast-keystores\n"
      "  baolian network init impatient --parameter countersign_silence_ms=60000\n"
      "  baolian network init net --currency USD \\\n"
      "    --institution 'hospital-a:First Hospital:hospital:vote' \\\n"
      "    --institution 'insurer-a:Harbour Life:insurer:vote' \\\n"
      "    --institution 'bureau:Bureau:medical_insurance+regulator:observe'");
  auto* options = add_action<InitOptions>(*command, context, init, print_network);
  command->add_option("directory", options->directory, "new directory")->required();
  command->add_option("--currency", options->currency, "ISO 4217 code of the chain");
  command->add_option("--utc-offset", options->utc_offset_minutes, kUtcOffsetHelp);
  command->add_option("--name", options->chain_name, "name of the chain");
  command->add_option("--consensus", options->consensus, "pbft (default) or raft");
  add_version_option(*command);
  command->add_option("--evaluators", options->evaluators, kEvaluatorsHelp)->delimiter(',');
  command->add_option("--base-port", options->base_port, "first of the ports; default: free ones");
  command->add_flag("--observers-only-dial", options->observers_only_dial,
                    "observers get no address and no open port");
  command->add_option("--institution", options->institutions, "slug:name:kinds:vote|observe");
  command
      ->add_option("--departments", options->departments,
                   "systems of each hospital with a key of their own, 0 to 64: they sign "
                   "operations themselves")
      ->check(CLI::Range(0, 64));
  command->add_option("--person-id-system", options->person_id_systems,
                      "FHIR system of further persons' numbers");
  command->add_option("--parameter", options->parameters,
                      "name=value: a duration or limit of the contracts, other than the default");
  command->add_flag("--fast-keystores", options->interactive_cost,
                    "cheaper passphrase derivation, for trials of many nodes on one machine");
  command->add_flag("--test-keystores", options->test_cost,
                    "passphrases that protect nothing, for automated tests");
  command->add_flag("--console", options->console,
                    "a loopback address for each node's console, and login files in logins/");
  command->add_option("--console-port", options->console_port,
                      "--console with ports from this one on");
  command
      ->add_flag("--console-demo", options->console_demo,
                 "--console, and the pages sign in by themselves")
      ->needs("--test-keystores");
}

}  // namespace baolian::cli
