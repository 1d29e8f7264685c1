#include "net/https_client.h"

#include <sys/socket.h>

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <boost/beast/ssl.hpp>
#include <cerrno>
#include <chrono>
#include <future>
#include <optional>
#include <thread>

#include "net/http_words.h"
#include "net/tls_context.h"

namespace baolian::net {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
using boost::system::error_code;
using tcp = asio::ip::tcp;

namespace {

constexpr std::uint32_t kResponseHeaderBytesMax = 64 * 1024;

Error exchange_error(const error_code& ec) {
  if (ec == beast::error::timeout) {
    return fail(Errc::timed_out, "the server did not answer in time");
  }
  if (ec == http::error::body_limit || ec == http::error::header_limit) {
    return fail(Errc::limit_exceeded, "the answer is larger than this client accepts");
  }
  if (is_http_error(ec) && ec != http::error::end_of_stream && ec != http::error::partial_message) {
    return fail(Errc::http_malformed, "the server's answer is not valid HTTP: " + ec.message());
  }
  return fail(Errc::closed, "the connection ended before the answer was complete: " + ec.message());
}

Result<tcp::resolver::results_type> look_up(const std::string& host, std::uint16_t port) {
  asio::io_context io{1};
  error_code ec;
  auto found = tcp::resolver(io).resolve(host, std::to_string(port), ec);
  if (ec) return fail(Errc::connect_failed, "cannot find " + host + ": " + ec.message());
  return found;
}

}  // namespace

class HttpsClient::State {
 public:
  explicit State(HttpsClientConfig config) : config_(std::move(config)) {
    judge_ = [this](BytesView der) {
      is_wrong_certificate_ = certificate_fingerprint(der) != config_.certificate_fingerprint;
      return !is_wrong_certificate_;
    };
  }

  Result<HttpResponse> request(const std::string& method, const std::string& target,
                               std::string body, const HttpHeaders& headers, Instant deadline) {
    deadline_ = deadline;
    if (has_line_break(method) || has_line_break(target) || method.empty() || target.empty()) {
      return fail(Errc::bad_argument, "method or target is empty or holds a line break");
    }
    Request request;
    request.version(11);
    request.method_string(method);
    request.target(target);
    const bool is_ipv6 = config_.host.contains(':');  // RFC 3986, 3.2.2
    request.set(http::field::host, (is_ipv6 ? "[" + config_.host + "]" : config_.host) + ":" +
                                       std::to_string(config_.port));
    if (!are_sendable(headers)) {
      return fail(Errc::bad_argument, "a header is empty or holds a line break");
    }
    for (const auto& [name, value] : headers) request.set(name, value);
    request.body() = std::move(body);
    request.prepare_payload();

    if (is_stale()) stream_.reset();
    const bool is_reused = stream_.has_value();
    if (!is_reused) TRY(connect());
    Exchange first = exchange(request);
    const bool is_dead = is_reused && !first.has_answer_bytes && !first.result.has_value() &&
                         first.result.error().code == Errc::closed;
    const bool is_repeatable = method == "GET" || method == "HEAD";
    if (!is_dead || !is_repeatable) return std::move(first.result);
    TRY(connect());
    return exchange(request).result;
  }

  std::uint64_t connection_count() const { return connection_count_; }

 private:
  using Request = http::request<http::string_body>;
  using Stream = beast::ssl_stream<beast::tcp_stream>;
  struct Exchange {
    Result<HttpResponse> result;
    bool has_answer_bytes = false;
  };

  /// True if the idle connection is readable: the server has closed it or sent unexpected data.
  bool is_stale() {
    if (!stream_.has_value()) return false;
    std::uint8_t byte = 0;
    const auto got = recv(beast::get_lowest_layer(*stream_).socket().native_handle(), &byte, 1,
                          MSG_PEEK | MSG_DONTWAIT);
    return !(got < 0 && (errno == EAGAIN || errno == EWOULDBLOCK));
  }

  Result<tcp::resolver::results_type> resolve() {
    error_code ec;
    const auto address = asio::ip::make_address(config_.host, ec);
    if (!ec) {
      return tcp::resolver::results_type::create(tcp::endpoint(address, config_.port), config_.host,
                                                 std::to_string(config_.port));
    }
    if (deadline_ == Instant::max()) return look_up(config_.host, config_.port);
    // The system's lookup cannot be cancelled, so a late one ends on a thread of its own.
    std::packaged_task<Result<tcp::resolver::results_type>()> lookup(
        [host = config_.host, port = config_.port] { return look_up(host, port); });
    auto found = lookup.get_future();
    std::thread(std::move(lookup)).detach();
    if (found.wait_until(deadline_) == std::future_status::ready) return found.get();
    return fail(Errc::timed_out, "cannot find " + config_.host + " in time");
  }

  /// The end of a wait that begins at `from`.
  Instant limit(Instant from, std::uint32_t wait_ms) const {
    return std::min<Instant>(deadline_, from + std::chrono::milliseconds(wait_ms));
  }

  Result<void> connect() {
    stream_.reset();
    buffer_.clear();
    if (!tls_.has_value()) {
      TRY(SslContextHandle context, https_client_tls_context());
      tls_.emplace(context.release());
    }
    TRY(const auto endpoints, resolve());
    stream_.emplace(io_, *tls_);
    auto& lowest = beast::get_lowest_layer(*stream_);
    TRY(set_certificate_judge(stream_->native_handle(), &judge_));
    lowest.expires_at(limit(std::chrono::steady_clock::now(), config_.connect_timeout_ms));
    error_code failed = asio::error::would_block;
    lowest.async_connect(endpoints,
                         [&](const error_code& ec, const tcp::endpoint&) { failed = ec; });
    run();
    if (failed) return connect_error(Errc::connect_failed, "cannot connect", failed);
    lowest.socket().set_option(tcp::no_delay(true), ignored_);
    is_wrong_certificate_ = false;
    failed = asio::error::would_block;
    stream_->async_handshake(asio::ssl::stream_base::client,
                             [&](const error_code& ec) { failed = ec; });
    run();
    if (failed) return connect_error(Errc::tls_failed, "the TLS handshake failed", failed);
    ++connection_count_;
    const auto binding =
        config_.authorize ? channel_binding(stream_->native_handle()) : std::nullopt;
    authorization_ = binding ? config_.authorize(*binding) : "";
    return ok();
  }

  Error connect_error(Errc code, std::string_view what, const error_code& ec) {
    stream_.reset();
    if (is_wrong_certificate_) {
      is_wrong_certificate_ = false;
      return fail(Errc::tls_failed,
                  "the server has another certificate than the profile names; if it was changed on "
                  "purpose, put its new fingerprint into the profile");
    }
    if (ec == beast::error::timeout) {
      return fail(Errc::timed_out, std::string(what) + " in time: " + config_.host);
    }
    return fail(code, std::string(what) + " with " + config_.host + " port " +
                          std::to_string(config_.port) + ": " + ec.message());
  }

  /// One request in progress, sent and answered in pieces.
  struct Transfer {
    explicit Transfer(Request& request) : out(request) {}
    http::request_serializer<http::string_body> out;
    http::response_parser<http::string_body> in;
    std::chrono::steady_clock::time_point moved = std::chrono::steady_clock::now();
    bool is_ended = false;
    error_code failed;
  };

  /// Replaces the stream's timeouts, which apply to single operations: reading may wait as long as
  /// writing makes progress.
  void watch(Transfer& transfer) {
    const Instant deadline = limit(transfer.moved, config_.request_timeout_ms);
    timer_.expires_at(deadline);
    timer_.async_wait([this, &transfer, deadline](const error_code& cancelled) {
      if (cancelled || transfer.is_ended) return;
      if (limit(transfer.moved, config_.request_timeout_ms) > deadline) return watch(transfer);
      end(transfer, beast::error::timeout);
    });
  }

  void end(Transfer& transfer, const error_code& failed) {
    if (transfer.is_ended) return;
    transfer.is_ended = true;
    transfer.failed = failed;
    timer_.cancel();
    // Cancels an unfinished write: the request was answered already or never will be.
    if (failed || !transfer.out.is_done()) beast::get_lowest_layer(*stream_).cancel();
  }

  void write_next(Transfer& transfer) {
    http::async_write_some(*stream_, transfer.out, [&](const error_code& failed, std::size_t) {
      transfer.moved = std::chrono::steady_clock::now();
      // Reading decides about a failed write, because the response may have arrived before the
      // failure.
      if (!failed && !transfer.is_ended && !transfer.out.is_done()) write_next(transfer);
    });
  }

  /// Reads the header separately. In a combined read Beast 1.74 loses the error of a body above the
  /// limit.
  void read_header(Transfer& transfer) {
    http::async_read_header(
        *stream_, buffer_, transfer.in,
        [&](const error_code& failed, std::size_t) { on_read(transfer, failed); });
  }

  void on_read(Transfer& transfer, const error_code& failed) {
    transfer.moved = std::chrono::steady_clock::now();
    if (failed || transfer.in.is_done()) return end(transfer, failed);
    http::async_read_some(
        *stream_, buffer_, transfer.in,
        [&](const error_code& more_failed, std::size_t) { on_read(transfer, more_failed); });
  }

  /// Reads while writing, because a server may refuse a large body before it has received all of
  /// it.
  Exchange exchange(Request& request) {
    if (!authorization_.empty()) request.set(http::field::authorization, authorization_);
    Transfer transfer(request);
    auto& parser = transfer.in;
    parser.header_limit(kResponseHeaderBytesMax);
    parser.body_limit(config_.response_bytes_max);
    if (request.method() == http::verb::head) parser.skip(true);
    beast::get_lowest_layer(*stream_).expires_never();
    buffer_.reserve(kTlsRecordBytes);
    watch(transfer);
    write_next(transfer);
    read_header(transfer);
    run();
    const bool has_answer_bytes = parser.got_some() || buffer_.size() > 0;
    if (transfer.failed) {
      stream_.reset();
      return {exchange_error(transfer.failed), has_answer_bytes};
    }
    auto message = parser.release();
    if (!transfer.out.is_done() || !message.keep_alive()) stream_.reset();
    return {HttpResponse{message.result_int(), std::string(message[http::field::content_type]),
                         std::move(message.body()), headers_of(message)},
            has_answer_bytes};
  }

  /// Runs until all pending operations have ended. Their timeouts bound it.
  void run() {
    io_.restart();
    io_.run();
  }

  const HttpsClientConfig config_;
  Instant deadline_ = Instant::max();  // of the present request
  asio::io_context io_{1};
  std::optional<asio::ssl::context> tls_;
  CertificateJudge judge_;
  std::optional<Stream> stream_;
  std::string authorization_;  // of stream_
  beast::flat_buffer buffer_;
  asio::steady_timer timer_{io_};
  error_code ignored_;
  bool is_wrong_certificate_ = false;
  std::uint64_t connection_count_ = 0;
};

HttpsClient::HttpsClient(HttpsClientConfig config)
    : state_(std::make_unique<State>(std::move(config))) {}
HttpsClient::~HttpsClient() = default;
HttpsClient::HttpsClient(HttpsClient&&) noexcept = default;
HttpsClient& HttpsClient::operator=(HttpsClient&&) noexcept = default;

Result<HttpResponse> HttpsClient::request(const std::string& method, const std::string& target,
                                          std::string body, const HttpHeaders& headers,
                                          Instant deadline) {
  return state_->request(method, target, std::move(body), headers, deadline);
}

std::uint64_t HttpsClient::connection_count() const { return state_->connection_count(); }

}  // namespace baolian::net
