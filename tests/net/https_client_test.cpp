#include "net/https_client.h"

#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <thread>

#include "net/https_server.h"
#include "net/net_fixture.h"
#include "support/catch.h"

using namespace baolian;  // NOLINT: a test

namespace {

Hash start(std::unique_ptr<net::HttpsServer>& out, net::HttpsServerConfig config,
           net::HttpHandler handler) {
  config.identity = *net::https_identity(*net::new_https_key(), {"127.0.0.1"});
  const Hash fingerprint = net::certificate_fingerprint(config.identity.certificate_der);
  auto started = net::HttpsServer::start(std::move(config), std::move(handler));
  REQUIRE(started.has_value());
  out = std::move(*started);
  return fingerprint;
}

void answer_ok(const net::HttpRequest&, const net::Responder& responder) { responder.respond({}); }

net::HttpsClient client_of(const net::HttpsServer& server, const Hash& fingerprint) {
  return net::HttpsClient(
      {.host = "127.0.0.1", .port = server.bound_port(), .certificate_fingerprint = fingerprint});
}

/// Passes bytes between one client and a server until it is cut.
class Forwarder {
 public:
  explicit Forwarder(std::uint16_t server_port) {
    listener_ = socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in address = loopback(0);
    REQUIRE(bind(listener_, reinterpret_cast<sockaddr*>(&address), sizeof address) == 0);
    REQUIRE(listen(listener_, 1) == 0);
    socklen_t size = sizeof address;
    REQUIRE(getsockname(listener_, reinterpret_cast<sockaddr*>(&address), &size) == 0);
    port_ = ntohs(address.sin_port);
    thread_ = std::thread([this, server_port] { pass(server_port); });
  }
  ~Forwarder() {
    cut();
    shutdown(listener_, SHUT_RDWR);
    thread_.join();
    close(listener_);
  }
  Forwarder(const Forwarder&) = delete;
  Forwarder& operator=(const Forwarder&) = delete;

  std::uint16_t port() const { return port_; }
  void cut() const { is_cut_ = true; }
  /// From now on, 512 bytes pass every 10 ms.
  void slow_down() const { is_slow_ = true; }

 private:
  static sockaddr_in loopback(std::uint16_t port) {
    sockaddr_in out{};
    out.sin_family = AF_INET;
    out.sin_port = htons(port);
    out.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    return out;
  }
  void pass(std::uint16_t server_port) const {
    const int client = accept(listener_, nullptr, nullptr);
    if (client < 0) return;
    const int server = socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in address = loopback(server_port);
    bool is_open = connect(server, reinterpret_cast<sockaddr*>(&address), sizeof address) == 0;
    std::array<pollfd, 2> ends{{{client, POLLIN, 0}, {server, POLLIN, 0}}};
    std::array<char, 4096> buffer{};
    while (is_open && !is_cut_) {
      poll(ends.data(), ends.size(), 10);
      if (is_slow_) poll(nullptr, 0, 10);
      for (std::size_t i = 0; i < ends.size(); ++i) {
        if (ends[i].revents == 0) continue;
        const ssize_t got = recv(ends[i].fd, buffer.data(), is_slow_ ? 512 : buffer.size(), 0);
        is_open =
            is_open && got > 0 &&
            send(ends[1 - i].fd, buffer.data(), static_cast<std::size_t>(got), MSG_NOSIGNAL) == got;
      }
    }
    close(client);
    close(server);
  }

  int listener_ = -1;
  std::uint16_t port_ = 0;
  mutable std::atomic<bool> is_cut_ = false;
  mutable std::atomic<bool> is_slow_ = false;
  std::thread thread_;
};

}  // namespace

TEST_CASE("https client: another certificate than the pinned one is refused", "[net][https]") {
  std::unique_ptr<net::HttpsServer> server;
  Hash fingerprint = start(server, {}, answer_ok);
  REQUIRE(client_of(*server, fingerprint).request("GET", "/").has_value());
  fingerprint.bytes[0] ^= 1;
  net::HttpsClient client = client_of(*server, fingerprint);
  const auto got = client.request("POST", "/", "secret");
  REQUIRE_FALSE(got.has_value());
  CHECK(got.error().code == Errc::tls_failed);
  CHECK(got.error().context.find("fingerprint") != std::string::npos);
  CHECK(server->counters().requests == 1);  // the secret was not sent
  CHECK(client.request("POST", "/", "secret").error().code == Errc::tls_failed);
}

TEST_CASE("https client: nobody there", "[net][https]") {
  std::unique_ptr<net::HttpsServer> server;
  const Hash fingerprint = start(server, {}, answer_ok);
  net::HttpsClient client = client_of(*server, fingerprint);
  server->stop();
  server.reset();
  CHECK(client.request("GET", "/").error().code == Errc::connect_failed);
  net::HttpsClient lost({.host = "no-such-host.invalid", .port = 1});
  CHECK(lost.request("GET", "/").error().code == Errc::connect_failed);
}

TEST_CASE("https client: a server that does not answer in time", "[net][https]") {
  std::vector<net::Responder> held;
  std::unique_ptr<net::HttpsServer> server;
  net::HttpsServerConfig config;
  config.stop_grace_ms = 10;
  const Hash fingerprint = start(
      server, std::move(config),
      [&](const net::HttpRequest&, const net::Responder& responder) { held.push_back(responder); });
  net::HttpsClient client({.host = "127.0.0.1",
                           .port = server->bound_port(),
                           .certificate_fingerprint = fingerprint,
                           .request_timeout_ms = 100});
  CHECK(client.request("GET", "/").error().code == Errc::timed_out);
  server->stop();
  CHECK(held.size() == 1);  // not sent again
}

TEST_CASE("https client: a kept connection that the server closed is made anew", "[net][https]") {
  std::unique_ptr<net::HttpsServer> server;
  net::HttpsServerConfig config;
  config.idle_timeout_ms = 50;
  const Hash fingerprint = start(server, std::move(config), answer_ok);
  net::HttpsClient client = client_of(*server, fingerprint);
  REQUIRE(client.request("GET", "/").has_value());
  const auto deadline = std::chrono::steady_clock::now() + test::kDeadline;
  while (server->counters().open_connections > 0) {
    REQUIRE(std::chrono::steady_clock::now() < deadline);
    std::this_thread::yield();
  }
  REQUIRE(client.request("GET", "/").has_value());
  CHECK(client.connection_count() == 2);
}

TEST_CASE("https client: what may have been carried out is not sent again", "[net][https]") {
  std::unique_ptr<net::HttpsServer> server;
  std::atomic<int> writes = 0;
  std::vector<net::Responder> held;
  const Hash fingerprint =
      start(server, {}, [&](const net::HttpRequest& request, const net::Responder& responder) {
        if (request.method == "GET") return (void)responder.respond({});
        held.push_back(responder);
        ++writes;
      });
  const Forwarder relay(server->bound_port());
  net::HttpsClient client(
      {.host = "127.0.0.1", .port = relay.port(), .certificate_fingerprint = fingerprint});
  REQUIRE(client.request("GET", "/").has_value());
  std::thread cut([&] {
    while (writes == 0) std::this_thread::yield();
    relay.cut();
  });
  const auto got = client.request("POST", "/", "write");
  cut.join();
  REQUIRE_FALSE(got.has_value());
  CHECK(got.error().code == Errc::closed);
  CHECK(client.connection_count() == 1);
  CHECK(writes == 1);
}

TEST_CASE("https client: a slow answer that moves is waited for", "[net][https]") {
  std::unique_ptr<net::HttpsServer> server;
  const Hash fingerprint =
      start(server, {}, [](net::HttpRequest request, const net::Responder& responder) {
        responder.respond({.body = std::move(request.body)});
      });
  net::HttpsClient client({.host = "127.0.0.1",
                           .port = server->bound_port(),
                           .certificate_fingerprint = fingerprint,
                           .request_timeout_ms = 1000});
  const std::string body(20u << 20, 'x');
  for (int i = 0; i < 3; ++i)
    CHECK(client.request("POST", "/", body).value().body.size() == body.size());
}

TEST_CASE("https client: a deadline ends an answer that still moves", "[net][https]") {
  std::unique_ptr<net::HttpsServer> server;
  const Hash fingerprint =
      start(server, {}, [](const net::HttpRequest&, const net::Responder& responder) {
        responder.respond({.body = std::string(200'000, 'x')});
      });
  const Forwarder relay(server->bound_port());
  net::HttpsClient client(
      {.host = "localhost", .port = relay.port(), .certificate_fingerprint = fingerprint});
  const auto now = [] { return std::chrono::steady_clock::now(); };
  REQUIRE(client.request("GET", "/", {}, {}, now() + test::kDeadline).has_value());
  relay.slow_down();  // the answer now takes four seconds
  const auto late = client.request("GET", "/", {}, {}, now() + std::chrono::seconds(1));
  REQUIRE_FALSE(late.has_value());
  CHECK(late.error().code == Errc::timed_out);
}

TEST_CASE("https client: an answer above its limit is an error", "[net][https]") {
  std::unique_ptr<net::HttpsServer> server;
  const Hash fingerprint =
      start(server, {}, [](const net::HttpRequest& request, const net::Responder& responder) {
        responder.respond({.body = std::string(request.path == "/big" ? 2000 : 10, 'x')});
      });
  net::HttpsClient client({.host = "127.0.0.1",
                           .port = server->bound_port(),
                           .certificate_fingerprint = fingerprint,
                           .response_bytes_max = 1000});
  CHECK(client.request("GET", "/big").error().code == Errc::limit_exceeded);
  CHECK(client.request("GET", "/small").value().body.size() == 10);
}

TEST_CASE("https client: line breaks do not reach the wire", "[net][https]") {
  std::unique_ptr<net::HttpsServer> server;
  const Hash fingerprint = start(server, {}, answer_ok);
  net::HttpsClient client = client_of(*server, fingerprint);
  CHECK(client.request("GET", "/ HTTP/1.1\r\nX: y").error().code == Errc::bad_argument);
  CHECK(client.request("G\r\nET", "/").error().code == Errc::bad_argument);
  CHECK(client.request("GET", "/", "", {{"X", "1\nY: 2"}}).error().code == Errc::bad_argument);
  CHECK(server->counters().requests == 0);
}
