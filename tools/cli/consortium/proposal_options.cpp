#include "cli/consortium/proposal_options.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "cli/consortium/founding_text.h"
#include "cli/consortium/member_request.h"
#include "cli/runtime/client.h"
#include "cli/runtime/json_form.h"
#include "cli/runtime/output.h"
#include "contracts/membership/pseudonym_state.h"
#include "contracts/parameters.h"
#include "contracts/rules.h"
#include "core/decimal.h"
#include "node/runtime/founding/admission.h"
#include "node/runtime/founding/institution_card.h"

namespace baolian::cli {
namespace {

using contracts::GovernanceChanges;
using contracts::Standing;
using nlohmann::json;

constexpr std::size_t kProposalJsonBytesMax = 1024 * 1024;

Result<void> add_nodes(const ProposalOptions& options, const GovernanceView& view,
                       GovernanceChanges& changes) {
  for (const std::string& file : options.add_node) {
    TRY(const node::InstitutionCard card, load_card(file));
    for (const ledger::Node& node : card.institution.nodes) {
      changes.nodes_added.push_back({card.institution.id, node, std::nullopt});
    }
  }
  if (options.replace.empty()) return ok();
  if (changes.nodes_added.size() != 1) {
    return fail(Errc::bad_argument,
                "--replace needs the new node: --add-node FILE, or a --file that adds one");
  }
  TRY(changes.nodes_added.front().replaces, view.find_node(options.replace));
  return ok();
}

/// The node's row, to change one of its values.
Result<contracts::NodeChange> present_node(const std::string& text, const GovernanceView& view) {
  contracts::NodeChange out;
  TRY(out.node, view.find_node(text));
  for (const json& row : view.answer.at("nodes")) {
    if (exact_text_at(row, "node") != out.node.hex()) continue;
    out.address = exact_text_at(row, "address");
    const std::string duty = exact_text_at(row, "duty");
    out.votes = duty == "votes" || duty == "syncs";
  }
  return out;
}

Result<void> change_nodes(const ProposalOptions& options, const GovernanceView& view,
                          GovernanceChanges& changes) {
  for (const std::string& text : options.move_node) {
    const std::size_t split = text.find('=');
    if (split == std::string::npos) {
      return fail(Errc::bad_argument, "--move-node is NODE=HOST:PORT");
    }
    TRY(contracts::NodeChange change, present_node(text.substr(0, split), view));
    change.address = text.substr(split + 1);
    changes.nodes_changed.push_back(std::move(change));
  }
  for (const bool votes : {true, false}) {
    for (const std::string& text : votes ? options.validator : options.observer) {
      TRY(contracts::NodeChange change, present_node(text, view));
      change.votes = votes;
      changes.nodes_changed.push_back(std::move(change));
    }
  }
  for (const std::string& text : options.remove_node) {
    TRY(changes.nodes_removed.emplace_back(), view.find_node(text));
  }
  std::sort(changes.nodes_removed.begin(), changes.nodes_removed.end());
  return ok();
}

Result<void> change_names(const ProposalOptions& options, const GovernanceView& view,
                          GovernanceChanges& changes) {
  for (const std::string& text : options.rename) {
    const std::size_t split = text.rfind('=');
    if (split == std::string::npos || split + 1 == text.size()) {
      return fail(Errc::bad_argument, "--rename is INSTITUTION=NAME");
    }
    contracts::InstitutionChange change;
    TRY(change.id, view.find_institution(text.substr(0, split)));
    change.name = text.substr(split + 1);
    if (const json* const row = view.institution(change.id)) {
      change.region = exact_text_at(*row, "region");
      for (const json& kind : row->at("kinds")) {
        const auto known = enum_from_name<ledger::InstitutionKind>(kind.get<std::string>());
        if (known) change.kinds.push_back(*known);
      }
    }
    std::sort(change.kinds.begin(), change.kinds.end());
    changes.changed.push_back(std::move(change));
  }
  return ok();
}

Result<void> change_standings(const ProposalOptions& options, const GovernanceView& view,
                              GovernanceChanges& changes) {
  const std::pair<const std::vector<std::string>&, Standing> kinds[] = {
      {options.leave, Standing::leaving},
      {options.suspend, Standing::suspended},
      {options.reinstate, Standing::active},
      {options.remove, Standing::removed}};
  for (const auto& [names, standing] : kinds) {
    for (const std::string& name : names) {
      TRY(const InstitutionId id, view.find_institution(name));
      changes.standings.push_back({id, standing});
    }
  }
  return ok();
}

Result<void> change_rules(const ProposalOptions& options, GovernanceChanges& changes) {
  for (const std::string& text : options.parameters) {
    const std::size_t split = text.find('=');
    const auto id = enum_from_name<contracts::ParameterId>(std::string_view(text).substr(0, split));
    const auto value =
        split == std::string::npos ? std::nullopt : parse_number(text.substr(split + 1));
    if (!id || !value) {
      return fail(Errc::bad_argument,
                  "--parameter is NAME=VALUE with a whole number; docs/reference/parameters.md has "
                  "the names");
    }
    changes.parameters.push_back({static_cast<std::uint16_t>(*id), *value});
  }
  std::sort(changes.parameters.begin(), changes.parameters.end());
  for (const std::string& text : options.attestors) {
    const auto kind = enum_from_name<ledger::InstitutionKind>(text);
    if (!kind) {
      return fail(Errc::bad_argument, "--attestors: no kind of institution is called " + text);
    }
    changes.attestor_kinds.push_back(*kind);
  }
  std::sort(changes.attestor_kinds.begin(), changes.attestor_kinds.end());
  return ok();
}

Result<void> change_version(const ProposalOptions& options, const GovernanceView& view,
                            GovernanceChanges& changes) {
  if (options.protocol_version == 0) return ok();
  const std::uint16_t present = view.epoch().protocol_version;
  if (options.protocol_version != present + 1) {
    return fail(
        Errc::bad_argument,
        fmt::format("--protocol-version: the network has version {}, and a vote raises it by one",
                    present));
  }
  changes.protocol_version = options.protocol_version;
  return ok();
}

/// Evaluators that stay keep their places, in whatever order they are named.
Result<std::vector<InstitutionId>> place_evaluators(std::vector<InstitutionId> named,
                                                    std::vector<InstitutionId> places) {
  if (places.empty()) return named;
  std::size_t free = 0;
  for (std::size_t place = 0; place < places.size(); ++place) {
    const auto stays = std::ranges::find(named, places[place]);
    if (stays == named.end()) {
      free = place;
    } else {
      named.erase(stays);
    }
  }
  if (named.size() != 1) {
    return fail(Errc::bad_argument,
                "--evaluators: name two of the present key holders ('baolian gov nodes') and one "
                "new one. For new keys alone, use --new-pseudonym-keys");
  }
  places[free] = named.front();
  return places;
}

Result<contracts::PseudonymChange> change_pseudonyms(const ProposalOptions& options,
                                                     const GovernanceView& view) {
  contracts::PseudonymChange out{{}, options.new_pseudonym_keys};
  if (options.evaluators.empty() && !out.new_keys) return out;
  if (!contracts::Rules{view.epoch().protocol_version}.has_evaluators) {
    return fail(Errc::bad_argument,
                "pseudonym key holders need protocol version 3, which a vote of its own brings: "
                "baolian gov upgrade");
  }
  if (options.evaluators.empty() && !view.evaluators().empty()) return out;
  if (options.evaluators.size() != contracts::kEvaluators) {
    return fail(Errc::bad_argument,
                "name three institutions as pseudonym key holders: --evaluators A,B,C");
  }
  for (const std::string& name : options.evaluators) {
    TRY(out.evaluators.emplace_back(), view.find_institution(name));
  }
  TRY(out.evaluators, place_evaluators(out.evaluators, view.evaluators()));
  return out;
}

/// The encoder ends the program for a list that is too long.
Result<void> check_lengths(const GovernanceChanges& changes) {
  std::string problem;
  const auto look = [&](const auto& field) {
    const auto& list = changes.*(field.member);
    if constexpr (kIsVector<std::remove_cvref_t<decltype(list)>>) {
      if (list.size() <= field.limits.max || !problem.empty()) return;
      problem =
          fmt::format("a proposal has room for {} of '{}' ({}), not for {}: make several proposals",
                      field.limits.max, field.name, field.meaning, list.size());
    }
  };
  visit_fields<GovernanceChanges>([&](const auto&... fields) { (look(fields), ...); });
  return problem.empty() ? ok() : fail(Errc::bad_argument, problem);
}

}  // namespace

std::shared_ptr<ProposalOptions> add_proposal_options(CLI::App& command) {
  auto out = std::make_shared<ProposalOptions>();
  command.add_option("--reason", out->reason,
                     "why, for the other institutions; everybody in the network can read it");
  command.add_option(
      "--add", out->add,
      "public key file of an institution that joins (baolian keys new); or up to 100 files of "
      "observers, or their folder");
  command.add_option("--add-node", out->add_node,
                     "public key file with a new node of an institution");
  command.add_option("--replace", out->replace, "node that the added one replaces");
  command.add_option("--remove-node", out->remove_node, "node that leaves");
  command.add_option("--move-node", out->move_node, "NODE=HOST:PORT: new address");
  command.add_option("--validator", out->validator, "node that shall vote");
  command.add_option("--observer", out->observer, "node that shall not vote any more");
  command.add_option("--rename", out->rename, "INSTITUTION=NAME: its new public name");
  command.add_option("--leave", out->leave, "institution that leaves and completes its claims");
  command.add_option("--suspend", out->suspend, "institution whose users may not sign");
  command.add_option("--reinstate", out->reinstate, "institution that is active again");
  command.add_option("--remove", out->remove, "institution that left or was suspended before");
  command.add_option("--member-keys", out->member_keys,
                     "file by 'baolian member new-keys', if the institution cannot do it itself");
  command.add_option("--parameter", out->parameters, "NAME=VALUE");
  command.add_option("--attestors", out->attestors, "kinds of institutions that attest consents")
      ->delimiter(',');
  command.add_option("--protocol-version", out->protocol_version,
                     "the next version of the rules; upgrade all nodes first");
  command
      .add_option("--evaluators", out->evaluators,
                  "A,B,C: the institutions that hold the keys of pseudonyms")
      ->delimiter(',');
  command.add_flag("--new-pseudonym-keys", out->new_pseudonym_keys,
                   "replace the keys of pseudonyms now, for example after a theft");
  command.add_option("--file", out->file, "changes as JSON (docs/spec/formats.md)");
  command.footer(
      "Institutions are named by their name or id, nodes by their key; the first digits suffice\n"
      "(baolian gov nodes). More than two thirds of the institutions with a validator must agree.\n"
      "Examples:\n"
      "  baolian gov propose --add third-hospital.card.json --reason \"joins in January\"\n"
      "  baolian gov propose --add-node new.card.json --replace 3f2a91 --reason \"lost its disk\"\n"
      "  baolian gov propose --parameter insurer_decide_ms=864000000");
  return out;
}

Result<contracts::MembershipPropose> read_proposal(const ProposalOptions& options,
                                                   const GovernanceView& view) {
  contracts::MembershipPropose out;
  out.reason = options.reason;
  if (out.reason.size() > 200) return fail(Errc::bad_argument, "--reason has more than 200 bytes");
  GovernanceChanges& changes = out.changes;
  if (!options.file.empty()) {
    TRY(changes, read_form<GovernanceChanges>(options.file, kProposalJsonBytesMax));
  }
  TRY(const auto cards, load_cards(options.add));
  node::admit_cards(cards, changes);
  TRY(add_nodes(options, view, changes));
  TRY(change_nodes(options, view, changes));
  TRY(change_names(options, view, changes));
  TRY(change_standings(options, view, changes));
  TRY(change_rules(options, changes));
  TRY(change_version(options, view, changes));
  TRY(out.pseudonyms, change_pseudonyms(options, view));
  for (const std::string& file : options.member_keys) {
    TRY(const MemberRequest request, read_member_request(file));
    changes.member_keys.push_back({request.institution, request.member.id,
                                   request.member.signing_key, request.member.encryption_key});
  }
  TRY(check_lengths(changes));
  if (changes == GovernanceChanges{} && !has_added_field(out)) {
    return fail(Errc::bad_argument, "name a change; 'baolian gov propose --help' lists them");
  }
  return out;
}

}  // namespace baolian::cli
