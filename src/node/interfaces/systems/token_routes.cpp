#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>

#include "contracts/calendar.h"
#include "crypto/random.h"
#include "formats/input/table.h"
#include "node/interfaces/systems/address_range.h"
#include "node/interfaces/systems/tokens.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/api/api.h"
#include "node/runtime/api/api_json.h"

namespace baolian::node {
namespace {

using nlohmann::json;
/// The routes that allow tokens, by route_name().
using TokenChoices = std::map<std::string, Roles>;

constexpr std::uint32_t kTokenDaysMax = 366;

Result<contracts::MemberState> read_token_member(const ApiCall& call) {
  const Services& services = call.services;
  TRY(const MemberId id, api::id_member<MemberId>(call.body, "member"));
  const auto found = member_by_id(services.state(), services.self, id);
  if (!found || !found->is_valid_at(services.clock())) {
    return fail(Errc::not_found, "'member' is no valid member of this institution");
  }
  if (found->member.kind != ledger::MemberKind::system) {
    return api::bad_body(
        "'member' is a person; a token stands for a program: `baolian member new --program`");
  }
  for (const std::string_view name :
       {key_name::kGateway, key_name::kAgent, key_name::kVault, key_name::kAttestor}) {
    if (!services.keys.has_member(name)) continue;
    const auto own = member_of_key(services.state(), services.keys.member(name).public_key());
    if (!own || own->member.id != id) continue;
    return api::bad_body(
        "'member' is a program of the node itself; enrol the system as a member, so that auditors "
        "can tell them apart");
  }
  return *found;
}

Result<std::vector<std::string>> read_token_list(const json& body, const char* name) {
  const json& list = api::list_member(body, name);
  if (list.empty() || list.size() > KeptToken::kListMax) {
    return api::bad_body(fmt::format("'{}' must have 1 to {} entries", name, KeptToken::kListMax));
  }
  return list.get<std::vector<std::string>>();
}

Result<void> check_token_routes(const TokenChoices& choices, const contracts::MemberState& member,
                                const std::vector<std::string>& routes) {
  for (std::size_t i = 0; i < routes.size(); ++i) {
    const auto found = choices.find(routes[i]);
    if (found == choices.end()) {
      std::vector<std::string> names;
      for (const auto& choice : choices) names.push_back(choice.first);
      return api::bad_body(
          fmt::format("'routes[{}]' must be one of {}", i, fmt::join(names, ", ")));
    }
    if (found->second.allow(member)) continue;
    return api::bad_body(fmt::format("for {} the member needs the role {}", routes[i],
                                     fmt::join(found->second.names(), " or ")));
  }
  return ok();
}

Result<KeptToken> read_new_token(const TokenChoices& choices, const ApiCall& call) {
  KeptToken out;
  TRY(const contracts::MemberState member, read_token_member(call));
  out.member = member.member.id;
  TRY(out.name, api::text(call.body, "name"));
  if (out.name.empty() || out.name.size() > KeptToken::kTextBytesMax ||
      input::printable(out.name) != out.name) {
    return api::bad_body("'name' must have 1 to 128 bytes and no invisible characters");
  }
  TRY(out.routes, read_token_list(call.body, "routes"));
  TRY(check_token_routes(choices, member, out.routes));
  TRY(out.networks, read_token_list(call.body, "networks"));
  for (std::size_t i = 0; i < out.networks.size(); ++i) {
    const std::string& network = out.networks[i];
    if (network.size() <= KeptToken::kTextBytesMax && AddressRange::parse(network)) continue;
    return api::bad_body(
        fmt::format("'networks[{}]' must be an IP address or a range such as 10.2.0.0/16", i));
  }
  TRY(out.last_day, api::civil_day_or(call.body, "to", std::nullopt));
  const std::uint32_t today = api::civil_today(call.services);
  if (out.last_day < today || out.last_day > today + kTokenDaysMax) {
    return api::bad_body("'to' must be a day from today to " +
                         contracts::civil_date_text(today + kTokenDaysMax));
  }
  return out;
}

Result<std::string> make_token(Tokens& tokens, const TokenChoices& choices, const ApiCall& call) {
  TRY(const KeptToken token, read_new_token(choices, call));
  // A repeated request must not leave a second token that nobody knows of.
  TRY(const TokenId id, api::id_or(call.body, "request_id", crypto::random_id<TokenId>()));
  TRY(const std::string text, tokens.add(id, token));
  TRY(api::log_action(call.services, call.member, "token new", id.hex(),
                      "member " + token.member.hex()));
  return json{{"id", id.hex()}, {"token", text}}.dump();
}

Result<std::string> list_tokens(const ApiCall& call) {
  TRY(const std::size_t limit, api::query_limit(call.http));
  std::optional<TokenId> after;
  if (call.http.query.contains("after")) {
    TRY(after, api::query_after<TokenId>(call.http));
  }
  TRY(const auto rows, call.services.store.scan(kTokens, after, limit));
  json out = {{"tokens", json::array()}, {"next", nullptr}};
  for (const auto& [id, token] : rows) {
    const char* const by_day =
        token.last_day < api::civil_today(call.services) ? "expired" : "valid";
    out["tokens"].push_back({{"id", id.hex()},
                             {"name", token.name},
                             {"member", token.member.hex()},
                             {"routes", token.routes},
                             {"networks", token.networks},
                             {"to", contracts::civil_date_text(token.last_day)},
                             {"state", token.is_ended ? "ended" : by_day},
                             {"created_ms", token.created.value},
                             {"last_used_ms", token.last_used.value},
                             {"refused", token.refused}});
  }
  if (rows.size() == limit) out["next"] = rows.back().key.hex();
  return out.dump();
}

Result<std::string> end_token(Tokens& tokens, const ApiCall& call) {
  TRY(const TokenId id, api::id_from<TokenId>(call.path[2], "the token"));
  TRY(tokens.end(id));
  TRY(api::log_action(call.services, call.member, "token end", id.hex(), ""));
  return json{{"id", id.hex()}}.dump();
}

}  // namespace

std::vector<ApiRoute> token_routes(Tokens& tokens, const std::vector<ApiRoute>& others) {
  TokenChoices choices;
  for (const ApiRoute& route : others) {
    if (route.allows_token) choices.emplace(route_name(route), route.roles);
  }
  return {
      {.method = "POST",
       .path = "/v1/tokens",
       .summary = "Makes a token for a system. It is shown only once.",
       .roles = {Role::security_admin},
       .retry = Retry::runs_again,  // the answer is a secret
       .members = {required({"member"}), required({"name"}), required({"routes", Field::texts}),
                   required({"to"}), required({"networks", Field::texts})},
       .in_upgrade_mode = true,
       .answer = "id token",
       .handler = std::bind_front(make_token, std::ref(tokens), choices)},
      {.method = "GET",
       .path = "/v1/tokens",
       /// `last_used_ms` is 0 for an unused token. `refused` counts the requests outside the
       /// token's limits.
       .summary = "The tokens of this node and their use.",
       .roles = {Role::security_admin, Role::audit_admin},
       .retry = Retry::runs_again,
       .parameters = {{"limit", Field::count}, {"after"}},
       .in_upgrade_mode = true,
       .answer = "tokens:[Token={id name member routes:[text] networks:[text] to "
                 "state:'valid'|'expired'|'ended' created_ms:int last_used_ms:int refused:int}] "
                 "next:text|null",
       .handler = list_tokens},
      {.method = "POST",
       .path = "/v1/tokens/*/end",
       .summary = "Ends a token.",
       .roles = {Role::security_admin},
       .retry = Retry::kept_answer,
       .in_upgrade_mode = true,
       .answer = "id",
       .handler = std::bind_front(end_token, std::ref(tokens))},
  };
}

}  // namespace baolian::node
