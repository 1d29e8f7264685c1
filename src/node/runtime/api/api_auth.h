/// A member key signs each API request, or one TLS connection (docs/integrate/api.md,
/// "Authentication").
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>

#include "core/codec.h"
#include "core/ids.h"
#include "crypto/signing.h"
#include "net/http_message.h"

namespace baolian::node {

using ApiNonce = FixedBytes<struct ApiNonceTag, 16>;

/// The object that an API request signs, under ObjectType::api_request, epoch 0.
struct ApiRequest {
  std::string method;
  std::string target;  ///< path and query as sent
  Hash body_hash;      ///< hash of the body, even if it is empty
  TimeMs time;
  ApiNonce nonce;
  Hash server;  ///< fingerprint of the HTTPS certificate that the client has pinned

  FIELDS(ApiRequest){
      FIELD(method, at_most(16), "GET, POST ..."),
      FIELD(target, at_most(4096), "path and query as sent"),
      FIELD(body_hash, "hash of the body"),
      FIELD(time, "client's clock, ms"),
      FIELD(nonce, "random, accepted once"),
      FIELD(server, "SHA-256 of the node's HTTPS certificate; zeros = any node"),
  };
};

inline constexpr std::uint64_t kApiWindowMs = 60'000;

/// Returns the value of the Authorization header. `server` binds the request to one node. Otherwise
/// the node that receives it could send it to another node in the signer's name.
/// Requires: method of at most 16 and target of at most 4,096 bytes.
std::string sign_api_request(std::string_view method, std::string_view target,
                             std::string_view body, TimeMs now, const ChainId& chain,
                             const crypto::Signer& signer, const Hash& server = {});

/// Returns the value of the Authorization header for all requests of the connection with this
/// net::channel_binding().
std::string sign_api_connection(const Hash& channel_binding, const ChainId& chain,
                                const crypto::Signer& signer, const Hash& server);
bool is_connection_signature(std::string_view authorization);

/// Verifies signed requests and remembers their nonces while the time window lasts. Thread-safe.
class ApiAuthenticator {
 public:
  struct Options {
    Hash server{};     ///< this node's certificate; requests for another one are refused
    TimeMs started{};  ///< refuse earlier requests: their nonces are unknown here
    /// Decides whether a key may call the API. Other keys are refused before the body is read or a
    /// signature is verified. Empty: all keys may.
    std::function<bool(const PublicKey&)> may_ask{};
  };

  ApiAuthenticator(ChainId chain, const crypto::Verifier& verifier)
      : ApiAuthenticator(chain, verifier, Options{}) {}
  ApiAuthenticator(ChainId chain, const crypto::Verifier& verifier, Options options)
      : chain_(chain),
        verifier_(verifier),
        options_(std::move(options)),
        forgotten_before_(options_.started.value) {}

  /// A request whose header was accepted. While it exists, no other request can use its nonce.
  struct Admission {
    TimeMs at;
    PublicKey key;
  };
  /// Checks a header before the body arrives, which may take longer than the time window: format,
  /// key, time and nonce. Returns: Errc::not_authorized with the correction to make.
  Result<std::shared_ptr<const Admission>> admit(std::string_view authorization, TimeMs now);

  /// Returns the key that signed the request. `admission` is the one of this request's header, if
  /// it was accepted before the body arrived.
  /// Returns: Errc::not_authorized with the correction to make, for a missing or malformed header,
  /// an unknown key, a time outside the window, a repeated nonce or a bad signature; Errc::busy if
  /// too many nonces are stored.
  Result<PublicKey> check(std::string_view authorization, std::string_view method,
                          std::string_view target, std::string_view body, TimeMs now,
                          const Admission* admission = nullptr);

  /// Returns the key that signed this connection. Verifies a header only the first time that the
  /// connection has it. Returns: Errc::not_authorized with the correction to make.
  Result<PublicKey> check_connection(std::string_view authorization,
                                     net::HttpConnection* connection) const;

 private:
  using Seen = std::pair<ApiNonce, PublicKey>;  // nonces differ in their first byte
  /// Nonces of accepted headers, at most one per connection. They may outlive the authenticator.
  struct Admitted {
    std::mutex mutex;
    std::set<Seen> nonces;
  };
  Result<void> check_key(const PublicKey& key) const;
  Result<void> check_new(const Seen& id, TimeMs time, TimeMs now);
  static constexpr std::size_t kNoncesMax = 1'000'000;
  ChainId chain_;
  const crypto::Verifier& verifier_;
  Options options_;
  std::shared_ptr<Admitted> admitted_ = std::make_shared<Admitted>();
  std::mutex mutex_;
  std::set<Seen> seen_;
  std::multimap<std::uint64_t, Seen> by_time_;  // time of the request, ms
  std::uint64_t forgotten_before_ = 0;          // nonces of earlier requests are forgotten
};

}  // namespace baolian::node
