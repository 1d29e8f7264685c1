#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>

#include "cli/runtime/commands.h"
#include "cli/runtime/json_form.h"
#include "cli/runtime/output.h"
#include "cli/runtime/signed_operation.h"
#include "contracts/membership/governance.h"
#include "ledger/json.h"

namespace baolian::cli {
namespace {

using contracts::VersionSwitch;
using nlohmann::json;

constexpr std::size_t kFileBytesMax = 64 * 1024;
constexpr std::uint64_t kSwitchLifeMs = 14ULL * 24 * 3'600'000;

Result<VersionSwitch> load_or_begin(const std::string& file) {
  std::error_code error;
  if (!std::filesystem::exists(file, error))
    return VersionSwitch{{}, 2, now_ms() + kSwitchLifeMs, {}};
  TRY(const std::string text, read_json_file(file, kFileBytesMax));
  TRY(const ledger::Json parsed, ledger::parse_json_text(text, {.bytes_max = kFileBytesMax}));
  return ledger::from_json_form<VersionSwitch>(parsed);
}

/// Nodes whose program cannot follow the switch. They would compute other blocks and stop.
std::string old_programs(const json& governance) {
  std::string out;
  for (const json& row : governance.value("nodes", json::array())) {
    if (row.value("protocol_version_max", 0) >= 2) continue;
    out += (out.empty() ? "" : ", ") + text_at(row, "institution_name");
  }
  return out;
}

bool has_vote(const json& governance, const InstitutionId& institution) {
  const json& voters = governance.at("voters");
  for (const json& one : governance.at("institutions")) {
    if (exact_text_at(one, "institution") != institution.hex()) continue;
    return std::find(voters.begin(), voters.end(), one.at("name")) != voters.end();
  }
  return false;
}

Result<json> sign_or_send(const Context& context, const std::string& file) {
  TRY(const json governance, context.get("/v1/governance"));
  if (number_at(governance, "protocol_version") >= 2) {
    return fail(Errc::already_exists,
                "the network has protocol version 2 already, or a later one; for the next one: "
                "baolian gov propose --protocol-version");
  }
  if (const std::string old = old_programs(governance); !old.empty()) {
    return fail(Errc::not_certified,
                "these nodes run an older program or are not connected: " + old +
                    ". Update and start them first; otherwise they would stop for ever");
  }
  TRY(VersionSwitch content, load_or_begin(file));
  TRY(const Profile profile, context.profile());
  if (!has_vote(governance, profile.institution)) {
    return fail(Errc::not_authorized,
                "only institutions with a validator decide this; nothing was signed");
  }
  TRY(const std::unique_ptr<crypto::Signer> signer, context.signer());
  const Hash body = contracts::version_switch_hash(content);
  const contracts::AdministratorSignature own{
      signer->public_key(), signer->sign_object(crypto::ObjectType::governance, profile.chain_id,
                                                Epoch{number_at(governance, "epoch")}, body)};
  auto& all = content.signatures;
  const auto at = std::lower_bound(all.begin(), all.end(), own);
  if (at == all.end() || at->key != own.key) all.insert(at, own);
  TRY(write_form(file, content));
  const std::uint64_t needed = number_at(governance, "approvals_needed");
  json out = {{"signatures", all.size()}, {"needed", needed}, {"file", file}};
  if (all.size() < needed) return out;
  const auto sent = send_signed(context, content);
  if (!sent && sent.error().code == Errc::rejected) {
    return fail(Errc::rejected,
                "the chain did not accept the signatures: " + file +
                    " may be of another network or older than 14 days. Begin with a new file");
  }
  if (!sent) return sent.error();
  out["height"] = sent->at("height");
  return out;
}

}  // namespace

void add_version_switch(CLI::App& governance_group, Context& context) {
  auto* command = governance_group.add_subcommand(
      "upgrade", "Sign the step from protocol version 1 to 2, as security administrator");
  const auto file = add_required(*command, "file", "collects the signatures; pass it on");
  command->footer(
      "Every institution signs the same file. The last signature that is needed sends it. First\n"
      "upgrade the programs of all nodes: an older program cannot follow, and an upgraded node "
      "cannot\n"
      "return to it.\n"
      "Example:\n  baolian --profile hospital-a-security.json gov upgrade version2.json");
  command->callback([&context, file] {
    show(context, sign_or_send(context, *file), [](const json& answer) {
      if (answer.contains("height")) {
        print_filled(answer, "sent: version 2 begins shortly after block {height:d}\n");
      } else {
        print_filled(
            answer,
            "{signatures:d} of {needed:d} signatures; pass {file} on to the next institution\n");
      }
    });
  });
}

}  // namespace baolian::cli
