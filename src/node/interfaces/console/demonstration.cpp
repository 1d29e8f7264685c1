#include "node/interfaces/console/demonstration.h"

#include "core/file.h"
#include "crypto/keystore.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/founding/login_file.h"

namespace baolian::node {
namespace {

using api::json;

Result<void> require_test_cost(const std::string& keystore) {
  TRY(const Bytes file, files::read_file(keystore));
  TRY(const auto cost, crypto::Keystore::cost_of_file(file));
  if (cost == crypto::Keystore::Cost::test) return ok();
  return fail(Errc::config_invalid, "it gives keys away, and " + keystore +
                                        " was not made with --test-keystores; remove the option");
}

/// Those of this institution's persons, by the names of their profiles.
Result<json> demonstration_logins(const Services& services) {
  const std::string folder = services.config.console_demo + "/profiles/";
  const std::string prefix = services.config.name + "-";
  TRY(const std::vector<std::string> names, files::names_in(folder, ".json"));
  json out = json::array();
  for (const std::string& name : names) {
    if (!name.starts_with(prefix)) continue;
    TRY(const Bytes text, files::read_file(folder + name + ".json"));
    const json profile = json::parse(as_text(text), nullptr, false);
    if (!profile.contains("passphrase_file")) continue;
    TRY(const auto id, api::id_member<MemberId>(profile, "member"));
    const auto member = member_by_id(services.state(), services.self, id);
    if (!member || member->member.kind != ledger::MemberKind::person) continue;
    TRY(require_test_cost(folder + api::text_or(profile, "keystore", "")));
    TRY(const std::string login, login_file_text(folder + name + ".json"));
    TRY(const Bytes passphrase,
        files::read_file(folder + api::text_or(profile, "passphrase_file", "")));
    out.push_back({{"name", name.substr(prefix.size())},
                   {"roles", api::enum_list(member->member.roles)},
                   {"passphrase", as_text(passphrase).substr(0, as_text(passphrase).find('\n'))},
                   {"login", json::parse(login)}});
  }
  if (out.empty()) return fail(Errc::not_found, "there is no " + folder + prefix + "*.json");
  return out;
}

Result<json> demonstration_nodes(const std::string& network) {
  TRY(const std::vector<std::string> names, files::names_in(network + "/nodes", ""));
  json out = json::array();
  for (const std::string& name : names) {
    const auto config = load_config(network + "/nodes/" + name + "/node.toml");
    if (!config || config->console_listen.empty()) continue;
    out.push_back({{"name", name},
                   {"institution", config->institution.hex()},
                   {"url", "http://" + config->console_listen + "/"}});
  }
  return out;
}

Result<json> read_demonstration(const Services& services) {
  TRY(require_test_cost(services.config.keystore_file));
  TRY(const json logins, demonstration_logins(services));
  TRY(const json nodes, demonstration_nodes(services.config.console_demo));
  return json{{"logins", logins}, {"nodes", nodes}};
}

}  // namespace

Result<std::string> demonstration_json(const Services& services) {
  const auto out = read_demonstration(services);
  if (out) return out->dump(-1, ' ', false, json::error_handler_t::replace);
  return fail(Errc::config_invalid, "configuration, 'console_demo': " + out.error().context);
}

Result<std::string> demonstration_person(const Services& services,
                                         const net::HttpRequest& request) {
  if (!request.query.contains("claim")) return api::bad_body("'claim' is missing");
  TRY(const auto id, api::id_from<ClaimId>(request.query.at("claim"), "'claim'"));
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim) return fail(Errc::not_found, "the chain has no such claim");
  TRY(const std::string person, ClaimantIndex(services.store).find(claim->encounter));
  return json{{"person", person}}.dump();
}

}  // namespace baolian::node
