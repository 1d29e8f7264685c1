#include "net/https_server.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <array>
#include <boost/asio/dispatch.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/strand.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <boost/beast/ssl.hpp>
#include <chrono>
#include <condition_variable>
#include <ctime>
#include <map>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include "core/thread_name.h"
#include "net/http_target.h"
#include "net/http_words.h"
#include "net/listen.h"
#include "net/tls_context.h"
#include "net/transfer_clock.h"

namespace baolian::net {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
using boost::system::error_code;
using tcp = asio::ip::tcp;

/// Asio's default executor hides the type of a strand, and allocates for that in each operation.
using ServerStrand = asio::strand<asio::io_context::executor_type>;
using ServerTcp = beast::basic_stream<tcp, ServerStrand>;

namespace {

constexpr std::uint32_t kAcceptRetryMs = 100;
constexpr std::uint32_t kShutdownTimeoutMs = 1000;
/// After a refusal the server reads and drops the rest of the request, up to these limits.
/// Otherwise a reset could destroy the response before the client has read it.
constexpr std::uint32_t kDrainTimeoutMs = 5000;
constexpr std::size_t kDrainBytesMax = 256 * 1024 * 1024;
/// The kernel reports free space in steps of a third of this buffer. With a large buffer a slow
/// client that reads all the time would seem to be stalled.
constexpr int kSendBufferBytes = 256 * 1024;

using std::chrono::steady_clock;
std::chrono::milliseconds milliseconds(std::uint32_t ms) { return std::chrono::milliseconds(ms); }
std::int64_t steady_now() { return steady_clock::now().time_since_epoch().count(); }

/// The text as a JSON string. It may contain bytes from a client.
std::string json_quoted(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 0x20) {
      out += fmt::format("\\u{:04x}", unsigned{byte});
      continue;
    }
    if (c == '"' || c == '\\') out += '\\';
    out += c;
  }
  return out + '"';
}

/// A response of the server itself, in the same format as API errors.
HttpResponse plain_answer(unsigned status, std::string_view code, std::string_view message,
                          std::string_view what_to_do) {
  return {.status = status,
          .body = fmt::format(R"({{"code":{},"message":{},"what_to_do":{},"request_id":""}})",
                              json_quoted(code), json_quoted(message), json_quoted(what_to_do))};
}

/// The time in the format of RFC 9110, 5.6.7: in English, independent of the locale.
std::string http_date(std::time_t now) {
  std::tm utc{};
  gmtime_r(&now, &utc);
  return fmt::format("{:%a, %d %b %Y %H:%M:%S} GMT", utc);
}

/// False for a response that would corrupt the HTTP stream, for example by a line break in a
/// header.
bool is_sendable(const HttpResponse& response) {
  if (response.status < 200 || response.status > 599) return false;
  return !has_line_break(response.content_type) && are_sendable(response.headers);
}

}  // namespace

/// A connection with or without TLS, as one type for Beast's operations.
class ServerStream {
 public:
  using executor_type = ServerTcp::executor_type;
  using Tls = beast::ssl_stream<ServerTcp&>;

  ServerStream(ServerTcp::socket_type socket, std::optional<asio::ssl::context>& context)
      : plain_(std::move(socket)) {
    if (context) tls_.emplace(plain_, *context);
  }

  executor_type get_executor() { return plain_.get_executor(); }
  ServerTcp& plain() { return plain_; }
  Tls* tls() { return tls_ ? &*tls_ : nullptr; }

  template <typename Buffers, typename Done>
  void async_read_some(const Buffers& buffers, Done&& done) {
    if (tls_) return tls_->async_read_some(buffers, std::forward<Done>(done));
    plain_.async_read_some(buffers, std::forward<Done>(done));
  }

  template <typename Buffers, typename Done>
  void async_write_some(const Buffers& buffers, Done&& done) {
    if (tls_) return tls_->async_write_some(buffers, std::forward<Done>(done));
    plain_.async_write_some(buffers, std::forward<Done>(done));
  }

 private:
  ServerTcp plain_;
  std::optional<Tls> tls_;
};

// ---------------------------------------------------------------- Responder

struct Responder::Once {
  explicit Once(Deliver d) : deliver(std::move(d)) {}
  ~Once() {
    if (!is_answered.exchange(true)) {
      deliver(plain_answer(500, "internal", "the request was not answered", "try again"));
    }
  }
  Deliver deliver;
  std::atomic<bool> is_answered = false;
};

Responder::Responder(Deliver deliver) : once_(std::make_shared<Once>(std::move(deliver))) {}

bool Responder::respond(HttpResponse response) const {
  if (once_->is_answered.exchange(true)) return false;
  once_->deliver(std::move(response));
  return true;
}

// ---------------------------------------------------------------- the shared state

struct HttpsServer::Core : std::enable_shared_from_this<HttpsServer::Core> {
  Core(HttpsServerConfig c, HttpHandler h)
      : config(std::move(c)), handler(std::move(h)), io(static_cast<int>(config.thread_count)) {}

  Result<void> listen();
  void accept_next();
  void on_accept(const error_code& failed, ServerTcp::socket_type socket);
  bool make_room();
  void forget(std::uint64_t id);
  void stop();
  bool reserve_body(const std::vector<std::string>& shares, std::uint64_t size_bytes);
  void release_body(const std::vector<std::string>& shares, std::uint64_t size_bytes);

  HttpsServerConfig config;
  const HttpHandler handler;
  asio::io_context io;  // first member: destroyed last
  // Keeps the threads alive while requests wait for their responses and no I/O is pending.
  asio::executor_work_guard<asio::io_context::executor_type> work = asio::make_work_guard(io);
  std::optional<asio::ssl::context> tls;
  tcp::acceptor acceptor{asio::make_strand(io)};
  asio::steady_timer accept_timer{acceptor.get_executor()};
  std::uint16_t port = 0;
  std::vector<std::thread> threads;
  std::atomic<bool> is_stopping = false;
  std::atomic<std::uint64_t> requests = 0;
  std::atomic<std::uint64_t> refused_requests = 0;
  std::atomic<std::uint64_t> failed_handshakes = 0;

  std::mutex stop_mutex;
  std::mutex mutex;  // guards the members below
  std::condition_variable all_closed;
  std::map<std::uint64_t, std::shared_ptr<Connection>> connections;
  std::uint64_t accepted = 0;
  std::uint64_t refused_connections = 0;

  std::mutex body_mutex;
  std::map<std::string, std::uint64_t> body_bytes;  ///< by share; "" is the sum
};

// ---------------------------------------------------------------- one connection

/// Runs on the connection's strand only. Lives as long as Core lists it.
class HttpsServer::Connection : public std::enable_shared_from_this<HttpsServer::Connection> {
 public:
  Connection(Core& core, std::uint64_t id, ServerTcp::socket_type socket)
      : core_(core), id_(id), stream_(std::move(socket), core.tls) {
    error_code ec;
    lowest().socket().set_option(tcp::no_delay(true), ec);
    lowest().socket().set_option(asio::socket_base::send_buffer_size(kSendBufferBytes), ec);
    const auto endpoint = lowest().socket().remote_endpoint(ec);
    if (!ec) remote_address_ = endpoint.address().to_string();
  }

  void start() {
    asio::dispatch(stream_.get_executor(), [self = shared_from_this()] { self->handshake(); });
  }

  /// Steady time since which the connection is idle; 0 while it handles a request. Thread-safe.
  std::int64_t idle_since() const { return idle_since_; }

  /// Posts the stop instead of running it: the caller holds the lock that a closing connection
  /// needs.
  void stop_soon() {
    asio::post(stream_.get_executor(), [self = shared_from_this()] {
      if (self->idle_since_ != 0) self->finish();
    });
  }

 private:
  ServerTcp& lowest() { return stream_.plain(); }

  void handshake() {
    if (stream_.tls() == nullptr) return read_header();
    lowest().expires_after(milliseconds(core_.config.handshake_timeout_ms));
    stream_.tls()->async_handshake(
        asio::ssl::stream_base::server, [self = shared_from_this()](const error_code& failed) {
          if (failed) {
            ++self->core_.failed_handshakes;
            return self->finish();
          }
          self->shared_->channel_binding = channel_binding(self->stream_.tls()->native_handle());
          self->read_header();
        });
  }

  void read_header() {
    release_body();
    if (core_.is_stopping) return shut_down();
    parser_.emplace();
    parser_->header_limit(core_.config.header_bytes_max);
    parser_->body_limit(core_.config.body_bytes_max);
    idle_since_ = steady_now();
    lowest().expires_after(milliseconds(core_.config.idle_timeout_ms));
    http::async_read_header(stream_, buffer_, *parser_,
                            [self = shared_from_this()](const error_code& failed, std::size_t) {
                              self->on_header(failed);
                            });
  }

  void on_header(const error_code& failed) {
    idle_since_ = 0;
    if (is_finished_) return;
    if (failed) return on_read_failed(failed);
    if (!take_header()) return;
    const auto length = parser_->content_length();
    if (length && *length > core_.config.body_bytes_max) return refuse_too_large();
    if (parser_->is_done()) return handle();
    if (core_.config.check_header) {
      if (auto refusal = core_.config.check_header(request_)) return refuse(*std::move(refusal));
    }
    const auto expect = parser_->get()[http::field::expect];
    if (beast::iequals(expect, "100-continue")) return write_continue();
    begin_body();
  }

  /// Reads the header into the request. Returns false if the request was refused.
  bool take_header() {
    const auto& message = parser_->get();
    auto target = parse_http_target({message.target().data(), message.target().size()});
    const bool has_host = message.version() < 11 || message.count(http::field::host) == 1;
    if (!target || !has_host) {
      refuse(plain_answer(
          400, "http_malformed",
          target ? "the Host header is missing or appears twice" : target.error().context,
          "correct the request; docs/integrate/api.md describes it"));
      return false;
    }
    request_ = {};
    request_.method = std::string(message.method_string());
    request_.target = std::string(message.target());
    request_.path = std::move(target->path);
    request_.query = std::move(target->query);
    request_.headers = headers_of(message);
    request_.remote_address = remote_address_;
    request_.is_tls = stream_.tls() != nullptr;
    request_.connection = shared_;
    return true;
  }

  void write_continue() {
    continue_.emplace(http::status::continue_, parser_->get().version());
    lowest().expires_after(milliseconds(core_.config.write_timeout_ms));
    http::async_write(stream_, *continue_,
                      [self = shared_from_this()](const error_code& failed, std::size_t) {
                        if (failed) return self->finish();
                        self->begin_body();
                      });
  }

  /// Turns off the stream's own timeout, which would close the socket before the client gets an
  /// error.
  void begin_body() {
    lowest().expires_never();
    buffer_.reserve(kTlsRecordBytes);
    body_clock_.emplace(limits(core_.config.read_timeout_ms), steady_clock::now());
    // A small body arrives with its header, so reading it cannot wait.
    const auto length = parser_->content_length();
    if (!length || *length > buffer_.size()) watch_body();
    read_body();
  }

  void watch_body() {
    body_timer_.expires_at(body_clock_->deadline());
    body_timer_.async_wait([self = shared_from_this()](const error_code& cancelled) {
      if (cancelled || !self->body_clock_ || self->is_finished_) return;
      if (steady_clock::now() < self->body_clock_->deadline()) return self->watch_body();
      self->lowest().cancel();  // read_body() then detects the timeout
    });
  }

  void end_body() {
    body_clock_.reset();
    body_timer_.cancel();
  }

  /// Reads in pieces, so that received bytes count against the limits and not the announced length.
  void read_body() {
    if (!count_body()) {
      end_body();
      HttpResponse busy = plain_answer(503, "busy", "the node is busy", "try again in a moment");
      busy.headers.emplace_back("Retry-After", "1");  // seconds
      return refuse(std::move(busy));
    }
    if (parser_->is_done()) {
      end_body();
      return handle();
    }
    http::async_read_some(stream_, buffer_, *parser_,
                          [self = shared_from_this()](const error_code& failed, std::size_t size) {
                            if (self->is_finished_) return;
                            const auto now = steady_clock::now();
                            const bool is_late = now >= self->body_clock_->deadline();
                            self->body_clock_->add(size, now);
                            if (!failed) return self->read_body();
                            self->end_body();
                            if (failed == asio::error::operation_aborted && is_late)
                              return self->refuse_too_slow();
                            self->on_read_failed(failed);
                          });
  }

  bool count_body() {
    const std::uint64_t more = parser_->get().body().size() - reserved_bytes_;
    if (more == 0) return true;
    if (body_shares_.empty()) {
      body_shares_ = {"", remote_address_, remote_address_ + " " + request_.client};
    }
    if (!core_.reserve_body(body_shares_, more)) return false;
    reserved_bytes_ += more;
    return true;
  }

  void on_read_failed(const error_code& failed) {
    if (failed == http::error::end_of_stream) return shut_down();
    if (failed == http::error::body_limit) return refuse_too_large();
    if (failed == http::error::header_limit) {
      return refuse(plain_answer(
          431, "limit_exceeded",
          fmt::format("the request header is larger than {} bytes", core_.config.header_bytes_max),
          "send what is long in the body"));
    }
    if (is_http_error(failed) && failed != http::error::partial_message) {
      return refuse(plain_answer(400, "http_malformed", "the request is not valid HTTP",
                                 "correct the client; docs/integrate/api.md describes requests"));
    }
    finish();  // closed, reset or timed out: no response is possible
  }

  void refuse_too_large() {
    refuse(
        plain_answer(413, "limit_exceeded",
                     fmt::format("the request body is larger than {} bytes, the limit of this node",
                                 core_.config.body_bytes_max),
                     "send less in one request, or raise the node's api_body_mib"));
  }

  void refuse_too_slow() {
    refuse(plain_answer(408, "timed_out",
                        fmt::format("the body came too slowly: nothing for {} s, or less than {} "
                                    "bytes a second on the average; nothing was done",
                                    core_.config.read_timeout_ms / 1000, core_.config.rate_min),
                        "send the request again on a faster line"));
  }

  /// Refuses an unreadable request and closes the connection, because the start of the next request
  /// is unknown.
  void refuse(HttpResponse response) {
    ++core_.refused_requests;
    must_drain_ = true;
    write(std::move(response));
  }

  void handle() {
    request_.body = std::move(parser_->get().body());
    ++core_.requests;
    lowest().expires_never();
    Responder responder([core = core_.weak_from_this(),
                         connection = weak_from_this()](HttpResponse response) {
      const auto keeps_io = core.lock();
      const auto self = connection.lock();
      if (keeps_io == nullptr || self == nullptr) return;
      asio::dispatch(self->stream_.get_executor(), [self, answer = std::move(response)]() mutable {
        if (!self->is_finished_) self->write(std::move(answer));
      });
    });
    try {
      core_.handler(std::move(request_), std::move(responder));
    } catch (const std::exception&) {
      // An external library threw inside the handler. The Responder is destroyed, so the client
      // gets 500.
    }
  }

  void write(HttpResponse answer) {
    if (!is_sendable(answer)) {
      answer = plain_answer(500, "internal", "the answer was not valid", "report it");
    }
    const auto& asked = parser_->get();
    const bool keeps_alive = !must_drain_ && asked.keep_alive() && !core_.is_stopping;
    const bool has_no_body = answer.status == 204 || answer.status == 304;
    response_.emplace(static_cast<http::status>(answer.status), must_drain_ ? 11 : asked.version());
    response_->set(http::field::date, http_date(std::time(nullptr)));
    for (const auto& [name, value] : answer.headers) response_->insert(name, value);
    if (response_->count(http::field::cache_control) == 0) {
      response_->set(http::field::cache_control, "no-store");  // most answers have personal data
    }
    if (!has_no_body) response_->set(http::field::content_type, answer.content_type);
    response_->keep_alive(keeps_alive);
    if (!has_no_body) {
      response_->content_length(answer.body.size());
      if (must_drain_ || asked.method() != http::verb::head) {
        response_->body() = std::move(answer.body);
      }
    }
    serializer_.emplace(*response_);
    answer_clock_.emplace(limits(core_.config.write_timeout_ms), steady_clock::now());
    write_next(keeps_alive);
  }

  void write_next(bool keeps_alive) {
    lowest().expires_at(answer_clock_->deadline());
    http::async_write_some(
        stream_, *serializer_,
        [self = shared_from_this(), keeps_alive](const error_code& failed, std::size_t size) {
          if (failed) return self->finish();
          self->answer_clock_->add(size, steady_clock::now());
          if (!self->serializer_->is_done()) return self->write_next(keeps_alive);
          self->serializer_.reset();
          self->response_.reset();
          if (self->must_drain_) return self->drain_first();
          if (!keeps_alive) return self->shut_down();
          self->read_header();
        });
  }

  void drain_first() {
    error_code ignored;
    lowest().socket().shutdown(tcp::socket::shutdown_send, ignored);
    lowest().expires_after(milliseconds(kDrainTimeoutMs));
    drain_next();
  }

  void drain_next() {
    lowest().async_read_some(
        asio::buffer(drain_buffer_),
        [self = shared_from_this()](const error_code& failed, std::size_t size) {
          self->drained_bytes_ += size;
          if (failed || self->drained_bytes_ > kDrainBytesMax) return self->finish();
          self->drain_next();
        });
  }

  void shut_down() {
    if (stream_.tls() == nullptr) return finish();
    lowest().expires_after(milliseconds(kShutdownTimeoutMs));
    stream_.tls()->async_shutdown(
        [self = shared_from_this()](const error_code&) { self->finish(); });
  }

  TransferClock::Limits limits(std::uint32_t stall_ms) const {
    return {milliseconds(stall_ms), core_.config.rate_min};
  }

  void release_body() {
    if (reserved_bytes_ > 0) core_.release_body(body_shares_, reserved_bytes_);
    reserved_bytes_ = 0;
    body_shares_.clear();
  }

  void finish() {
    if (is_finished_) return;
    is_finished_ = true;
    idle_since_ = 0;
    end_body();
    release_body();
    lowest().close();
    core_.forget(id_);
  }

  Core& core_;
  const std::uint64_t id_;
  ServerStream stream_;
  beast::flat_buffer buffer_;
  std::optional<http::request_parser<http::string_body>> parser_;
  std::optional<http::response<http::empty_body>> continue_;
  HttpRequest request_;  // being read
  const std::shared_ptr<HttpConnection> shared_ = std::make_shared<HttpConnection>();
  std::optional<TransferClock> body_clock_;
  asio::steady_timer body_timer_{stream_.get_executor()};
  std::optional<http::response<http::string_body>> response_;
  std::optional<http::response_serializer<http::string_body>> serializer_;
  std::optional<TransferClock> answer_clock_;
  std::string remote_address_;
  std::vector<std::string> body_shares_;  // all of them, its address, its client
  std::uint64_t reserved_bytes_ = 0;
  std::size_t drained_bytes_ = 0;
  std::array<std::uint8_t, 4096> drain_buffer_{};
  std::atomic<std::int64_t> idle_since_ = steady_now();  // 0: busy; else it may be closed
  bool is_finished_ = false;
  bool must_drain_ = false;
};

// ---------------------------------------------------------------- accepting and stopping

Result<void> HttpsServer::Core::listen() {
  if (config.uses_tls) {
    TRY(SslContextHandle context, https_server_tls_context(config.identity));
    config.identity = {};
    tls.emplace(context.release());
  }
  TRY(port, listen_on(acceptor, config.listen_address, config.listen_port));
  return ok();
}

void HttpsServer::Core::accept_next() {
  acceptor.async_accept(asio::make_strand(io),
                        [this](const error_code& failed, ServerTcp::socket_type socket) {
                          on_accept(failed, std::move(socket));
                        });
}

void HttpsServer::Core::on_accept(const error_code& failed, ServerTcp::socket_type socket) {
  if (is_stopping || failed == asio::error::operation_aborted) return;
  if (failed) {  // for example, no file descriptors: try again later
    accept_timer.expires_after(milliseconds(kAcceptRetryMs));
    accept_timer.async_wait([this](const error_code& cancelled) {
      if (!cancelled) accept_next();
    });
    return;
  }
  std::shared_ptr<Connection> connection;
  {
    const std::lock_guard lock(mutex);
    if (connections.size() < config.connections_max || make_room()) {
      const std::uint64_t id = ++accepted;
      connection = std::make_shared<Connection>(*this, id, std::move(socket));
      connections.emplace(id, connection);
    } else {
      ++refused_connections;
    }
  }
  if (connection != nullptr) connection->start();
  accept_next();
}

/// Closes the connection that has been idle longest, so that idle clients cannot lock out active
/// ones. Returns false if none is idle, or if too many connections are still closing. Requires: the
/// lock.
bool HttpsServer::Core::make_room() {
  if (connections.size() >= 2 * std::size_t{config.connections_max}) return false;
  std::shared_ptr<Connection> longest;
  for (const auto& [id, connection] : connections) {
    const std::int64_t since = connection->idle_since();
    if (since != 0 && (longest == nullptr || since < longest->idle_since())) longest = connection;
  }
  if (longest != nullptr) longest->stop_soon();
  return longest != nullptr;
}

void HttpsServer::Core::forget(std::uint64_t id) {
  const std::lock_guard lock(mutex);
  connections.erase(id);
  if (connections.empty()) all_closed.notify_all();
}

/// Clients that send slowly can use up their own share only.
bool HttpsServer::Core::reserve_body(const std::vector<std::string>& shares,
                                     std::uint64_t size_bytes) {
  const std::uint64_t total = config.body_bytes_total_max;
  const std::array limits = {total, std::max(total / 2, config.body_bytes_max),
                             std::max(total / 8, config.body_bytes_max)};
  const std::lock_guard lock(body_mutex);
  for (std::size_t i = 0; i < shares.size(); ++i) {
    const auto used = body_bytes.find(shares[i]);
    if ((used == body_bytes.end() ? 0 : used->second) + size_bytes > limits.at(i)) return false;
  }
  for (const std::string& share : shares) body_bytes[share] += size_bytes;
  return true;
}

void HttpsServer::Core::release_body(const std::vector<std::string>& shares,
                                     std::uint64_t size_bytes) {
  const std::lock_guard lock(body_mutex);
  for (const std::string& share : shares) {
    const auto used = body_bytes.find(share);
    if ((used->second -= size_bytes) == 0) body_bytes.erase(used);
  }
}

void HttpsServer::Core::stop() {
  const std::lock_guard stop_lock(stop_mutex);
  if (is_stopping.exchange(true)) return;
  asio::dispatch(acceptor.get_executor(), [this] {
    error_code ignored;
    acceptor.close(ignored);
    accept_timer.cancel();
  });
  {
    std::unique_lock lock(mutex);
    for (const auto& [id, connection] : connections) connection->stop_soon();
    all_closed.wait_for(lock, milliseconds(config.stop_grace_ms),
                        [this] { return connections.empty(); });
  }
  io.stop();
  for (std::thread& thread : threads) thread.join();
  const std::lock_guard lock(mutex);
  connections.clear();
}

HttpsServer::HttpsServer(std::shared_ptr<Core> core) : core_(std::move(core)) {}
HttpsServer::~HttpsServer() { stop(); }

Result<std::unique_ptr<HttpsServer>> HttpsServer::start(HttpsServerConfig config,
                                                        HttpHandler handler) {
  ASSERT(handler);
  if (config.thread_count == 0 || config.thread_count > 256 || config.rate_min == 0) {
    return fail(Errc::bad_argument, "the HTTPS server needs 1 to 256 threads and a lowest rate");
  }
  auto core = std::make_shared<Core>(std::move(config), std::move(handler));
  TRY(core->listen());
  core->accept_next();
  for (std::uint32_t i = 0; i < core->config.thread_count; ++i) {
    core->threads.emplace_back([io = &core->io] {
      name_thread("https");
      io->run();
    });
  }
  return std::unique_ptr<HttpsServer>(new HttpsServer(std::move(core)));
}

std::uint16_t HttpsServer::bound_port() const { return core_->port; }
void HttpsServer::stop() { core_->stop(); }

HttpsCounters HttpsServer::counters() const {
  HttpsCounters out;
  out.requests = core_->requests;
  out.refused_requests = core_->refused_requests;
  out.failed_handshakes = core_->failed_handshakes;
  const std::lock_guard lock(core_->mutex);
  out.connections = core_->accepted;
  out.refused_connections = core_->refused_connections;
  out.open_connections = core_->connections.size();
  const std::lock_guard body_lock(core_->body_mutex);
  const auto sum = core_->body_bytes.find("");
  out.body_bytes = sum == core_->body_bytes.end() ? 0 : sum->second;
  return out;
}

}  // namespace baolian::net
