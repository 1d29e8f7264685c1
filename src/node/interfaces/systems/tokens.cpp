#include "node/interfaces/systems/tokens.h"

#include <algorithm>
#include <filesystem>

#include "core/file.h"
#include "crypto/hash.h"
#include "crypto/random.h"
#include "node/interfaces/systems/address_range.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/api/api.h"

namespace baolian::node {
namespace {

/// A token is "baolian_ID_SECRET". Scanners for leaked secrets can look for the beginning.
constexpr std::string_view kTokenPrefix = "baolian_";
/// So that a busy system does not cause a write with each request.
constexpr std::uint64_t kTokenUseStepMs = 1'000;

Error token_refusal(const std::string& why) {
  return fail(Errc::not_authorized, "the token " + why);
}

}  // namespace

Result<void> Tokens::erase_restored() {
  const std::string mark = services_.config.data_directory + kOldTokensMark;
  if (!std::filesystem::exists(mark)) return ok();
  TRY(const auto ids, services_.store.keys(kTokens, std::nullopt, LocalStore::kAllRows));
  for (const TokenId& id : ids) services_.store.erase(kTokens, id);
  TRY(const auto codes, services_.store.keys(kCodes, std::nullopt, LocalStore::kAllRows));
  for (const Hash& code : codes) services_.store.erase(kCodes, code);
  std::error_code error;
  if (!std::filesystem::remove(mark, error)) return fail(Errc::io_failed, "cannot remove " + mark);
  return files::sync_directory(services_.config.data_directory);
}

Result<std::string> Tokens::add(const TokenId& id, KeptToken token) {
  std::string text = std::string(kTokenPrefix) + id.hex() + "_" + crypto::random_id<Hash>().hex();
  token.hash = crypto::digest(as_bytes(text));
  token.created = services_.clock();
  const std::lock_guard lock(mutex_);
  if (services_.store.has(kTokens, id)) {
    return fail(Errc::already_exists, "token " + id.hex() +
                                          " was made with this request id and is shown only once; "
                                          "if it is lost, end it and make another");
  }
  services_.store.put(kTokens, id, token);
  return text;
}

Result<void> Tokens::end(const TokenId& id) {
  const std::lock_guard lock(mutex_);
  TRY(auto token, services_.store.get(kTokens, id));
  if (!token) return fail(Errc::not_found, "this node has no such token");
  token->is_ended = true;
  services_.store.put(kTokens, id, *token);
  return ok();
}

Result<void> Tokens::check_limits(const KeptToken& token, const net::HttpRequest& request,
                                  const ApiRoute* route) const {
  if (!request.is_tls) return token_refusal("is accepted only with TLS");
  const bool is_inside = std::ranges::any_of(token.networks, [&](const std::string& network) {
    const auto range = AddressRange::parse(network);
    return range && range->contains(request.remote_address);
  });
  if (!is_inside) return token_refusal("is not for the address " + request.remote_address);
  if (token.is_ended) return token_refusal("was ended");
  if (token.last_day < api::civil_today(services_)) return token_refusal("has expired");
  if (route == nullptr) return ok();
  if (route->allows_token && std::ranges::count(token.routes, route_name(*route)) > 0) return ok();
  // A FHIR client asks for it before it sends anything.
  const auto sends_logs = [](const std::string& name) {
    return name.starts_with("POST /v1/accesses/*");
  };
  if (route->path == "/v1/accesses/*/metadata" && std::ranges::any_of(token.routes, sends_logs))
    return ok();
  return fail(Errc::rejected, "the token does not allow " + route_name(*route));
}

Result<PublicKey> Tokens::admit(std::string_view text, const net::HttpRequest& request,
                                const ApiRoute* route) {
  const auto id = TokenId::from_hex_text(
      text.substr(std::min(text.size(), kTokenPrefix.size()), 2 * TokenId::kSize));
  const std::lock_guard lock(mutex_);
  auto token = id ? or_throw(services_.store.get(kTokens, *id)) : std::nullopt;
  const Error unknown = token_refusal("is unknown to this node");
  if (!token) return unknown;
  // The time of comparing hashes tells nothing about the secret.
  const bool is_right = token->hash == crypto::digest(as_bytes(text));
  const auto member = member_by_id(services_.state(), services_.self, token->member);
  if (is_right && !member) return token_refusal("is of a member that this node does not know yet");
  const auto allowed = is_right ? check_limits(*token, request, route) : Result<void>(unknown);
  const TimeMs now = services_.clock();
  if (!allowed || now.value / kTokenUseStepMs != token->last_used.value / kTokenUseStepMs) {
    if (allowed) {
      token->last_used = now;
    } else {
      ++token->refused;
    }
    Changes use;
    use.put(kTokens, *id, *token);
    services_.store.commit_later(std::move(use));
  }
  if (!allowed) return allowed.error();
  return member->member.signing_key;
}

}  // namespace baolian::node
