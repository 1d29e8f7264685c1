#include "net/text_server.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>

#include "core/clock.h"
#include "core/thread_name.h"

namespace baolian::net {
namespace {

constexpr std::uint64_t kClientMs = 2'000;
constexpr std::size_t kTextRequestBytesMax = 16 * 1024;

/// Waits until the socket is ready for `events`. Returns false at the deadline.
bool is_ready(int socket, short events, std::uint64_t deadline_ms) {
  for (;;) {
    const std::uint64_t now_ms = steady_ms();
    if (now_ms >= deadline_ms) return false;
    pollfd one{socket, events, 0};
    const int found = ::poll(&one, 1, static_cast<int>(deadline_ms - now_ms));
    if (found > 0) return true;
    if (found < 0 && errno != EINTR) return false;
  }
}

/// Reads a request up to the empty line after its header. Returns the first line; empty if the
/// request is too long or does not end in time.
std::string read_request_line(int client, std::uint64_t deadline_ms) {
  std::string text;
  std::array<char, 4096> part{};
  while (!text.contains("\r\n\r\n")) {
    if (text.size() > kTextRequestBytesMax || !is_ready(client, POLLIN, deadline_ms)) return {};
    const ssize_t got = ::recv(client, part.data(), part.size(), 0);
    if (got <= 0) return {};
    text.append(part.data(), static_cast<std::size_t>(got));
  }
  return text.substr(0, text.find("\r\n"));
}

void send_text(int client, std::string_view text, std::uint64_t deadline_ms) {
  while (!text.empty() && is_ready(client, POLLOUT, deadline_ms)) {
    const ssize_t sent = ::send(client, text.data(), text.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
    if (sent < 0 && errno != EAGAIN && errno != EINTR) return;
    if (sent > 0) text.remove_prefix(static_cast<std::size_t>(sent));
  }
}

std::string http_text(const char* status, const std::string& content_type, const std::string& body,
                      bool has_body) {
  return std::string("HTTP/1.1 ") + status + "\r\nContent-Type: " + content_type +
         "\r\nContent-Length: " + std::to_string(body.size()) + "\r\nConnection: close\r\n\r\n" +
         (has_body ? body : std::string());
}

}  // namespace

Result<std::unique_ptr<TextServer>> TextServer::start(TextServerConfig config, Page page) {
  std::unique_ptr<TextServer> out(new TextServer(std::move(config), std::move(page)));
  TRY(out->listen());
  out->thread_ = std::thread([server = out.get()] {
    name_thread("metrics");
    server->run();
  });
  return out;
}

TextServer::~TextServer() { stop(); }

void TextServer::stop() {
  if (stopping_.exchange(true)) return;
  const std::uint64_t one = 1;
  static_cast<void>(::write(wake_.value(), &one, sizeof one) == sizeof one);
  if (thread_.joinable()) thread_.join();
}

Result<void> TextServer::listen() {
  const auto refuse = [this](const char* why) {
    return fail(Errc::connect_failed, "cannot listen on " + config_.listen_address + ":" +
                                          std::to_string(config_.listen_port) + ": " + why);
  };
  sockaddr_in v4{};
  sockaddr_in6 v6{};
  v4.sin_family = AF_INET;
  v4.sin_port = htons(config_.listen_port);
  v6.sin6_family = AF_INET6;
  v6.sin6_port = htons(config_.listen_port);
  const char* const host = config_.listen_address.c_str();
  const bool is_v4 = ::inet_pton(AF_INET, host, &v4.sin_addr) == 1;
  if (!is_v4 && ::inet_pton(AF_INET6, host, &v6.sin6_addr) != 1) return refuse("no IP address");
  auto* const address = is_v4 ? reinterpret_cast<sockaddr*>(&v4) : reinterpret_cast<sockaddr*>(&v6);
  socklen_t size = is_v4 ? sizeof v4 : sizeof v6;

  listener_ =
      files::Descriptor(::socket(is_v4 ? AF_INET : AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0));
  wake_ = files::Descriptor(::eventfd(0, EFD_CLOEXEC));
  if (!listener_.is_open() || !wake_.is_open()) return refuse(std::strerror(errno));
  const int yes = 1;
  ::setsockopt(listener_.value(), SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  const bool listens = ::bind(listener_.value(), address, size) == 0 &&
                       ::listen(listener_.value(), 16) == 0 &&
                       ::getsockname(listener_.value(), address, &size) == 0;
  if (!listens) return refuse(std::strerror(errno));
  port_ = ntohs(is_v4 ? v4.sin_port : v6.sin6_port);
  return ok();
}

void TextServer::run() {
  while (!stopping_) {
    std::array<pollfd, 2> both{pollfd{listener_.value(), POLLIN, 0},
                               pollfd{wake_.value(), POLLIN, 0}};
    if (::poll(both.data(), both.size(), -1) <= 0 || both[0].revents == 0) continue;
    const files::Descriptor client(::accept4(listener_.value(), nullptr, nullptr, SOCK_CLOEXEC));
    if (client.is_open()) {
      serve(client.value());
    } else {
      // Out of file descriptors, for example: the connection still waits, so poll() returns at
      // once.
      ::poll(&both[1], 1, 100);
    }
  }
}

void TextServer::serve(int client) const {
  const std::uint64_t deadline_ms = steady_ms() + kClientMs;
  const std::string line = read_request_line(client, deadline_ms);
  if (!line.empty()) send_text(client, answer(line), deadline_ms);
}

std::string TextServer::answer(const std::string& request_line) const {
  const std::size_t space = request_line.find(' ');
  const std::string method = request_line.substr(0, space);
  std::string target = space == std::string::npos ? "" : request_line.substr(space + 1);
  target = target.substr(0, target.find_first_of(" ?"));
  const std::string plain = "text/plain; charset=utf-8";
  if (method != "GET" && method != "HEAD") {
    return http_text("405 Method Not Allowed", plain, "use GET\n", true);
  }
  if (target != config_.path) {
    return http_text("404 Not Found", plain, "the page is " + config_.path + "\n", method == "GET");
  }
  return http_text("200 OK", config_.content_type, page_(), method == "GET");
}

}  // namespace baolian::net
