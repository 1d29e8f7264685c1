/// `baolian node doctor`: examines a node and says for each problem what to do.
#include <fmt/format.h>
#include <sys/stat.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <vector>

#include "cli/commands.h"
#include "cli/output.h"
#include "core/clock.h"
#include "input/table.h"
#include "ledger/genesis.h"
#include "node/base/version.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::int64_t kComputerClockMaxMs = 1'000;  // between this computer and the node
constexpr std::uint64_t kMsADay = 86'400'000;
constexpr std::uint64_t kCertificateDays = 30;

/// One examined subject. `advice` is empty if all is well.
struct Finding {
  std::string subject;
  std::string found;
  std::string advice;

  bool is_well() const { return advice.empty(); }
};

/// The profile, its keys and its chain: what can be examined without the node.
Finding examine_profile(const Profile& profile) {
  struct stat status {};
  if (::stat(profile.passphrase_file.c_str(), &status) == 0 &&
      (status.st_mode & (S_IRWXG | S_IRWXO)) != 0) {
    return {"keys", "other users may have access to " + profile.passphrase_file,
            "run chmod 600 on this file"};
  }
  const auto genesis = read_genesis(profile.genesis_file);
  if (!genesis) {
    return {"keys", genesis.error().context,
            "copy the chain's genesis file to " + profile.genesis_file};
  }
  if (ledger::chain_id_of(*genesis) != profile.chain_id) {
    return {"keys", "the profile is of another chain than " + profile.genesis_file,
            "use the genesis file and the profile of one chain"};
  }
  return {"keys", "the profile, its keystore and the genesis file belong together", ""};
}

Finding examine_connection(const Error& error, const Profile& profile) {
  const std::string where = fmt::format("{}:{}", profile.host, profile.port);
  Finding out{"node", where + ": " + error.context, ""};
  switch (error.code) {
    case Errc::connect_failed:
    case Errc::timed_out:
    case Errc::closed:
      out.advice =
          "check on the node's host that it runs: systemctl status baoliand; journalctl "
          "-u baoliand. A node that joins answers when it has the chain; its log says so. Then "
          "check address and firewall";
      break;
    case Errc::tls_failed:
      out.advice =
          "the profile belongs to another node, or something between them answers; "
          "compare 'api' and 'fingerprint' in " +
          profile.path;
      break;
    default:
      out.advice = "do as the message says";
  }
  return out;
}

Finding examine_clocks(const json& status) {
  const auto own = static_cast<std::int64_t>(wall_clock().value);
  const std::int64_t apart = own - status.value("time_ms", own);
  if (std::abs(apart) > kComputerClockMaxMs) {
    return {"clock",
            fmt::format("this computer's clock is {:.1f} s {} the node's",
                        std::abs(static_cast<double>(apart)) / 1'000,
                        apart > 0 ? "ahead of" : "behind"),
            "set the clocks of both (NTP): chronyc tracking, or timedatectl"};
  }
  const json error = status.value("clock_error_ms", json());
  if (!error.is_number()) return {"clock", "no other node has told its clock yet", ""};
  const auto ms = error.get<std::int64_t>();
  const std::string found = fmt::format("the node's clock is {} ms {} those of the other nodes",
                                        std::abs(ms), ms >= 0 ? "ahead of" : "behind");
  constexpr std::int64_t kNodesMaxMs = 200;
  if (std::abs(ms) <= kNodesMaxMs) return {"clock", found, ""};
  return {"clock", found,
          "set the clock of the node's host (NTP): chronyc tracking, or "
          "timedatectl"};
}

Finding examine_disk(const json& status) {
  const json disk = status.value("disk", json::object());
  const std::string found =
      fmt::format("{} MiB of {} MiB are free in {}", number_at(disk, "free_bytes") >> 20,
                  number_at(disk, "size_bytes") >> 20, text_at(disk, "path"));
  const std::string state = exact_text_at(disk, "state");
  if (state == "full") {
    return {"disk", found + "; the node refuses new work",
            "free some space; the node then continues by itself"};
  }
  if (state == "low") return {"disk", found, "free some space or enlarge the disk soon"};
  return {"disk", found, ""};
}

/// Whether no other node accepts this one's key. With one institution alone it would be their key.
bool is_key_refused(const json& status) {
  const json peers = status.value("peers", json::array());
  const auto answers = [](const json& peer) { return peer.value("connected", false); };
  const auto refuses = [](const json& peer) {
    const std::string problem = exact_text_at(peer, "problem");
    return problem.find("handshake failure") != std::string::npos ||
           problem.find("certificate verify failed") != std::string::npos;
  };
  return std::none_of(peers.begin(), peers.end(), answers) &&
         std::count_if(peers.begin(), peers.end(), refuses) > 1;
}

Finding examine_peers(const json& status) {
  std::string missing;
  std::size_t count = 0;
  const json peers = status.value("peers", json::array());
  for (const json& peer : peers) {
    const bool answers = peer.value("answers", peer.value("connected", false));
    const std::string why = exact_text_at(
        peer, answers || exact_text_at(peer, "problem").empty() ? "no_vote_because" : "problem");
    if (answers && why.empty()) continue;
    ++count;
    missing +=
        fmt::format("{}{} ({}{}{})", missing.empty() ? "" : "; ", text_at(peer, "name"),
                    text_at(peer, "address"), why.empty() ? "" : ": ", input::printable(why));
  }
  if (count == 0) return {"peers", fmt::format("all {} other nodes answer", peers.size()), ""};
  const std::string found =
      fmt::format("{} of {} do not answer, or do not vote: {}", count, peers.size(), missing);
  if (is_key_refused(status)) {
    return {
        "peers", found,
        "the others refuse this node's key. If it got a new one, restart it. If its keystore is "
        "an older copy, put back the newest one: docs/operations.md, A new key for a node"};
  }
  return {"peers", found,
          "if others reach them, check this node's firewall in both directions; otherwise inform "
          "those institutions"};
}

Finding examine_quorum(const json& status) {
  if (!status.contains("validators_voting")) {
    return {"quorum", "the node's program is older and does not count who votes", ""};
  }
  const std::uint64_t voting = number_at(status, "validators_voting");
  const std::uint64_t needed = number_at(status, "quorum");
  const std::uint64_t reserve = number_at(status, "reserve");
  const std::string found = fmt::format("{} of {} validators vote, {} are needed", voting,
                                        number_at(status, "validators"), needed);
  if (voting < needed && is_key_refused(status)) {
    return {"quorum", found, "first see to the connections: peers"};
  }
  if (voting < needed) {
    return {"quorum", found,
            "writes wait until more validators are back; nothing is lost. If they are lost for "
            "ever: docs/operations.md, After the loss of too many validators"};
  }
  if (exact_text_at(status, "reason") == "no_leader") {
    return {"quorum", found + "; " + exact_text_at(status, "message"),
            exact_text_at(status, "what_to_do")};
  }
  return {"quorum",
          found + (reserve == 0 ? "; if one more fails, writes wait"
                                : fmt::format("; {} more may fail", reserve)),
          ""};
}

Finding examine_voting(const json& status) {
  if (status.value("stopped", false)) {
    return {"voting", "this node has stopped voting",
            "keep its data directory and see its log; "
            "docs/operations.md, When something is wrong"};
  }
  if (exact_text_at(status, "reason") == "removed") {
    return {"voting", exact_text_at(status, "message"), exact_text_at(status, "what_to_do")};
  }
  if (text_at(status, "role") != "validator") return {"voting", "an observer does not vote", ""};
  const std::string why = exact_text_at(status, "no_vote_because");
  if (!why.empty()) {
    return {"voting", "the votes of this validator do not count: " + why,
            "docs/operations.md, When something is wrong"};
  }
  if (status.value("active", false)) return {"voting", "this validator votes", ""};
  return {"voting", "the validators are choosing another leader",
          "run this command again in a minute; if it stays so, see quorum and clock"};
}

Finding examine_lag(const json& status) {
  const std::uint64_t behind = number_at(status, "blocks_behind");
  // Nobody tells a node that is cut off how far the others are.
  const bool is_known = number_at(status, "validators_reachable") >= number_at(status, "quorum");
  const std::string found =
      fmt::format("block {} is certified here, {}", number_at(status, "certified_height"),
                  is_known ? fmt::format("{} are missing", behind)
                           : std::string("it is not known whether others have more"));
  if (exact_text_at(status, "reason") == "joining") {
    return {"blocks", "the node is fetching a snapshot of the chain", "wait until it has joined"};
  }
  if (exact_text_at(status, "reason") != "behind") return {"blocks", found, ""};
  return {"blocks", found, "wait; if the number does not fall, see the node's log"};
}

Finding examine_versions(const json& status) {
  const std::string node =
      fmt::format("{} ({})", text_at(status, "version"), text_at(status, "commit"));
  const std::string own = fmt::format("{} ({})", node::version_number(), node::commit_id());
  if (node != own) {
    return {"versions", fmt::format("the node runs {}, this program is {}", node, own),
            "install the same version of both, and restart the node after the installation"};
  }
  std::string others;
  for (const json& peer : status.value("peers", json::array())) {
    const std::string version = exact_text_at(peer, "version");
    if (version.empty() || version == node) continue;
    others +=
        (others.empty() ? "" : ", ") + text_at(peer, "name") + ": " + input::printable(version);
  }
  // During an upgrade that is normal, so it is no problem.
  return {"versions", node + (others.empty() ? "" : "; others run " + others), ""};
}

Finding examine_certificate(const json& status) {
  const json end = status.value("certificate_expires_ms", json());
  if (!end.is_number()) return {"certificate", "the node uses its own, which does not expire", ""};
  const std::uint64_t now = wall_clock().value;
  const std::uint64_t left = end.get<std::uint64_t>() > now ? end.get<std::uint64_t>() - now : 0;
  const std::string found =
      left == 0 ? "the certificate of public_api_listen has expired"
                : fmt::format("the certificate of public_api_listen is valid for {} days",
                              left / kMsADay);
  if (left > kCertificateDays * kMsADay) return {"certificate", found, ""};
  return {"certificate", found, "install a new one, then send SIGHUP to the node"};
}

/// How a warning of the node begins, what it is about, and the section of the manual.
struct Warning {
  std::string_view beginning;
  std::string_view subject = "warnings";
  std::string_view section = "docs/operations.md, When something is wrong";
};
constexpr Warning kWarnings[] = {
    {"no quorum", "quorum"},
    {"no leader", "quorum"},
    {"removed", "voting"},
    {"this node has stopped", "voting"},
    {"the disk of", "disk", "docs/operations.md, Disk space"},
    {"the certificate of", "certificate", "docs/operations.md, A certificate of your own"},
    {"public_api_listen", "certificate", "docs/operations.md, A certificate of your own"},
    {"refused by", "refusals"},
    {"this node refuses", "refusals"},
    {"this node may have forgotten", "voting"},
    {"the clock", "clock"},
    {"this machine's clock", "clock"},
};

/// Every warning of the node is a problem, unless a finding has named it already.
void add_warnings(const json& status, std::vector<Finding>& out) {
  const std::vector<Finding> examined = out;
  for (const json& warning : status.value("warnings", json::array())) {
    const std::string text = warning.is_string() ? warning.get<std::string>() : "";
    // A property of the chain: nobody can change it.
    if (text.starts_with("subject ids are of scheme 0")) continue;
    const auto* const listed =
        std::find_if(std::begin(kWarnings), std::end(kWarnings),
                     [&](const Warning& one) { return text.starts_with(one.beginning); });
    const Warning kind = listed == std::end(kWarnings) ? Warning{} : *listed;
    const bool is_told = std::any_of(examined.begin(), examined.end(), [&](const Finding& one) {
      return one.subject == kind.subject && !one.is_well();
    });
    if (is_told) continue;
    out.push_back({std::string(kind.subject), input::printable(text), std::string(kind.section)});
  }
}

/// The node's own verdict, so that the doctor never passes a node that /readyz refuses.
Finding examine_readiness(const json& status) {
  if (!status.contains("ready")) {
    return {"claims", "the node's program is older and does not say whether it is ready", ""};
  }
  const bool is_ready = status.value("ready", false);
  return {"claims", is_ready ? "a claim can be filed here now" : text_at(status, "message"),
          is_ready ? "" : text_at(status, "what_to_do")};
}

std::vector<Finding> examine(const Context& context) {
  const auto profile = context.profile();
  if (!profile) return {{"profile", profile.error().context, "name a readable profile"}};
  std::vector<Finding> out{examine_profile(*profile)};
  auto client = context.connect();
  if (!client) {
    out.push_back({"keys", client.error().context,
                   "use the keystore and passphrase of this "
                   "profile"});
    return out;
  }
  const auto status = client->request_json("GET", "/v1/status");
  if (!status) {
    out.push_back(examine_connection(status.error(), *profile));
    return out;
  }
  for (auto* const examine_one :
       {examine_voting, examine_quorum, examine_peers, examine_lag, examine_clocks, examine_disk,
        examine_certificate, examine_versions, examine_readiness}) {
    out.push_back(examine_one(*status));
  }
  add_warnings(*status, out);
  return out;
}

void print_examined(const std::vector<Finding>& findings) {
  for (const Finding& one : findings) {
    fmt::print("{}  {:<12} {}\n", one.is_well() ? "ok     " : "PROBLEM", one.subject, one.found);
    if (!one.is_well()) fmt::print("{:<21} -> {}\n", "", one.advice);
  }
}

void print_json(const std::vector<Finding>& findings, bool is_well) {
  json rows = json::array();
  for (const Finding& one : findings) {
    rows.push_back({{"subject", one.subject},
                    {"ok", one.is_well()},
                    {"found", one.found},
                    {"what_to_do", one.advice}});
  }
  fmt::print("{}\n", json{{"ok", is_well}, {"findings", rows}}.dump(1));
}

}  // namespace

void add_doctor_command(CLI::App& node_group, Context& context) {
  auto* doctor =
      node_group.add_subcommand("doctor", "Examine the node, and say for each problem what to do");
  doctor->footer(
      "The exit code is 0 only if all is well.\n"
      "Example:\n  baolian --profile demo-network/profiles/hospital-a-system.json node doctor");
  doctor->callback([&context] {
    const std::vector<Finding> findings = examine(context);
    const bool is_well = std::ranges::all_of(findings, &Finding::is_well);
    if (context.json) {
      print_json(findings, is_well);
    } else {
      print_examined(findings);
    }
    if (!is_well) context.exit = Exit::failed;
  });
}

}  // namespace baolian::cli
