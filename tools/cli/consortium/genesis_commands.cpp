#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <optional>

#include "cli/consortium/founding_text.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "contracts/parameters.h"
#include "formats/input/table.h"
#include "ledger/genesis_json.h"
#include "ledger/members.h"
#include "node/runtime/base/genesis_file.h"
#include "node/runtime/founding/first_genesis.h"
#include "node/runtime/founding/institution_directory.h"
#include "node/runtime/founding/pseudonym_keys.h"
#include "node/runtime/mesh/shared_relays.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct BuildOptions {
  std::vector<std::string> cards;
  std::string output = "genesis.json";
  node::GenesisTerms terms;
  std::string consensus = "pbft";
  std::vector<std::string> parameters;
};

/// Parameters that differ from the defaults of the protocol version.
json changed_parameters(const crypto::EpochRecord& epoch) {
  json out = json::object();
  const auto defaults = contracts::default_parameters(epoch.protocol_version);
  for (const crypto::Parameter& own : epoch.parameters) {
    for (const crypto::Parameter& usual : defaults) {
      if (usual.id != own.id || usual.value == own.value) continue;
      const auto name = enum_name(static_cast<contracts::ParameterId>(own.id));
      out[name.empty() ? std::to_string(own.id) : std::string(name)] = own.value;
    }
  }
  return out;
}

std::string genesis_fingerprint(const ledger::Genesis& genesis) {
  return node::spoken_fingerprint(Hash::from(ledger::chain_id_of(genesis).view()));
}

json genesis_json(const ledger::Genesis& genesis) {
  const ledger::Members members = ledger::first_members(genesis);
  const ChainId chain = ledger::chain_id_of(genesis);
  json institutions = json::array();
  std::multimap<InstitutionId, std::string> validators;
  for (const ledger::Institution& one : members.institutions()) {
    json nodes = json::array();
    for (const ledger::Node& node : one.nodes) {
      nodes.push_back({{"address", node.address}, {"votes", node.votes}});
      if (node.votes) validators.emplace(one.id, node.address);
    }
    institutions.push_back({{"institution", one.id.hex()},
                            {"name", one.name},
                            {"kinds", kinds_text(one)},
                            {"region", one.region},
                            {"members", one.members.size()},
                            {"nodes", nodes}});
  }
  json evaluators = json::array();
  for (const auto& id : genesis.evaluators) evaluators.push_back(members.institution(id)->name);
  json attestors = json::array();
  for (const auto kind : genesis.attestor_kinds) attestors.push_back(std::string(enum_name(kind)));
  return {
      {"name", genesis.name},
      {"evaluators", evaluators},
      {"chain_id", chain.hex()},
      {"suite", enum_name(crypto::suite())},
      {"algorithms", crypto::facts_of(crypto::suite()).all_names},
      {"fingerprint", genesis_fingerprint(genesis)},
      {"created", genesis.created.value},
      {"currency", genesis.currency},
      {"minor_digits", genesis.minor_digits},
      {"attestor_kinds", attestors},
      {"person_id_systems", genesis.person_id_systems},
      {"utc_offset_minutes", genesis.utc_offset_minutes},
      {"protocol_version", members.epoch().protocol_version},
      {"trust", crypto::trust_words(members.epoch())},
      {"parameters", changed_parameters(members.epoch())},
      {"institutions", institutions},
      {"shared_relays",
       node::shared_relays(validators, validators.size() - crypto::Quorum{validators.size()}.quorum(
                                                               members.epoch().consensus_kind))},
      {"warnings", node::genesis_warnings(genesis)}};
}

void print_genesis(const json& shown) {
  print_filled(shown,
               "{name}\nfingerprint {fingerprint}\nchain       {chain_id}\n"
               "suite       {suite}: {algorithms}\n");
  fmt::print("created     {}\ncurrency    {}, {} decimal places\ndays        {}\n",
             iso_time(number_at(shown, "created")), text_at(shown, "currency"),
             number_at(shown, "minor_digits"), zone_text(shown["utc_offset_minutes"].get<int>()));
  fmt::print("attestors   {}\nID numbers  {}\n", listed(shown["attestor_kinds"], "none"),
             input::printable(listed(shown["person_id_systems"], "none")));
  print_filled(shown, "rules       version {protocol_version:d}\nconsensus   {trust}\n\n");
  input::Table table({{"institution"}, {"kinds"}, {"region"}, {"node"}, {"role"}});
  for (const json& one : shown["institutions"]) {
    if (one["nodes"].empty()) {
      table.add_row(
          {text_at(one, "name"), text_at(one, "kinds"), text_at(one, "region"), "none", ""});
    }
    for (const json& node : one["nodes"]) {
      table.add_row({text_at(one, "name"), text_at(one, "kinds"), text_at(one, "region"),
                     text_at(node, "address"),
                     node["votes"].get<bool>() ? "validator" : "observer"});
    }
  }
  fmt::print("{}", table.text());
  fmt::print("every firewall allows: {}\n", input::printable(listed(shown["shared_relays"])));
  if (!shown["evaluators"].empty()) {
    fmt::print("pseudonym key holders: {}\n", input::printable(listed(shown["evaluators"])));
  }
  for (const auto& [name, value] : shown["parameters"].items()) {
    fmt::print("parameter {} = {}\n", name, value.dump());
  }
  for (const json& warning : shown["warnings"]) {
    fmt::print("warning: {}\n", input::printable(warning.get<std::string>()));
  }
}

// ------------------------------------------------------------------ genesis build

Result<json> build(const BuildOptions& options) {
  TRY(std::vector<node::InstitutionCard> cards, load_cards(options.cards));
  node::GenesisTerms terms = options.terms;
  TRY(terms.consensus, parse_consensus(options.consensus));
  for (const std::string& text : options.parameters) {
    TRY(terms.parameters.emplace_back(), parse_parameter(text));
  }
  TRY(const ledger::Genesis genesis, node::build_genesis(std::move(cards), terms));
  TRY(write_text_file(options.output, ledger::genesis_to_json(genesis)));
  json out = genesis_json(genesis);
  out["genesis"] = options.output;
  return out;
}

void add_build_command(CLI::App& group, Context& context) {
  auto* command =
      group.add_subcommand("build", "Make the genesis from the public key files of all");
  command->footer(
      "One institution builds it and publishes its fingerprint. The same files and options, in "
      "any\n"
      "order, give the same file.\n\n"
      "Agree on the options first. No vote changes consensus, currency or time zone.\n"
      "The suite is that of the public key files.\n\n"
      "Examples:\n"
      "  baolian genesis build cards/*.card.json --name 'Health claims'\n"
      "  baolian genesis build cards/*.card.json --name 'Health claims' --currency USD \\\n"
      "    --voters hospital-a hospital-b insurer-a insurer-b");
  auto options = std::make_shared<BuildOptions>();
  command
      ->add_option("card", options->cards, "public key files of all institutions, or their folder")
      ->required();
  command->add_option("--output", options->output, "file to write; default: genesis.json");
  command->add_option("--name", options->terms.chain_name, "name of the chain; default: baolian");
  command->add_option("--currency", options->terms.currency, "ISO 4217 code; default: CNY");
  command->add_option("--utc-offset", options->terms.utc_offset_minutes, kUtcOffsetHelp);
  command->add_option("--consensus", options->consensus, "pbft (default) or raft");
  command->add_option("--voters", options->terms.voters,
                      "short names of the institutions that vote; default: as their files say");
  command->add_option("--evaluators", options->terms.evaluators, kEvaluatorsHelp)->delimiter(',');
  command->add_option("--parameter", options->parameters,
                      "name=value: a duration or limit of the contracts, other than the default");
  command->add_option("--person-id-system", options->terms.person_id_systems,
                      "FHIR system of further persons' numbers");
  add_version_option(*command);
  command->callback([options, &context] {
    show(context, build(*options), [](const json& built) {
      print_genesis(built);
      print_filled(built,
                   "\nwritten to {genesis}. Publish the fingerprint. Each institution then runs\n"
                   "`baolian genesis adopt` with --fingerprint.\n");
    });
  });
}

// ------------------------------------------------------------------ genesis show, genesis adopt

void add_genesis_show_command(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("show", "Describe a genesis in words, with its fingerprint");
  command->footer("Example:\n  baolian genesis show genesis.json");
  const auto file = add_required(*command, "file", "genesis file");
  command->callback([file, &context] {
    const auto genesis = node::load_genesis(*file);
    if (!genesis) return context.failed(genesis.error());
    show(context, genesis_json(*genesis), print_genesis);
  });
}

Result<json> adopt(const std::string& file, const std::string& directory,
                   const std::optional<std::string>& published) {
  TRY(const std::string text, read_json_file(file, ledger::kGenesisJsonBytesMax));
  TRY(const ledger::Genesis given, ledger::genesis_from_json(text, file));
  if (published && !is_same_fingerprint(*published, genesis_fingerprint(given))) {
    return fail(Errc::bad_argument, file +
                                        " has another fingerprint. Check what you typed; if it "
                                        "is right, tell the publisher and do not use the file");
  }
  TRY(const ledger::Genesis genesis, node::adopt_genesis(directory, text));
  json out = genesis_json(genesis);
  out["directory"] = directory;
  return out;
}

void add_adopt_command(CLI::App& group, Context& context) {
  auto* command =
      group.add_subcommand("adopt", "Put the genesis into the directory that `keys new` made");
  command->footer(
      "Copies the genesis and completes the profiles of the institution's persons. The node can\n"
      "then start. Refuses a genesis that lacks or changes this institution's public key file.\n\n"
      "Example:\n  baolian genesis adopt genesis.json hospital-a");
  const auto file = add_required(*command, "file", "genesis file");
  const auto directory = add_required(*command, "directory", "directory of the institution");
  const auto published = std::make_shared<std::string>();
  const CLI::Option* const option = command->add_option(
      "--fingerprint", *published, "the published one; refuses another genesis");
  command->callback([file, directory, published, option, &context] {
    show(context,
         adopt(*file, *directory, option->count() > 0 ? std::optional(*published) : std::nullopt),
         "{directory} belongs to the chain {name}\nfingerprint {fingerprint}\n");
  });
}

}  // namespace

void add_genesis_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "genesis", "The beginning of a network, from its public key files");
  add_build_command(*group, context);
  add_genesis_show_command(*group, context);
  add_adopt_command(*group, context);
}

}  // namespace baolian::cli
