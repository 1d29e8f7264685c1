#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>

#include "contracts/calendar.h"
#include "crypto/random.h"
#include "formats/input/table.h"
#include "node/interfaces/systems/address_range.h"
#include "node/interfaces/systems/tokens.h"
#include "node/interfaces/systems/tokens_api.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/api/api.h"
#include "node/runtime/api/api_json.h"

namespace baolian::node {
namespace {

/// The routes that allow tokens, by route_name().
using TokenChoices = std::map<std::string, Roles>;

constexpr std::uint32_t kTokenDaysMax = 366;

Result<contracts::MemberState> read_token_member(const Services& services, const MemberId& id) {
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

Result<std::vector<std::string>> read_token_list(const std::vector<std::string>& list,
                                                 const char* name) {
  if (list.empty() || list.size() > KeptToken::kListMax) {
    return api::bad_body(fmt::format("'{}' must have 1 to {} entries", name, KeptToken::kListMax));
  }
  return list;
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

Result<KeptToken> read_new_token(const TokenChoices& choices, const ApiCall& call,
                                 const v1::MakeToken::In& in) {
  KeptToken out;
  TRY(const contracts::MemberState member, read_token_member(call.services, in.member));
  out.member = member.member.id;
  out.name = in.name;
  if (out.name.empty() || out.name.size() > KeptToken::kTextBytesMax ||
      input::printable(out.name) != out.name) {
    return api::bad_body("'name' must have 1 to 128 bytes and no invisible characters");
  }
  TRY(out.routes, read_token_list(in.routes, "routes"));
  TRY(check_token_routes(choices, member, out.routes));
  TRY(out.networks, read_token_list(in.networks, "networks"));
  for (std::size_t i = 0; i < out.networks.size(); ++i) {
    const std::string& network = out.networks[i];
    if (network.size() <= KeptToken::kTextBytesMax && AddressRange::parse(network)) continue;
    return api::bad_body(
        fmt::format("'networks[{}]' must be an IP address or a range such as 10.2.0.0/16", i));
  }
  TRY(out.last_day, v1::day_of(in.to, "to"));
  const std::uint32_t today = api::civil_today(call.services);
  if (out.last_day < today || out.last_day > today + kTokenDaysMax) {
    return api::bad_body("'to' must be a day from today to " +
                         contracts::civil_date_text(today + kTokenDaysMax));
  }
  return out;
}

Result<v1::MakeToken::Out> make_token(Tokens& tokens, const TokenChoices& choices,
                                      const ApiCall& call, const v1::MakeToken::In& in) {
  TRY(const KeptToken token, read_new_token(choices, call, in));
  // A repeated request must not leave a second token that nobody knows of.
  TRY(const TokenId id, api::id_or(call.body, "request_id", crypto::random_id<TokenId>()));
  TRY(const std::string text, tokens.add(id, token));
  TRY(api::log_action(call.services, call.member, "token new", id.hex(),
                      "member " + token.member.hex()));
  return v1::MakeToken::Out{.id = id, .token = text};
}

Result<v1::ListTokens::Out> list_tokens(const ApiCall& call, const v1::ListTokens::In& in) {
  const std::size_t limit = std::min<std::size_t>(in.limit.value_or(api::kPageMax), api::kPageMax);
  TRY(const auto rows, call.services.store.scan(kTokens, in.after, limit));
  v1::ListTokens::Out out;
  for (const auto& [id, token] : rows) {
    const char* const by_day =
        token.last_day < api::civil_today(call.services) ? "expired" : "valid";
    out.tokens.push_back({.id = id,
                          .name = token.name,
                          .member = token.member,
                          .routes = token.routes,
                          .networks = token.networks,
                          .to = contracts::civil_date_text(token.last_day),
                          .state = token.is_ended ? "ended" : by_day,
                          .created_ms = token.created,
                          .last_used_ms = token.last_used,
                          .refused = token.refused});
  }
  if (rows.size() == limit) out.next = rows.back().key;
  return out;
}

Result<v1::EndToken::Out> end_token(Tokens& tokens, const ApiCall& call,
                                    const v1::EndToken::In& in) {
  TRY(tokens.end(in.token));
  TRY(api::log_action(call.services, call.member, "token end", in.token.hex(), ""));
  return v1::EndToken::Out{in.token};
}

}  // namespace

std::vector<ApiRoute> token_routes(Tokens& tokens, const std::vector<ApiRoute>& others) {
  TokenChoices choices;
  for (const ApiRoute& route : others) {
    if (route.allows_token) choices.emplace(route_name(route), route.roles);
  }
  return {v1::route<v1::MakeToken>(std::bind_front(make_token, std::ref(tokens), choices)),
          v1::route<v1::ListTokens>(list_tokens),
          v1::route<v1::EndToken>(std::bind_front(end_token, std::ref(tokens)))};
}

}  // namespace baolian::node
