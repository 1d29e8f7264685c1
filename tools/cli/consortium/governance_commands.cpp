/// `gov`: proposals and votes on institutions, nodes and parameters; and `network card`.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "cli/consortium/governance_words.h"
#include "cli/consortium/proposal_options.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/institutions.h"
#include "cli/runtime/output.h"
#include "cli/runtime/route_command.h"
#include "cli/runtime/signed_operation.h"
#include "contracts/membership/membership.h"
#include "formats/input/table.h"
#include "ledger/json.h"
#include "node/consortium/administration/attention.h"
#include "node/consortium/administration/objections.h"
#include "node/consortium/governance/governance_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

void print_proposals(const json& answer) {
  const json proposals = answer.value("proposals", json::array());
  if (proposals.empty()) return fmt::print("there are no proposals\n");
  input::Table table({{"proposal"},
                      {"by"},
                      {"state"},
                      {"for"},
                      {"against"},
                      {"until (" + zone_text() + ")"},
                      {"reason"}});
  for (const json& one : proposals) {
    // The number that is needed today says nothing about an earlier vote.
    std::string approvals = std::to_string(one["approvals"].size());
    if (text_at(one, "outcome") == "open") {
      approvals += fmt::format(" of {}", number_at(answer, "approvals_needed"));
    }
    table.add_row({short_id(one["proposal"]), text_at(one, "by_name"), text_at(one, "outcome"),
                   approvals, fmt::format("{}", one["rejections"].size()),
                   table_time(number_at(one, "expires_ms")), text_at(one, "reason")});
  }
  fmt::print("{}", table.text());
  if (const std::uint64_t more = number_at(answer, "proposals_left_out")) {
    fmt::print("{} older proposals are not shown\n", more);
  }
}

void print_changes(const contracts::GovernanceChanges& changes,
                   const contracts::PseudonymChange& pseudonyms, const GovernanceView& view) {
  for (const auto& lines : {words_of(changes, view), words_of(pseudonyms, view)}) {
    for (const node::Words& line : lines) fmt::print("  {}\n", input::printable(line.en));
  }
  fmt::print("{}\n", strength_of(changes, view).text().en);
}

Result<void> show_proposal(Context& context, const std::string& text) {
  TRY(const auto view, read_governance(context));
  TRY(const auto id, view.find_proposal(text));
  const json& proposal = *view.proposal(id);
  if (context.json) {
    std::puts(proposal.dump(1).c_str());
    return ok();
  }
  TRY(const auto changes, node::changes_of(proposal));
  TRY(const auto pseudonyms,
      ledger::from_json_form<contracts::PseudonymChange>(proposal.at("pseudonyms")));
  fmt::print("proposal    {}\n", id.hex());
  print_filled(proposal, "by          {by_name}, {proposed_ms:time}\n");
  print_filled(proposal, "reason      {reason}\n");
  const std::string expired = exact_text_at(proposal, "expired_because");
  fmt::print("state       {}{}\n", text_at(proposal, "outcome"),
             expired.empty() ? "" : ": " + expired + "; propose it again");
  fmt::print("for         {}\n", input::printable(listed(proposal.at("approvals"), "-")));
  fmt::print("against     {}\n", input::printable(listed(proposal.at("rejections"), "-")));
  fmt::print("needed      {} of {} institutions with a validator, until {}\n\n",
             number_at(view.answer, "approvals_needed"), view.answer["voters"].size(),
             iso_time(number_at(proposal, "expires_ms")));
  print_changes(changes, pseudonyms, view);
  for (const node::Words& line : side_effects(changes, view)) fmt::print("{}\n", line.en);
  return ok();
}

bool is_connected_row(const json& row) { return row.value("connected", false); }
bool is_active_row(const json& row) { return exact_text_at(row, "standing") == "active"; }

void print_nodes(const json& answer) {
  const json nodes = node::ranked_rows(answer, "nodes", "institution_name", [](const json& row) {
    if (is_connected_row(row)) return 2;
    return exact_text_at(row, "duty") == "observes" ? 1 : 0;
  });
  const json all = node::ranked_rows(answer, "institutions", "name", [](const json& row) {
    if (is_active_row(row)) return 1;
    return exact_text_at(row, "standing") == "removed" ? 2 : 0;
  });
  fmt::print("{} of {} nodes are connected; {} of {} institutions are active\n\n",
             std::count_if(nodes.begin(), nodes.end(), is_connected_row), nodes.size(),
             std::count_if(all.begin(), all.end(), is_active_row), all.size());
  input::Table table({{"node"}, {"institution"}, {"address"}, {"duty"}, {"connected"}});
  for (const json& one : nodes) {
    table.add_row({exact_text_at(one, "node").substr(2, 12), text_at(one, "institution_name"),
                   text_at(one, "address"), text_at(one, "duty"),
                   one.value("connected", false) ? "yes" : "no"});
  }
  fmt::print("{}\n", table.text());
  input::Table institutions({{"institution"}, {"name"}, {"standing"}, {"region"}});
  for (const json& one : all) {
    institutions.add_row({short_id(one["institution"]), text_at(one, "name"),
                          text_at(one, "standing"), text_at(one, "region")});
  }
  fmt::print("{}\nepoch {}, protocol version {}\n", institutions.text(), number_at(answer, "epoch"),
             number_at(answer, "protocol_version"));
  json names = json::array();
  for (const json& one : answer.value("evaluators", json::array())) {
    names.push_back(text_at(one, "name"));
  }
  if (!names.empty()) fmt::print("pseudonym key holders: {}\n", listed(names, ""));
}

/// "30 d", "10 min": the largest unit without a remainder.
std::string duration_words(std::uint64_t ms) {
  constexpr std::pair<std::uint64_t, std::string_view> kUnits[] = {
      {86'400'000, "d"}, {3'600'000, "h"}, {60'000, "min"}, {1'000, "s"}};
  for (const auto& [unit_ms, name] : kUnits) {
    if (ms != 0 && ms % unit_ms == 0) return fmt::format("{} {}", ms / unit_ms, name);
  }
  return fmt::format("{} ms", ms);
}

void print_parameters(const json& answer) {
  input::Table table({{"parameter"}, {"value"}, {"in words"}, {"default"}});
  for (const json& one : answer.value("parameters", json::array())) {
    const std::string name = exact_text_at(one, "name");
    const std::uint64_t value = number_at(one, "value");
    const std::uint64_t usual = number_at(one, "default");
    if (name.empty() && value == usual) continue;  // the weight of an operation
    table.add_row({name.empty() ? fmt::format("{}", number_at(one, "id")) : name,
                   fmt::format("{}", value), name.ends_with("_ms") ? duration_words(value) : "",
                   fmt::format("{}", usual)});
  }
  fmt::print("{}", table.text());
}

/// Refuses harmful changes, warns of side effects, and asks for a second confirmation if the
/// validators that are connected now could not go on.
Result<void> check_changes(const Context& context, const contracts::GovernanceChanges& changes,
                           const GovernanceView& view, bool is_confirmed) {
  TRY(const Profile profile, context.profile());
  const auto objection = node::objection_to_vote(profile.institution, changes, view);
  for (const node::Words& line : side_effects(changes, view)) {
    fmt::print(stderr, "warning: {}\n", line.en);
  }
  if (!objection || (objection->may_confirm && is_confirmed)) return ok();
  return fail(
      Errc::bad_argument,
      objection->why.en + (objection->may_confirm ? ". If you want that, add --confirm" : ""));
}

Result<void> propose(Context& context, ProposalOptions options, bool is_confirmed) {
  TRY(const auto view, read_governance(context));
  // The chain does not know the short names that profiles have.
  const auto resolved = [&](const std::string& name) -> std::string {
    if (view.find_institution(name)) return name;
    const auto id = find_institution(context, name);
    return id ? id->hex() : name;
  };
  for (auto* names : {&options.evaluators, &options.leave, &options.suspend, &options.reinstate,
                      &options.remove}) {
    for (std::string& name : *names) name = resolved(name);
  }
  for (std::string& text : options.rename) {
    const std::size_t split = text.rfind('=');
    if (split != std::string::npos) text = resolved(text.substr(0, split)) + text.substr(split);
  }
  TRY(const auto content, read_proposal(options, view));
  TRY(check_changes(context, content.changes, view, is_confirmed));
  show(context, send_signed(context, content), [&](const json& answer) {
    print_changes(content.changes, content.pseudonyms, view);
    print_filled(answer, "proposed in block {height:d}. See 'baolian gov list'.\n");
  });
  return ok();
}

enum class Vote : std::uint8_t { approve, reject, withdraw };

Result<void> vote(Context& context, const std::string& text, Vote how, bool is_confirmed) {
  TRY(const auto view, read_governance(context));
  TRY(const auto id, view.find_proposal(text));
  if (how == Vote::approve) {
    TRY(const auto changes, node::changes_of(*view.proposal(id)));
    TRY(check_changes(context, changes, view, is_confirmed));
  }
  const auto answer =
      how == Vote::approve  ? send_signed(context, contracts::MembershipApprove{{}, id})
      : how == Vote::reject ? send_signed(context, contracts::MembershipReject{{}, id})
                            : send_signed(context, contracts::MembershipWithdraw{{}, id});
  show(context, answer, [&](const json& done) {
    fmt::print("{} in block {}\n", how == Vote::withdraw ? "withdrawn" : "voted",
               number_at(done, "height"));
  });
  return ok();
}

void add_votes(CLI::App& group, Context& context) {
  const auto add = [&](const char* name, const char* what, Vote how) {
    auto id = std::make_shared<std::string>();
    auto confirm = std::make_shared<bool>(false);
    auto* command = group.add_subcommand(name, what);
    command->add_option("proposal", *id, "its id or the first digits of it")->required();
    if (how == Vote::approve) {
      command->add_flag("--confirm", *confirm,
                        "also if the network would stand still, or a node may not follow");
    }
    command->footer(fmt::format(
        "Example:\n  baolian --profile profiles/hospital-a-security.json gov {} 3f2a91", name));
    on_run(*command, context,
           [&context, id, confirm, how] { return vote(context, *id, how, *confirm); });
  };
  add("approve", "Vote for a proposal, as security administrator", Vote::approve);
  add("reject", "Vote against a proposal, as security administrator", Vote::reject);
  add("withdraw", "Take back a proposal of your own institution", Vote::withdraw);
}

Result<json> write_card(const Context& context, const std::string& file) {
  TRY(auto client, context.connect());
  TRY(const auto card, client.request_text("GET", "/v1/network/card"));
  TRY(write_text_file(file, card));
  return json{{"file", file}};
}

void add_network_card(CLI::App& app, Context& context) {
  auto* command = app.get_subcommand("network")->add_subcommand(
      "card", "Write the present nodes with proofs, for a node that joins or was away for long");
  auto* file = add_action<std::string>(*command, context, write_card, [](const json& answer) {
    fmt::print("written to {}\n", exact_text_at(answer, "file"));
  });
  command->add_option("file", *file, "where to write it")->required();
  command->footer(
      "The node reads it if its configuration has network_card = \"FILE\".\n"
      "Example:\n  baolian --profile profiles/hospital-a-system.json network card network.json");
}

}  // namespace

void add_governance_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "gov", "Propose and vote on institutions, nodes and parameters");
  add_command<v1::ShowGovernance>(*group, context, {"list", "Proposals and their votes"},
                                  print_proposals);
  auto* show_one = group->add_subcommand("show", "What a proposal changes, in words");
  const auto id = add_required(*show_one, "proposal", "its id or the first digits of it");
  on_run(*show_one, context, [&context, id] { return show_proposal(context, *id); });
  add_command<v1::ShowGovernance>(
      *group, context, {"nodes", "Nodes, institutions and pseudonym key holders of the network"},
      print_nodes);
  auto* parameters = group->add_subcommand(
      "parameters", "Present durations and limits, which 'gov propose --parameter' changes");
  parameters->callback([&context] {
    const auto view = read_governance(context);
    if (!view) return context.failed(view.error());
    show(context, json{{"parameters", view->answer.value("parameters", json::array())}},
         print_parameters);
  });
  auto* command = group->add_subcommand(
      "propose", "Propose changes, as security administrator; this is also your vote for them");
  auto options = add_proposal_options(*command);
  const auto confirm = add_switch(
      *command, "--confirm", "also if the network would stand still, or a node may not follow");
  on_run(*command, context,
         [&context, options, confirm] { return propose(context, *options, *confirm); });
  add_votes(*group, context);
  add_node_renewal(*group, context);
  add_upgrade_command(*group, context);
  add_network_card(app, context);
}

}  // namespace baolian::cli
