/// New keys for a node and its programs (`member renew-programs`, `gov renew-node`).
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>
#include <set>
#include <thread>

#include "cli/consortium/governance_words.h"
#include "cli/consortium/member_keys.h"
#include "cli/runtime/client.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/json_form.h"
#include "cli/runtime/output.h"
#include "cli/runtime/signed_operation.h"
#include "formats/input/table.h"
#include "ledger/json.h"
#include "net/tls_identity.h"
#include "node/consortium/maintenance/stopped_node.h"
#include "node/runtime/base/config.h"
#include "node/runtime/base/genesis_file.h"
#include "node/runtime/base/node_keys.h"
#include "node/runtime/base/stored_members.h"

namespace baolian::cli {
namespace {

using nlohmann::json;
namespace key_name = node::key_name;

struct RenewalOptions {
  std::string config;
  std::string file;
  std::string reason = "new keys";
  bool is_validator = false;
  bool finish = false;
  bool confirm = false;
};

/// The keystore of the institution's node, and the one with new keys if a renewal is under way.
struct NodeKeystore {
  node::Config config;
  crypto::Secret passphrase;
  crypto::Keystore keystore;
  std::optional<crypto::Keystore> next;

  std::string next_file() const { return config.keystore_file + ".next"; }
};

Result<NodeKeystore> open_node(const std::string& config_file) {
  NodeKeystore out;
  TRY(out.config, node::load_config(config_file));
  TRY(out.passphrase, read_node_passphrase(out.config));
  TRY(out.keystore, crypto::Keystore::load(out.config.keystore_file, out.passphrase));
  std::error_code error;
  if (!std::filesystem::exists(out.next_file(), error)) return out;
  TRY(out.next, crypto::Keystore::load(out.next_file(), out.passphrase));
  return out;
}

PublicKey key_of(const crypto::Secret& seed) { return crypto::make_signer(seed)->public_key(); }

PublicKey node_key(const crypto::Keystore& keystore) {
  return key_of(*keystore.find(key_name::kConsensus));
}

// ------------------------------------------------------------------ member renew-programs

/// The first free number for a replaced encryption key.
std::string old_key_name(const crypto::Keystore& keystore) {
  for (std::size_t number = 1;; ++number) {
    std::string name = std::string(key_name::kOldVaultEncryption) + std::to_string(number);
    if (keystore.find(name) == nullptr) return name;
  }
}

/// New keys of the programs. Deliveries that are under way are sealed to the old encryption key, so
/// the keystore keeps it.
Result<crypto::Keystore> with_new_programs(const crypto::Keystore& old) {
  TRY(crypto::Keystore out, with_new_seeds(old, [](const std::string& name) {
        return name == key_name::kVaultEncryption || name.starts_with("member/");
      }));
  TRY(const crypto::Secret* replaced, old.require(key_name::kVaultEncryption));
  TRY(out.add(old_key_name(old), replaced->clone()));
  if (old.find(key_name::kFoundingGateway) == nullptr) {
    TRY(const crypto::Secret* gateway, old.require(key_name::kGateway));
    TRY(out.add(std::string(key_name::kFoundingGateway), gateway->clone()));
  }
  return out;
}

/// The operations that register the new keys, except those that the chain has already.
Result<std::vector<contracts::MembershipRotateKey>> missing_rotations(const crypto::Keystore& old,
                                                                      const crypto::Keystore& next,
                                                                      const json& members) {
  std::map<std::string, MemberId> ids;  // by key, and by name in the keystore
  for (const json& row : members.value("members", json::array())) {
    TRY(const MemberId id, MemberId::from_hex_text(exact_text_at(row, "member")));
    ids[exact_text_at(row, "key")] = id;
    ids[exact_text_at(row, "program")] = id;
  }
  TRY(const crypto::Secret* encryption, next.require(key_name::kVaultEncryption));
  const EncryptionKey encryption_key = crypto::make_encryption_key_pair(*encryption).public_key;
  std::vector<contracts::MembershipRotateKey> out;
  for (const auto& entry : old.entries()) {
    if (!entry.name.starts_with("member/")) continue;
    TRY(const crypto::Secret* seed, next.require(entry.name));
    if (ids.contains(key_of(*seed).hex())) continue;
    // A keystore from a backup can have a key that was replaced since.
    auto id = ids.find(key_of(entry.secret).hex());
    if (id == ids.end()) id = ids.find(entry.name);
    if (id == ids.end()) {
      return fail(Errc::not_found, "no user of this institution has the key '" + entry.name +
                                       "': is this the keystore of another institution?");
    }
    out.push_back({{}, id->second, key_of(*seed), encryption_key, false});
  }
  return out;
}

/// Continues after an interruption: some keys may be registered already.
Result<json> renew_programs(const Context& context, const std::string& config_file) {
  TRY(NodeKeystore node, open_node(config_file));
  if (node.next && node_key(*node.next) != node_key(node.keystore)) {
    return fail(Errc::already_exists, "a new key of the node is under way (" + node.next_file() +
                                          "): finish that first with 'baolian gov renew-node'");
  }
  TRY(const json members, context.get("/v1/members"));
  if (!node.next) {
    TRY(node.next, with_new_programs(node.keystore));
    TRY(missing_rotations(node.keystore, *node.next, members));
    TRY(node.next->save_new(node.next_file(), node.passphrase, node.keystore.cost()));
  }
  TRY(const auto operations, missing_rotations(node.keystore, *node.next, members));
  json answer;
  for (const auto& operation : operations) {
    TRY(answer, send_signed(context, operation));
  }
  TRY(take_next_keystore(node.config.keystore_file));
  answer["renewed"] = operations.size();
  return answer;
}

// ------------------------------------------------------------------ gov renew-node

bool has_connection(const GovernanceView& view, const PublicKey& own) {
  const json& nodes = view.answer.at("nodes");
  return std::any_of(nodes.begin(), nodes.end(), [&](const json& row) {
    return row.value("connected", false) && exact_text_at(row, "node") != own.hex();
  });
}

/// Addresses of nodes that have a new key and do not use it yet. They can restart at any moment, so
/// they go first if their new key is smaller than `next`; otherwise they wait for this one.
std::set<std::string> restart_first(const GovernanceView& view, const PublicKey& next) {
  std::set<std::string> out;
  for (const json& row : view.answer.at("nodes")) {
    const bool is_new = exact_text_at(row, "duty") == "syncs";
    if (is_new && exact_text_at(row, "node") < next.hex()) out.insert(text_at(row, "address"));
  }
  return out;
}

/// The new key of a validator can vote only after a block, which the others must make alone. One
/// that has just connected counts after a moment. `restarting`: as restart_first().
Result<void> check_others(const Context& context, bool is_confirmed,
                          const std::set<std::string>& restarting = {}) {
  constexpr int kTries = 10;
  constexpr auto kTryEvery = std::chrono::milliseconds(500);
  if (is_confirmed) return ok();
  TRY(ApiClient client, context.connect());
  std::string missing;
  for (int i = 0; i < kTries; ++i) {
    if (i > 0) std::this_thread::sleep_for(kTryEvery);
    TRY(const json status, client.request_json("GET", "/v1/status"));
    if (text_at(status, "role") != "validator") return ok();
    std::uint64_t voting = 0;
    missing.clear();
    for (const json& peer : status.at("peers")) {
      if (!peer.value("validator", false)) continue;
      std::string why =
          peer.value("connected", false) ? exact_text_at(peer, "no_vote_because") : "not connected";
      if (why.empty() && restarting.contains(text_at(peer, "address"))) {
        why = "it has a new key too, and restarts first";
      }
      voting += why.empty() ? 1U : 0U;
      if (!why.empty()) missing += fmt::format(" {} ({}).", text_at(peer, "name"), why);
    }
    if (voting >= number_at(status, "quorum")) return ok();
  }
  return fail(
      Errc::bad_argument,
      "the network would stand still: the old key would be gone, and the new one can vote "
      "only after a block of the others, who are too few." +
          (missing.empty() ? " Add a validator first." : " Wait for the missing ones:" + missing) +
          " To do it all the same, add --confirm");
}

/// Makes KEYSTORE.next with new keys of the node, unless there is one.
Result<void> make_next(NodeKeystore& node) {
  if (node.next) return ok();
  TRY(node.next, with_new_seeds(node.keystore, [](const std::string& name) {
        return name == key_name::kConsensus || name == key_name::kTls;
      }));
  return node.next->save_new(node.next_file(), node.passphrase, node.keystore.cost());
}

/// The node with the keys in node.next.
Result<contracts::NodeAddition> next_node(const NodeKeystore& node, std::string address,
                                          bool votes) {
  contracts::NodeAddition out;
  out.institution = node.config.institution;
  out.node.consensus_key = node_key(*node.next);
  out.node.address = std::move(address);
  out.node.votes = votes;
  TRY(const crypto::Secret* tls, node.next->require(key_name::kTls));
  TRY(const PublicKey tls_key, net::mesh_public_key(*tls));
  TRY(out.node.tls_pin, net::mesh_pin(tls_key));
  return out;
}

/// For a node whose keystore is older than its last new key: the others refuse it, so another
/// institution proposes the new keys.
Result<json> write_proposal(const RenewalOptions& options) {
  TRY(NodeKeystore node, open_node(options.config));
  TRY(const ledger::Genesis genesis, node::load_genesis(node.config.genesis_file));
  TRY(const auto institutions, node::stored_members(node.config.data_directory, genesis));
  const auto home = std::find_if(institutions.begin(), institutions.end(), [&](const auto& one) {
    return one.id == node.config.institution && !one.nodes.empty();
  });
  if (home == institutions.end()) {
    return fail(Errc::not_found, "the chain on this machine has no node of this institution");
  }
  // The chain may end before the key was replaced, or after it.
  const PublicKey own = node_key(node.keystore);
  auto present = std::find_if(home->nodes.begin(), home->nodes.end(),
                              [&](const auto& one) { return one.consensus_key == own; });
  if (present == home->nodes.end()) present = home->nodes.begin();
  TRY(make_next(node));
  contracts::GovernanceChanges changes;
  TRY(const contracts::NodeAddition addition,
      next_node(node, present->address, options.is_validator || present->votes));
  changes.nodes_added = {addition};
  TRY(write_form(options.file, changes));
  return json{
      {"step", "written"}, {"file", options.file}, {"node", addition.node.consensus_key.hex()}};
}

/// Sends the proposal for the keys in node.next.
Result<json> propose_node(const Context& context, const NodeKeystore& node,
                          const GovernanceView& view, const RenewalOptions& options) {
  const json* const row = view.node(node_key(node.keystore));
  if (row == nullptr) return fail(Errc::not_found, "the keystore's node is not in the network");
  TRY(contracts::NodeAddition addition,
      next_node(node, exact_text_at(*row, "address"),
                options.is_validator || exact_text_at(*row, "duty") != "observes"));
  addition.replaces = node_key(node.keystore);
  for (const json& one : view.answer.at("proposals")) {
    const auto changes = ledger::from_json_form<contracts::GovernanceChanges>(one.at("changes"));
    if (exact_text_at(one, "outcome") != "open" || !changes || changes->nodes_added.size() != 1 ||
        changes->nodes_added.front().replaces != addition.replaces ||
        exact_text_at(one, "by") != addition.institution.hex()) {
      continue;
    }
    return fail(Errc::already_exists,
                fmt::format("proposal {0} has another new key of this node. If that key is lost, "
                            "run 'baolian gov withdraw {0}' first",
                            short_id(one["proposal"])));
  }
  contracts::MembershipPropose content;
  content.reason = options.reason;
  content.changes.nodes_added = {addition};
  content.changes.nodes_removed = view.successors(*addition.replaces);  // their keys were lost
  TRY(json answer, send_signed(context, content));
  answer["node"] = addition.node.consensus_key.hex();
  answer["step"] = "proposed";
  return answer;
}

/// The newest proposal that adds this node; null if there is none.
const json* proposal_of(const GovernanceView& view, const PublicKey& added) {
  const json* out = nullptr;
  for (const json& one : view.answer.at("proposals")) {
    const auto changes = ledger::from_json_form<contracts::GovernanceChanges>(one.at("changes"));
    if (!changes || changes->nodes_added.size() != 1) continue;
    if (changes->nodes_added.front().node.consensus_key != added) continue;
    if (out == nullptr || number_at(one, "proposed_ms") > number_at(*out, "proposed_ms")) {
      out = &one;
    }
  }
  return out;
}

/// Does the next step of a renewal: each call finds out how far it is.
Result<json> renew_node(const Context& context, const RenewalOptions& options) {
  TRY(NodeKeystore node, open_node(options.config));
  TRY(const GovernanceView view, read_governance(context));
  const PublicKey own = node_key(node.keystore);
  const json* const own_row = view.node(own);
  if (!node.next && own_row != nullptr && exact_text_at(*own_row, "duty") == "syncs") {
    return json{{"step", "syncing"}, {"node", own.hex()}};
  }
  if (node.next && node_key(*node.next) == own) {
    return fail(
        Errc::already_exists,
        node.next_file() +
            " has new keys of the node's service accounts: finish that first with 'baolian member "
            "renew-programs'");
  }
  // The others end the connections of a replaced observer before it gets the block that says so.
  const bool is_cut_off = own_row != nullptr && exact_text_at(*own_row, "duty") == "observes" &&
                          !has_connection(view, own);
  if (node.next && (is_cut_off || view.node(node_key(*node.next)) != nullptr)) {
    TRY(check_others(context, options.confirm, restart_first(view, node_key(*node.next))));
    TRY(take_next_keystore(node.config.keystore_file));
    return json{{"step", "installed"}, {"keystore", node.config.keystore_file}};
  }
  const json* const proposal = node.next ? proposal_of(view, node_key(*node.next)) : nullptr;
  const std::string outcome = proposal == nullptr ? "" : exact_text_at(*proposal, "outcome");
  if (outcome == "open" || outcome == "approved") {
    return json{{"step", outcome == "open" ? "voting" : "waiting"},
                {"proposal", proposal->at("proposal")},
                {"approvals", proposal->at("approvals")},
                {"approvals_needed", view.answer.at("approvals_needed")}};
  }
  TRY(check_others(context, options.confirm));
  TRY(make_next(node));
  return propose_node(context, node, view, options);
}

/// For a stopped node, which cannot be asked. With a key that the chain does not have, the node
/// would only wait for blocks.
Result<json> finish_stopped(const RenewalOptions& options) {
  TRY(const NodeKeystore node, open_node(options.config));
  if (node.next && !options.confirm) {
    TRY(const crypto::Secret* seed, node.keystore.require(key_name::kConsensus));
    TRY(const bool is_known,
        node::chain_has_node(node.config, crypto::make_signer(*seed), node_key(*node.next)));
    if (!is_known) {
      return fail(Errc::rejected,
                  "the chain on this machine does not have the new key: its proposal is not "
                  "applied, or the node lacks the newest blocks. Start the node with its old keys "
                  "and see 'baolian gov list'");
    }
  }
  TRY(take_next_keystore(node.config.keystore_file));
  return json{{"step", "installed"}, {"keystore", node.config.keystore_file}};
}

Result<json> do_step(const Context& context, const RenewalOptions& options) {
  if (options.finish) return finish_stopped(options);
  return options.file.empty() ? renew_node(context, options) : write_proposal(options);
}

void print_step(const json& answer) {
  const std::string step = exact_text_at(answer, "step");
  if (step == "installed") {
    return fmt::print(
        "the node has its new keys: restart it (systemctl restart baoliand). It votes again by "
        "itself when it has all blocks. Then make a backup.\n");
  }
  if (step == "syncing") {
    return fmt::print(
        "the chain has this node's new key. If the node was not restarted since, restart it. It "
        "votes by itself when it has all blocks.\n");
  }
  if (step == "waiting") {
    return fmt::print("approved; it is applied after another change. Then run this again.\n");
  }
  if (step == "written") {
    return print_filled(answer,
                        "written to {file}. Another institution sends it: 'gov propose --file FILE "
                        "--replace NODE', where NODE is the node's lost key in 'gov nodes'. When "
                        "it is approved, run this again with --finish --confirm.\n");
  }
  if (step == "proposed") {
    print_filled(answer, "proposed in block {height:d}. ");
  } else {
    fmt::print("{} of {} institutions have approved proposal {}: {}. ", answer["approvals"].size(),
               number_at(answer, "approvals_needed"), short_id(answer["proposal"]),
               input::printable(listed(answer["approvals"])));
  }
  fmt::print("When the others have approved (gov approve), run this again.\n");
}

}  // namespace

void add_program_renewal(CLI::App& member_group, Context& context) {
  auto* command = member_group.add_subcommand(
      "renew-programs",
      "New keys for the service accounts of the institution's node, as security "
      "administrator on the node's machine");
  const auto config = add_required(*command, "--config", "the node's configuration");
  command->footer(
      "Restart the node at once: claims wait until then. The old keys end after ten minutes.\n"
      "Example:\n  baolian --profile security.json member renew-programs --config node.toml");
  command->callback([&context, config] {
    show(context, renew_programs(context, *config),
         "{renewed:d} keys are new. Restart the node now: claims wait until then.\n");
  });
}

void add_node_renewal(CLI::App& governance_group, Context& context) {
  auto* command = governance_group.add_subcommand(
      "renew-node",
      "A new consensus and TLS key for the institution's node: after a lost disk, "
      "after a theft, or as a routine");
  auto* options = add_action<RenewalOptions>(*command, context, do_step, print_step);
  command->add_option("--config", options->config, "the node's configuration")->required();
  command->add_option("--reason", options->reason, "why, for the other institutions");
  command->add_flag("--validator", options->is_validator,
                    "the node observes now and shall vote, as after an emergency plan");
  command->add_flag("--finish", options->finish,
                    "the node is stopped: use the new keys, if the chain has them");
  command->add_option("--file", options->file,
                      "the others refuse the node, because its keystore is an older copy: write "
                      "the proposal into this file, for another institution");
  command->add_flag("--confirm", options->confirm,
                    "also if the network would stand still, or the chain lacks the new keys");
  command->footer(
      "Run the same command again after each step; it says what comes next:\n"
      "1. it makes keys and proposes them\n"
      "2. the other institutions approve (gov approve)\n"
      "3. it gives the node its new keys; restart the node\n"
      "The node then observes until it has all blocks, and votes again by itself.\n"
      "Example:\n"
      "  baolian --profile security.json gov renew-node --config node.toml --reason routine");
}

}  // namespace baolian::cli
