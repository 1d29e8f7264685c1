#include "node/runtime/api/api_auth.h"

#include <algorithm>
#include <optional>

#include "core/decimal.h"
#include "crypto/hash.h"
#include "crypto/random.h"

namespace baolian::node {
namespace {

constexpr std::string_view kScheme = "Baolian ";
constexpr std::string_view kConnectionScheme = "Baolian-Connection ";

Error refuse(std::string why) { return fail(Errc::not_authorized, std::move(why)); }

Hash request_hash(const ApiRequest& request) { return crypto::digest(encode(request)); }

/// No request has this description: it would need the time 0, and a body with this hash.
Hash connection_hash(const Hash& channel_binding, const Hash& server) {
  return request_hash({"CONNECTION", "", channel_binding, TimeMs{}, ApiNonce{}, server});
}

/// The value of `name=` in a comma-separated list.
std::optional<std::string_view> part(std::string_view list, std::string_view name) {
  while (!list.empty()) {
    const std::size_t comma = list.find(',');
    std::string_view item = list.substr(0, comma);
    list = comma == std::string_view::npos ? std::string_view{} : list.substr(comma + 1);
    while (item.starts_with(' ')) item.remove_prefix(1);
    if (item.starts_with(name) && item.substr(name.size()).starts_with('=')) {
      return item.substr(name.size() + 1);
    }
  }
  return std::nullopt;
}

struct Header {
  PublicKey key;
  TimeMs time;
  ApiNonce nonce;
  Signature signature;
};

Result<Header> parse_header(std::string_view text) {
  if (!text.starts_with(kScheme)) {
    return refuse("the Authorization header must be 'Baolian key=, time=, nonce=, signature='");
  }
  text.remove_prefix(kScheme.size());
  const auto key = part(text, "key");
  const auto time = part(text, "time");
  const auto nonce = part(text, "nonce");
  const auto signature = part(text, "signature");
  if (!key || !time || !nonce || !signature) {
    return refuse("the Authorization header needs key, time, nonce and signature");
  }
  Header out;
  TRY(out.key, PublicKey::from_hex_text(*key));
  TRY(out.nonce, ApiNonce::from_hex_text(*nonce));
  TRY(out.signature, Signature::from_hex_text(*signature));
  const auto ms = parse_number(*time);
  if (!ms) return refuse("the time in the Authorization header is no number of milliseconds");
  out.time = TimeMs{*ms};
  return out;
}

Result<Header> current_header(std::string_view authorization, TimeMs now) {
  auto header = parse_header(authorization);
  if (!header) return refuse(std::move(header).error().context);
  const std::uint64_t time = header->time.value;
  const std::uint64_t apart = now.value > time ? now.value - time : time - now.value;
  if (apart > kApiWindowMs) {
    return refuse("the request's time is more than 60 s from the node's clock; set the clock");
  }
  return header;
}

}  // namespace

std::string sign_api_request(std::string_view method, std::string_view target,
                             std::string_view body, TimeMs now, const ChainId& chain,
                             const crypto::Signer& signer, const Hash& server) {
  const ApiRequest request{std::string(method),
                           std::string(target),
                           crypto::digest(as_bytes(body)),
                           now,
                           crypto::random_id<ApiNonce>(),
                           server};
  const Signature signature =
      signer.sign_object(crypto::ObjectType::api_request, chain, Epoch{}, request_hash(request));
  return std::string(kScheme) + "key=" + signer.public_key().hex() +
         ", time=" + std::to_string(now.value) + ", nonce=" + request.nonce.hex() +
         ", signature=" + signature.hex();
}

std::string sign_api_connection(const Hash& channel_binding, const ChainId& chain,
                                const crypto::Signer& signer, const Hash& server) {
  const Signature signature = signer.sign_object(crypto::ObjectType::api_request, chain, Epoch{},
                                                 connection_hash(channel_binding, server));
  return std::string(kConnectionScheme) + "key=" + signer.public_key().hex() +
         ", signature=" + signature.hex();
}

bool is_connection_signature(std::string_view authorization) {
  return authorization.starts_with(kConnectionScheme);
}

Result<PublicKey> ApiAuthenticator::check_connection(std::string_view authorization,
                                                     net::HttpConnection* connection) const {
  const std::string_view list = authorization.substr(kConnectionScheme.size());
  const auto key = PublicKey::from_hex_text(part(list, "key").value_or(""));
  if (key) TRY(check_key(*key));
  if (key && connection != nullptr && connection->admitted == authorization) return *key;
  const auto signature = Signature::from_hex_text(part(list, "signature").value_or(""));
  if (!key || !signature) {
    return refuse("the Authorization header must be 'Baolian-Connection key=, signature='");
  }
  if (connection == nullptr || !connection->channel_binding) {
    return refuse("only a connection of TLS 1.3 can be signed; sign each request instead");
  }
  if (!verifier_.verify_object(*key, crypto::ObjectType::api_request, chain_, Epoch{},
                               connection_hash(*connection->channel_binding, options_.server),
                               *signature)) {
    return refuse(
        "the signature is not by this key over this connection; sign each new connection, or each "
        "request if a proxy ends TLS");
  }
  connection->admitted = authorization;
  return *key;
}

Result<void> ApiAuthenticator::check_key(const PublicKey& key) const {
  if (!options_.may_ask || options_.may_ask(key)) return ok();
  return refuse("this key is no valid member that this node serves");
}

/// Requires: mutex_ is held.
Result<void> ApiAuthenticator::check_new(const Seen& id, TimeMs time, TimeMs now) {
  // The node's clock was ahead and has been corrected. Otherwise the node would refuse every
  // request until its clock reaches that time again.
  if (forgotten_before_ > now.value + kApiWindowMs) forgotten_before_ = now.value;
  // Applies also after this clock was set back: nonces that were forgotten cannot be recognized as
  // repeated.
  if (time.value < forgotten_before_) {
    return refuse("the request is older than this node remembers; sign it anew");
  }
  if (seen_.contains(id)) return refuse("this nonce was used before; sign the request anew");
  return ok();
}

Result<std::shared_ptr<const ApiAuthenticator::Admission>> ApiAuthenticator::admit(
    std::string_view authorization, TimeMs now) {
  TRY(const Header header, current_header(authorization, now));
  TRY(check_key(header.key));
  const Seen id{header.nonce, header.key};
  const std::lock_guard lock(mutex_);
  TRY(check_new(id, header.time, now));
  const std::lock_guard admitted_lock(admitted_->mutex);
  if (!admitted_->nonces.insert(id).second) {
    return refuse("another request with this nonce is being sent; sign this one anew");
  }
  return std::shared_ptr<const Admission>(new Admission{now, header.key},
                                          [admitted = admitted_, id](const Admission* admission) {
                                            delete admission;
                                            const std::lock_guard end_lock(admitted->mutex);
                                            admitted->nonces.erase(id);
                                          });
}

Result<PublicKey> ApiAuthenticator::check(std::string_view authorization, std::string_view method,
                                          std::string_view target, std::string_view body,
                                          TimeMs now, const Admission* admission) {
  if (method.size() > 16 || target.size() > 4096) return refuse("the request line is too long");
  TRY(const Header header, current_header(authorization, admission ? admission->at : now));
  if (admission == nullptr || admission->key != header.key) TRY(check_key(header.key));
  const ApiRequest request{std::string(method), std::string(target), crypto::digest(as_bytes(body)),
                           header.time,         header.nonce,        options_.server};
  if (!verifier_.verify_object(header.key, crypto::ObjectType::api_request, chain_, Epoch{},
                               request_hash(request), header.signature)) {
    return refuse("the signature is not by this key over this request");
  }
  const std::lock_guard lock(mutex_);
  while (!by_time_.empty() && by_time_.begin()->first + kApiWindowMs < now.value) {
    forgotten_before_ = std::max(forgotten_before_, by_time_.begin()->first + 1);
    seen_.erase(by_time_.begin()->second);
    by_time_.erase(by_time_.begin());
  }
  const Seen id{header.nonce, header.key};
  if (admission == nullptr) TRY(check_new(id, header.time, now));
  if (seen_.size() >= kNoncesMax) return fail(Errc::busy, "too many requests; try again shortly");
  seen_.insert(id);
  by_time_.emplace_hint(by_time_.end(), header.time.value, id);
  return header.key;
}

}  // namespace baolian::node
