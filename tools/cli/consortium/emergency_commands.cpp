/// `baolian emergency`: the chain goes on after more validators were lost than it tolerates. The
/// commands work on files that institutions pass on.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdio>

#include "cli/consortium/member_keys.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/json_form.h"
#include "cli/runtime/output.h"
#include "core/file.h"
#include "crypto/suite.h"
#include "ledger/members.h"
#include "node/consortium/maintenance/emergency.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kPlanBytesMax = 1024 * 1024;

struct Arguments {
  std::vector<std::string> reports;
  std::string file;  ///< the plan or the block
  std::string config;
  std::string output;
  std::string keystore;
  std::string passphrase_file;
};

Result<node::EmergencyBlock> read_block_file(const std::string& path) {
  TRY(const Bytes bytes, files::read_file(path));
  auto out = decode<node::EmergencyBlock>(bytes);
  if (!out) return fail(out.error().code, path + " is no file of 'baolian emergency block'");
  for (const PublicKey& key : out->epoch.validators) TRY(crypto::select_suite_of(key, path));
  return out;
}

Result<node::PlanFile> read_plan_file(const std::string& path) {
  TRY(node::PlanFile out, read_form<node::PlanFile>(path, kPlanBytesMax));
  for (const node::SignedReport& one : out.reports)
    TRY(crypto::select_suite_of(one.report.node, path));
  return out;
}

Result<crypto::Secret> passphrase_of(const node::Config& config, const Arguments& arguments) {
  if (!arguments.passphrase_file.empty()) return read_passphrase_file(arguments.passphrase_file);
  return read_node_passphrase(config);
}

Result<json> report(const Arguments& arguments) {
  TRY(const node::Config config, node::load_config(arguments.config));
  TRY(const crypto::Secret passphrase, passphrase_of(config, arguments));
  TRY(const node::SignedReport done, node::report_survivor(config, passphrase));
  TRY(write_form(arguments.output, done));
  return json{{"file", arguments.output},
              {"height", done.report.height.value},
              {"epoch", done.report.epoch.epoch.value}};
}

json describe(const node::PlanFile& plan, const std::string& file) {
  json survivors = json::array();
  for (const node::SignedReport& one : plan.reports) {
    survivors.push_back({{"institution", one.report.name}, {"height", one.report.height.value}});
  }
  return {{"file", file},
          {"height", plan.content.plan.height.value},
          {"epoch", plan.content.plan.epoch.value},
          {"survivors", survivors},
          {"signatures", plan.content.signatures.size()}};
}

Result<json> plan(const Arguments& arguments) {
  std::vector<node::SignedReport> reports;
  for (const std::string& file : arguments.reports) {
    TRY(reports.emplace_back(), read_form<node::SignedReport>(file, kPlanBytesMax));
    TRY(crypto::select_suite_of(reports.back().report.node, file));
  }
  TRY(const node::PlanFile made, node::make_plan(std::move(reports)));
  TRY(write_form(arguments.output, made));
  return describe(made, arguments.output);
}

Error no_vote_error() {
  return fail(Errc::not_authorized,
              "this signature would not count: only security administrators of institutions with a "
              "validator approve a plan. The plan is unchanged");
}

/// Without a chain, the genesis tells the voters, as long as it knows all validators.
Result<void> check_voter_by_genesis(const Profile& profile, const node::PlanFile& file) {
  TRY(const ledger::Genesis genesis, read_genesis(profile.genesis_file));
  const ledger::Members members = ledger::first_members(genesis);
  for (const PublicKey& validator : file.reports.front().report.epoch.validators) {
    const auto home = members.home_of(validator);
    if (home == nullptr || home->id == profile.institution) return ok();
  }
  return no_vote_error();
}

Result<json> approve_plan(const Context& context, const Arguments& arguments) {
  const std::string& file = arguments.file;
  TRY(node::PlanFile found, read_plan_file(file));
  TRY(node::check_plan(found));
  TRY(const Profile profile, context.profile());
  if (found.reports.front().report.chain_id != profile.chain_id) {
    return fail(Errc::wrong_chain, "the plan is of another network than the profile");
  }
  TRY(const std::unique_ptr<crypto::Signer> signer, context.signer());
  TRY(check_voter_by_genesis(profile, found));
  node::add_signature(found, *signer);
  json out = describe(found, file);
  if (!arguments.config.empty()) {
    TRY(const node::Config config, node::load_config(arguments.config));
    TRY(const node::PlanApprovals counted, node::count_approvals(config, found));
    if (std::ranges::count(counted.ignored, signer->public_key()) > 0) return no_vote_error();
    out.update({{"approvals", counted.institutions}, {"approvals_needed", counted.needed}});
  }
  TRY(node::bind_to_plan(profile.keystore_file, found.content.plan));
  TRY(write_form(file, found));
  return out;
}

json describe(const node::EmergencyBlock& block, const std::string& file) {
  return {{"file", file},
          {"height", block.certificate.vote.height.value},
          {"header_hash", block.certificate.vote.header_hash.hex()},
          {"signatures", block.certificate.signatures.size()},
          {"needed", block.signatures_needed()}};
}

Result<json> make_block(const Arguments& arguments) {
  TRY(const node::Config config, node::load_config(arguments.config));
  TRY(const crypto::Secret passphrase, passphrase_of(config, arguments));
  TRY(const node::PlanFile found, read_plan_file(arguments.file));
  // The key signs one block only, so that one must not get lost.
  const std::string probe = arguments.output + ".probe";
  TRY(files::replace_file(probe, {}));
  std::remove(probe.c_str());
  TRY(const node::EmergencyBlock block,
      node::make_emergency_block_on_disk(config, passphrase, found));
  TRY(files::replace_file(arguments.output, encode(block)));
  return describe(block, arguments.output);
}

Result<json> sign(const Arguments& arguments) {
  const std::string& file = arguments.file;
  TRY(node::EmergencyBlock block, read_block_file(file));
  node::Config config;
  if (!arguments.config.empty()) {
    TRY(config, node::load_config(arguments.config));
  }
  if (!arguments.keystore.empty()) config.keystore_file = arguments.keystore;
  if (config.keystore_file.empty()) {
    return fail(Errc::bad_argument, "name the validator's keystore: --config or --keystore");
  }
  TRY(const crypto::Secret passphrase, passphrase_of(config, arguments));
  TRY(node::sign_emergency_block_on_disk(block, config, passphrase));
  TRY(files::replace_file(file, encode(block)));
  return describe(block, file);
}

Result<json> install(const Arguments& arguments) {
  TRY(const node::EmergencyBlock block, read_block_file(arguments.file));
  TRY(const node::Config config, node::load_config(arguments.config));
  TRY(const Height height, node::install_emergency_block_on_disk(config, block));
  return json{{"height", height.value}};
}

void print_plan(const json& answer) {
  print_filled(answer,
               "{file} ends epoch {epoch:d} with block {height:d}. These validators go on:\n");
  for (const json& one : answer.at("survivors")) {
    print_filled(one, "  {institution} (has block {height:d})\n");
  }
  print_filled(answer,
               answer.contains("approvals")
                   ? "approved by {approvals:d} institutions, {approvals_needed:d} are needed\n"
                   : "{signatures:d} signatures; 'emergency approve --config' at a survivor "
                     "says how many of them count\n");
}

void print_block(const json& answer) {
  fmt::print("{}: block {} with hash {:.32}, {} of {} signatures\n", text_at(answer, "file"),
             number_at(answer, "height"), text_at(answer, "header_hash"),
             number_at(answer, "signatures"), number_at(answer, "needed"));
}

void add_config(CLI::App& command, Arguments* arguments, bool is_required = true) {
  auto* option = command.add_option("--config", arguments->config, "node.toml of the stopped node");
  if (is_required) option->required();
  command.add_option("--passphrase-file", arguments->passphrase_file,
                     "passphrase of the keystore, if the configuration names no file");
}

void add_plan_commands(CLI::App& group, Context& context) {
  auto* one = group.add_subcommand(
      "report", "End this validator's votes in this epoch and report its newest block");
  auto* reporting = add_action<Arguments>(*one, context, report,
                                          "{file}: newest block {height:d}. This node votes again "
                                          "after 'baolian emergency install'.\n");
  add_config(*one, reporting);
  one->add_option("-o,--output", reporting->output, "the report")->required();
  one->footer(
      "Stop the node first. Run this on every validator that is left.\nExample:\n"
      "  baolian emergency report --config /etc/baolian/node.toml -o hospital-a.report");

  auto* two = group.add_subcommand("plan", "Make the plan from the reports of all survivors");
  auto* planning = add_action<Arguments>(*two, context, plan, print_plan);
  two->add_option("reports", planning->reports, "files of 'emergency report'")->required();
  two->add_option("-o,--output", planning->output, "the plan")->required();
  two->footer("Example:\n  baolian emergency plan hospital-a.report insurer-a.report -o plan.json");

  auto* three = group.add_subcommand("approve", "Sign the plan, as security administrator");
  auto* approving = add_action<Arguments>(*three, context, approve_plan, print_plan);
  three->add_option("plan", approving->file, "collects the signatures; pass it on")->required();
  three->add_option("--config", approving->config,
                    "node.toml of a stopped survivor: counts the approvals by its chain");
  three->footer(
      "More than two thirds of the institutions with a validator must sign. A key signs only one\n"
      "plan in an epoch.\n"
      "Example:\n"
      "  baolian --profile hospital-a-security.json emergency approve plan.json");
}

void add_block_commands(CLI::App& group, Context& context) {
  auto* one = group.add_subcommand(
      "block", "Make the plan's block, on the survivor that has the newest block");
  auto* making = add_action<Arguments>(*one, context, make_block, print_block);
  one->add_option("plan", making->file, "the plan with its signatures")->required();
  add_config(*one, making);
  one->add_option("-o,--output", making->output, "the block")->required();
  one->footer(
      "Example:\n  baolian emergency block plan.json --config /etc/baolian/node.toml "
      "-o plan.block");

  auto* two = group.add_subcommand("sign", "Sign the block with a validator's key");
  auto* signing = add_action<Arguments>(*two, context, sign, print_block);
  two->add_option("block", signing->file, "collects the signatures; pass it on")->required();
  add_config(*two, signing, false);
  two->add_option("--keystore", signing->keystore, "keystore of a lost validator, from its backup");
  two->footer(
      "Survivors sign with --config. For lost validators, their institutions use backups.\n"
      "Example:\n  baolian emergency sign plan.block --keystore backup/node.keystore "
      "--passphrase-file pass");

  auto* three = group.add_subcommand("install", "Add the block to a survivor's chain");
  auto* installing = add_action<Arguments>(
      *three, context, install, "the chain ends with block {height:d} now; start the node\n");
  three->add_option("block", installing->file, "the block with all signatures")->required();
  add_config(*three, installing);
  three->footer(
      "Then start the node. Observers get the block from it.\nExample:\n"
      "  baolian emergency install plan.block --config /etc/baolian/node.toml");
}

}  // namespace

void add_emergency_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "emergency",
                          "Go on after more validators were lost than the network tolerates");
  group->footer(
      "The steps are in docs/spec/recovery.md, \"After the loss of too many validators\".");
  add_plan_commands(*group, context);
  add_block_commands(*group, context);
}

}  // namespace baolian::cli
