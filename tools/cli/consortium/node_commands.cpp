#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>

#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "cli/runtime/route_command.h"
#include "formats/input/table.h"
#include "node/consortium/administration/attention.h"
#include "node/consortium/administration/status_api.h"

namespace baolian::cli {
namespace {

/// PBFT: the view and its primary. Raft: the term and its leader, if this node knows one.
std::string agreement_line(const nlohmann::json& status) {
  const bool is_own = status.value("is_primary", false);
  const bool is_validator = text_at(status, "role") == "validator";
  const auto leader = status.find("leader");
  const bool is_known = leader != status.end() && leader->is_string();
  const std::string name = is_known ? leader->get<std::string>() : "";
  if (text_at(status, "consensus") == "raft") {
    // Only validators take part in elections: an observer never knows the term.
    const std::string who = is_own     ? "this node leads"
                            : is_known ? "led by " + name
                                       : "no leader is known here";
    return is_validator ? fmt::format("term        {}, {}", number_at(status, "term"), who)
                        : std::string("term        known to validators only");
  }
  const bool left = is_validator && !status.value("active", true);
  const std::string who = is_own     ? ", this node is the primary"
                          : is_known ? ", primary " + name
                                     : "";
  return fmt::format("view        {}{}{}", number_at(status, "view"), who,
                     left ? ", left; waiting for the next view" : "");
}

/// How far the others are, and what the peer's clock shows.
std::string peer_height(const nlohmann::json& peer) {
  const auto height = peer.find("height");
  return height != peer.end() && height->is_number() ? height->dump() : "-";
}

std::string peer_clock(const nlohmann::json& peer) {
  const auto apart = peer.find("clock_difference_ms");
  if (apart == peer.end() || !apart->is_number()) return "-";
  return fmt::format("{:+} ms", apart->get<std::int64_t>());
}

/// Whether its votes count now; "-" for an observer.
std::string peer_vote(const nlohmann::json& peer) {
  if (!peer.value("validator", false)) return "-";
  return exact_text_at(peer, "no_vote_because").empty() ? "yes" : "no";
}

std::string peer_link(const nlohmann::json& peer) {
  std::string route = exact_text_at(peer, "route");
  if (route == "relayed") return "via " + text_at(peer, "relay");
  std::ranges::replace(route, '_', ' ');
  return route.empty() || route == "none" ? "-" : input::printable(route);
}

void print_peers(const nlohmann::json& status) {
  const nlohmann::json peers = node::ranked_peers(status);
  fmt::print("{} of {} other nodes answer\n",
             std::count_if(peers.begin(), peers.end(), node::peer_answers), peers.size());
  input::Table table(
      {{"peer"}, {"connected"}, {"votes"}, {"height"}, {"clock"}, {"version"}, {"link"}});
  for (const auto& peer : peers) {
    const bool is_connected = peer.value("connected", false);
    const bool answers = node::peer_answers(peer);
    table.add_row({text_at(peer, "name"),
                   answers        ? "yes"
                   : is_connected ? "silent"
                                  : "no",
                   peer_vote(peer), peer_height(peer), peer_clock(peer), text_at(peer, "version"),
                   peer_link(peer)});
  }
  fmt::print("{}", table.text());
  if (!status.contains("shared_relays")) return;
  fmt::print("every firewall allows: {}\n", input::printable(listed(status["shared_relays"])));
}

/// Only those that have work or had an error.
void print_controllers(const nlohmann::json& status) {
  const std::uint64_t now = number_at(status, "time_ms");
  const auto age = [now](const nlohmann::json& one, const char* name) {
    const std::uint64_t s = (now - std::min(now, number_at(one, name))) / 1'000;
    return s < 120     ? fmt::format("{} s", s)
           : s < 7'200 ? fmt::format("{} min", s / 60)
                       : fmt::format("{} h", s / 3'600);
  };
  std::string lines;
  for (const auto& one : status.value("controllers", nlohmann::json::array())) {
    const std::string name = text_at(one, "name");
    if (number_at(one, "waiting") > 0) {
      const bool has_reason = !exact_text_at(one, "waits_for").empty();
      lines +=
          fmt::format("  {}: {} waiting for {}{}\n", name, number_at(one, "waiting"),
                      age(one, "since_ms"), has_reason ? ": " + text_at(one, "waits_for") : "");
    }
    if (number_at(one, "errors") > 0) {
      lines += fmt::format("  {}: last error {} ago: {}\n", name, age(one, "last_error_ms"),
                           text_at(one, "last_error"));
    }
  }
  if (!lines.empty()) fmt::print("\nbackground work\n{}", lines);
}

/// Why the node is not ready, if none of its warnings tells that.
void print_health(const nlohmann::json& status) {
  const auto warnings = status.value("warnings", nlohmann::json::array());
  const bool is_told = std::any_of(warnings.begin(), warnings.end(), [](const auto& warning) {
    const auto text = warning.template get<std::string>();
    return text.starts_with("no quorum") || text.starts_with("no leader") ||
           text.starts_with("removed");
  });
  if (status.value("ready", true) || is_told) return;
  print_filled(status, "warning: not ready: {message}; {what_to_do}\n");
}

void print_status(const nlohmann::json& status) {
  print_filled(status, "{institution_name}  ({name}, {role})\n");
  print_filled(status, "chain       {chain_id}\n");
  fmt::print("algorithms  {}\n", crypto::facts_of(crypto::suite()).all_names);
  print_filled(status, "height      {height:d} executed, {certified_height:d} certified\n");
  if (number_at(status, "base_height") > 0) {
    print_filled(status,
                 "began with  a snapshot of block {base_height:d}; older entries are not here\n");
  }
  const auto transfer = status.find("snapshot_transfer");
  if (transfer != status.end() && transfer->is_object()) {
    print_filled(*transfer,
                 "joining     snapshot of block {height:d}: {chunks:d} of {chunks_total:d} chunks "
                 "from {sources:d} peers\n");
  }
  if (number_at(status, "blocks_behind") > 0) {
    print_filled(status, "behind      {blocks_behind:d} blocks\n");
  }
  if (status.value("recovering", false)) fmt::print("state       recovering\n");
  for (const nlohmann::json& name : status.value("without_format_4", nlohmann::json::array()))
    print_filled({{"name", name}}, "format 4    not announced by {name}\n");
  print_filled(status, "consensus   {trust}\n");
  fmt::print("{}\n", agreement_line(status));
  print_filled(status,
               "votes       {validators_voting:d} of {validators:d} validators vote, {quorum:d} "
               "are needed: {reserve:d} more may fail\n");
  print_filled(status, "state root  {state_root}\n\n");
  print_peers(status);
  print_controllers(status);
  print_health(status);
  for (const auto& warning : status.value("warnings", nlohmann::json::array())) {
    fmt::print("warning: {}\n", input::printable(warning.get<std::string>()));
  }
}

void print_contradictions(const nlohmann::json& answer) {
  input::Table table({{"validator"}, {"key"}, {"signed twice as"}, {"epoch"}});
  const auto found = answer.value("contradictions", nlohmann::json::array());
  for (const auto& one : found) {
    table.add_row({fmt::format("{}", number_at(one, "validator")), text_at(one, "key"),
                   text_at(one, "signed_as"), fmt::format("{}", number_at(one, "epoch"))});
  }
  fmt::print("{}", found.empty() ? "no validator contradicted itself\n" : table.text());
}

}  // namespace

void add_node_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "node", "Look at the node of the profile");
  add_command<v1::ShowStatus>(
      *group, context,
      {"status", "Height, view, peers, warnings",
       "Example:\n  baolian --profile demo-network/profiles/bureau-auditor.json node status"},
      print_status);
  add_doctor_command(*group, context);
  add_command<v1::ListContradictions>(
      *group, context,
      {"contradictions", "Validators that signed conflicting messages",
       "Bodies and signatures are in the --json answer; anyone with the genesis can check them.\n"
       "Example:\n  baolian --profile demo-network/profiles/bureau-auditor.json --json node "
       "contradictions"},
      print_contradictions);
}

}  // namespace baolian::cli
