/// A synchronous HTTPS client for one server with a known certificate. The CLI and the load
/// generator use it. TLS 1.3, one persistent connection, one request at a time.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "core/ids.h"
#include "core/result.h"
#include "net/http_message.h"

namespace baolian::net {

struct HttpsClientConfig {
  std::string host = {};  ///< name or IP address
  std::uint16_t port = 0;
  Hash certificate_fingerprint = {};  ///< SHA-256 of the server certificate's DER; the only check
  std::uint32_t connect_timeout_ms = 5000;  ///< TCP and TLS
  /// Time without any byte sent or received. A large record on a slow line may take longer in
  /// total.
  std::uint32_t request_timeout_ms = 30000;
  std::uint64_t response_bytes_max = 256 * 1024 * 1024;
  /// Gets the channel_binding() of each new connection. Returns the header Authorization for all
  /// its requests.
  std::function<std::string(const Hash&)> authorize = {};
};

/// A connection to one server.
///
/// Threads: one at a time.
class HttpsClient {
 public:
  using Instant = std::chrono::steady_clock::time_point;

  explicit HttpsClient(HttpsClientConfig config);
  ~HttpsClient();
  HttpsClient(HttpsClient&&) noexcept;
  HttpsClient& operator=(HttpsClient&&) noexcept;

  /// Sends a request and waits for the response. Any HTTP status is a value, not an error. `target`
  /// is sent unchanged: see percent_encode(). The call ends at `deadline`, whether it is
  /// looking up the name, connecting or receiving.
  ///
  /// If a persistent connection turns out to be closed before any byte of a response arrived, GET
  /// and HEAD are sent once more on a new one. Other requests may have been carried out (RFC 9110,
  /// 9.2.2): they return Errc::closed, and the caller must find out the outcome.
  ///
  /// Returns: Errc::connect_failed; Errc::tls_failed, also for another certificate;
  /// Errc::timed_out; Errc::closed; Errc::http_malformed; Errc::limit_exceeded for a response above
  /// response_bytes_max; Errc::bad_argument for a line break in method, target or header.
  Result<HttpResponse> request(const std::string& method, const std::string& target,
                               std::string body = {}, const HttpHeaders& headers = {},
                               Instant deadline = Instant::max());

  /// Number of connections opened so far; stays 1 while keep-alive works.
  std::uint64_t connection_count() const;

 private:
  class State;
  std::unique_ptr<State> state_;
};

}  // namespace baolian::net
