/// `baolian node doctor`: examines a node and says for each problem what to do.
#include <fmt/format.h>
#include <sys/stat.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <vector>

#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "ledger/genesis.h"
#include "node/consortium/administration/backup_list.h"
#include "node/consortium/administration/examination.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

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

Finding examine_backup(const json& answer) {
  const json backups = answer.value("backups", json::array());
  const bool lacks_parts = answer.value("lacks_key_parts", false);
  node::ListedBackup newest;
  if (!backups.empty()) {
    newest.time_ms = TimeMs{number_at(backups.front(), "time_ms")};
    newest.damaged = backups.front().value("damaged", false);
  }
  const node::Finding found =
      node::examine_newest_backup(backups.empty() ? nullptr : &newest, lacks_parts, now_ms());
  return {found.subject, found.found.en, found.advice.en};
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
  for (const node::Finding& one : node::examine_status(*status)) {
    out.push_back({one.subject, one.found.en, one.advice.en});
  }
  const auto backups = client->request_json("GET", "/v1/backups?limit=1");
  if (backups) {
    out.push_back(examine_backup(*backups));
  } else if (backups.error().code != Errc::not_authorized) {  // only administrators get this list
    out.push_back({"backup", backups.error().context, "correct that, and run the doctor again"});
  }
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
