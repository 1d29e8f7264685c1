#include "net/text_server.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>

#include "support/catch.h"

namespace baolian::net {
namespace {

files::Descriptor connect_to(std::uint16_t port) {
  files::Descriptor out(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(port);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  REQUIRE(::connect(out.value(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
  return out;
}

/// Sends the text and returns everything that comes until the server closes.
std::string answer_to(std::uint16_t port, const std::string& request) {
  const files::Descriptor client = connect_to(port);
  REQUIRE(files::write_all(client.value(), as_bytes(request)));
  std::string out;
  std::array<char, 1024> part{};
  for (;;) {
    const ssize_t got = ::recv(client.value(), part.data(), part.size(), 0);
    if (got <= 0) return out;
    out.append(part.data(), static_cast<std::size_t>(got));
  }
}

TEST_CASE("text server: the page, and nothing else", "[operation]") {
  const std::string page(300'000, 'x');
  const auto server = TextServer::start({}, [&] { return page; });
  REQUIRE(server.has_value());
  const std::uint16_t port = (*server)->bound_port();
  const std::string whole = answer_to(port, "GET /metrics HTTP/1.1\r\nHost: a\r\n\r\n");
  CHECK(whole.starts_with("HTTP/1.1 200 OK\r\n"));
  CHECK(whole.find("Content-Length: 300000\r\n") != std::string::npos);
  CHECK(whole.ends_with("\r\n\r\n" + page));
  CHECK(answer_to(port, "GET /metrics?a=b HTTP/1.0\r\n\r\n").starts_with("HTTP/1.1 200"));
  CHECK(answer_to(port, "HEAD /metrics HTTP/1.1\r\n\r\n").ends_with("close\r\n\r\n"));
  CHECK(answer_to(port, "GET / HTTP/1.1\r\n\r\n").starts_with("HTTP/1.1 404"));
  CHECK(answer_to(port, "POST /metrics HTTP/1.1\r\n\r\n").starts_with("HTTP/1.1 405"));
  CHECK(answer_to(port, "nonsense\r\n\r\n").starts_with("HTTP/1.1 405"));
  CHECK(answer_to(port, std::string(20'000, 'a')).empty());
}

TEST_CASE("text server: a client that says nothing does not keep others out", "[operation]") {
  const auto server = TextServer::start({}, [] { return std::string("page"); });
  REQUIRE(server.has_value());
  const files::Descriptor silent = connect_to((*server)->bound_port());
  CHECK(answer_to((*server)->bound_port(), "GET /metrics HTTP/1.1\r\n\r\n").ends_with("page"));
}

TEST_CASE("text server: an address in use is an error", "[operation]") {
  const auto first = TextServer::start({}, [] { return std::string(); });
  REQUIRE(first.has_value());
  TextServerConfig same;
  same.listen_port = (*first)->bound_port();
  const auto second = TextServer::start(same, [] { return std::string(); });
  REQUIRE_FALSE(second.has_value());
  CHECK(second.error().code == Errc::connect_failed);
  (*first)->stop();
  (*first)->stop();
}

}  // namespace
}  // namespace baolian::net
