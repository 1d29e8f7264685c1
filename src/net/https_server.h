/// The HTTPS server of the node's API: TLS, HTTP/1.1 with keep-alive, one request at a time per
/// connection. Routes, JSON and access rights are the handler's task.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "core/result.h"
#include "net/http_message.h"
#include "net/tls_identity.h"

namespace baolian::net {

/// Answers one request, once, at any time and from any thread. Copies answer the same request. If
/// the last copy is destroyed without an answer, the client gets 500. A responder may outlive the
/// server; it then does nothing.
class Responder {
 public:
  using Deliver = std::function<void(HttpResponse)>;

  explicit Responder(Deliver deliver);
  /// Returns false and drops `response` if the request was already answered.
  bool respond(HttpResponse response) const;

 private:
  struct Once;
  std::shared_ptr<Once> once_;
};

/// Called on a server thread, concurrently if the server has several. It must not block: a slow
/// request is answered later through the Responder.
using HttpHandler = std::function<void(HttpRequest, Responder)>;

/// Checks a request by its header before its body is read. Returns a response to refuse the
/// request. May set `client` and `admission`. Called on a server thread, so it must not block.
using HttpHeaderCheck = std::function<std::optional<HttpResponse>(HttpRequest&)>;

struct HttpsServerConfig {
  std::string listen_address = "127.0.0.1";  ///< an IP address
  std::uint16_t listen_port = 0;             ///< 0 = any free one
  TlsIdentity identity;                      ///< see https_identity()
  std::uint32_t thread_count = 2;
  /// At this limit the server closes the connection that has been idle longest. If none is idle, it
  /// closes the new one.
  std::uint32_t connections_max = 1024;
  std::uint32_t header_bytes_max = 16 * 1024;       ///< above it: 431
  std::uint64_t body_bytes_max = 32 * 1024 * 1024;  ///< per request; above it: 413
  /// Received bytes of all requests that are being read or answered; above it: 503. One address may
  /// use half of it, one client at an address an eighth, but each at least one largest body.
  std::uint64_t body_bytes_total_max = 512 * 1024 * 1024;
  std::uint32_t handshake_timeout_ms = 5000;
  std::uint32_t idle_timeout_ms = 75000;   ///< from the last response to the end of the next header
  std::uint32_t read_timeout_ms = 30000;   ///< while no byte of a body arrives; then 408
  std::uint32_t write_timeout_ms = 30000;  ///< while the client accepts no byte of a response
  /// Minimum average rate of a body or response in bytes per second, see TransferClock.
  std::uint32_t rate_min = 8 * 1024;
  std::uint32_t stop_grace_ms = 2000;  ///< how long stop() waits for requests in progress
  HttpHeaderCheck check_header = {};   ///< for requests with a body; none: accept all
  bool uses_tls = true;                ///< false: plain HTTP, and `identity` is not used
};

struct HttpsCounters {
  std::uint64_t connections = 0;          ///< accepted since the start
  std::uint64_t refused_connections = 0;  ///< above connections_max
  std::uint64_t failed_handshakes = 0;
  std::uint64_t requests = 0;          ///< passed to the handler
  std::uint64_t refused_requests = 0;  ///< answered by the server or by check_header
  std::uint64_t open_connections = 0;  ///< currently
  std::uint64_t body_bytes = 0;        ///< of requests that are being received or answered
};

/// Threads: thread_count of its own. All functions are thread-safe, but stop() and the destructor
/// must not be called on a server thread.
class HttpsServer {
 public:
  /// Listens and starts to serve.
  /// Returns: Errc::connect_failed if the address is in use or invalid; Errc::tls_failed for an
  /// unusable identity.
  static Result<std::unique_ptr<HttpsServer>> start(HttpsServerConfig config, HttpHandler handler);
  ~HttpsServer();  ///< calls stop()
  HttpsServer(const HttpsServer&) = delete;
  HttpsServer& operator=(const HttpsServer&) = delete;

  std::uint16_t bound_port() const;
  /// Accepts no more requests, closes idle connections and waits up to stop_grace_ms for requests
  /// in progress.
  void stop();
  HttpsCounters counters() const;

 private:
  struct Core;
  class Connection;
  explicit HttpsServer(std::shared_ptr<Core> core);
  std::shared_ptr<Core> core_;
};

}  // namespace baolian::net
