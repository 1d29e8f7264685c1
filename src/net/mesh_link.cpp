#include "net/mesh_link.h"

#include <openssl/ssl.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <cstring>
#include <deque>
#include <optional>
#include <thread>

#include "core/thread_name.h"
#include "net/listen.h"
#include "net/tls_context.h"

namespace baolian::net {

namespace asio = boost::asio;
using boost::system::error_code;
using tcp = asio::ip::tcp;
using Clock = std::chrono::steady_clock;

namespace {

/// Slightly more than one TLS record, the most that one read returns.
constexpr std::size_t kReadBytes = 17 * 1024;
/// Accepted connections that have not shown a registered key yet. Above this limit the oldest is
/// closed.
constexpr std::size_t kUnprovenLinksMax = 256;
constexpr std::uint64_t kMeshAcceptRetryMs = 100;

bool has_passed(Clock::time_point since, std::uint32_t ms) {
  return Clock::now() - since >= std::chrono::milliseconds(ms);
}

/// Distinguishes TLS alerts and broken records from normal ends. If the peer refuses this node's
/// certificate, its alert arrives after this side's handshake has succeeded.
Error stream_error(const error_code& ec, std::string_view what) {
  const bool is_tls = ec.category() == asio::error::get_ssl_category();
  return fail(is_tls ? Errc::tls_failed : Errc::closed, std::string(what) + ": " + ec.message());
}

class TlsLink final : public Link, public std::enable_shared_from_this<TlsLink> {
 public:
  TlsLink(asio::io_context& io, asio::ssl::context& tls, const LinkTimeouts& timeouts)
      : io_(io), stream_(io, tls), timeouts_(timeouts) {}

  tcp::socket& socket() { return stream_.next_layer(); }
  bool is_unproven() const { return !is_closed_ && !is_open(); }

  void accept(std::shared_ptr<LinkHandler> handler, Relay& relay) {
    handler_ = std::move(handler);
    // The link was created before the connection arrived.
    opened_at_ = received_at_ = written_at_ = Clock::now();
    schedule_tick();
    socket().async_receive(
        asio::buffer(read_buffer_, 1), tcp::socket::message_peek,
        [self = shared_from_this(), &relay](const error_code& failed, std::size_t) {
          if (self->is_closed_) return;
          if (failed) return self->close(stream_error(failed, "the peer ended the connection"));
          if (self->read_buffer_[0] == kTicketFollows) return self->pass_to(relay);
          self->on_connected(LinkRole::acceptor);
        });
  }

  void dial(const std::string& host, std::uint16_t port, std::shared_ptr<LinkHandler> handler,
            const std::optional<Join>& join) {
    handler_ = std::move(handler);
    join_ = join;
    schedule_tick();
    error_code ec;
    const auto address = asio::ip::make_address(host, ec);
    if (!ec) {
      socket().async_connect(
          {address, port},
          [self = shared_from_this()](const error_code& failed) { self->on_dialled(failed); });
      return;
    }
    resolver_.async_resolve(
        host, std::to_string(port),
        [self = shared_from_this()](const error_code& failed, tcp::resolver::results_type found) {
          if (failed || self->is_closed_) return self->on_dialled(failed);
          asio::async_connect(self->socket(), found,
                              [self](const error_code& refused, const tcp::endpoint&) {
                                self->on_dialled(refused);
                              });
        });
  }

  void open(FrameQueue& queue) override {
    queue_ = &queue;
    used_at_ = Clock::now();
    wake();
  }

  bool has_stream() const override { return has_stream_; }
  bool is_old() const override { return is_old_; }

  Result<SessionBinding> session_binding(LinkRole signer) override {
    SessionBinding out;
    const std::string_view context = exporter_context(signer);
    if (SSL_export_keying_material(stream_.native_handle(), out.bytes.data(), out.bytes.size(),
                                   kExporterLabel.data(), kExporterLabel.size(),
                                   as_bytes(context).data(), context.size(), 1) != 1) {
      return openssl_error(Errc::tls_failed, "cannot export keying material");
    }
    return out;
  }

  void send_control(FrameKind kind, BytesView content) override {
    if (is_closed_ || has_said_bye_) return;
    append_frame_header(control_, {static_cast<std::uint32_t>(content.size()), kind});
    append(control_, content);
    wake();
  }

  void leave() override {
    is_leaving_ = true;
    wake();
  }

  void wake() override {
    if (is_wake_posted_.exchange(true)) return;
    asio::post(io_, [self = shared_from_this()] {
      self->is_wake_posted_ = false;
      self->write_next();
    });
  }

  void close(Error why) override {
    if (is_closed_) return;
    is_closed_ = true;
    if (has_said_bye_ && has_heard_bye_ && !is_writing_)
      why = fail(kOrderlyEnd, "both sides said bye");
    timer_.cancel();
    resolver_.cancel();
    error_code ignored;
    socket().shutdown(tcp::socket::shutdown_both, ignored);
    socket().close(ignored);
    const std::shared_ptr<LinkHandler> handler = std::move(handler_);
    if (handler != nullptr) handler->on_closed(why);
  }

 private:
  bool is_open() const { return queue_ != nullptr; }

  void pass_to(Relay& relay) {
    asio::async_read(socket(), asio::buffer(read_buffer_, 1 + sizeof(Ticket)),
                     [self = shared_from_this(), &relay](error_code failed, std::size_t size) {
                       if (self->is_closed_) return;
                       const int stream = failed ? -1 : self->socket().release(failed);
                       if (failed) return self->close(stream_error(failed, "a ticket is cut"));
                       relay.take(stream,
                                  Ticket::from(BytesView(self->read_buffer_).subspan(1, size - 1)));
                       self->close(fail(kOrderlyEnd, "a stream for the relay"));
                     });
  }

  bool judge(BytesView der) {
    const auto pin = certificate_pin(der);
    const auto handler = handler_;
    return pin.has_value() && handler != nullptr && handler->accept_pin(*pin);
  }

  void on_dialled(const error_code& failed) {
    if (is_closed_) return;
    if (failed) return close(fail(Errc::connect_failed, "cannot connect: " + failed.message()));
    if (!join_) return on_connected(LinkRole::dialer);
    batch_ = {kTicketFollows};
    append(batch_, join_->ticket.view());
    asio::async_write(socket(), asio::buffer(batch_),
                      [self = shared_from_this()](const error_code& unsent, std::size_t) {
                        if (self->is_closed_) return;
                        if (unsent)
                          return self->close(stream_error(unsent, "cannot show the ticket"));
                        self->on_connected(self->join_->role);
                      });
  }

  void on_connected(LinkRole role) {
    has_stream_ = true;
    send_promptly(socket());
    const auto prepared = set_certificate_judge(stream_.native_handle(), &judge_);
    if (!prepared) return close(prepared.error());
    const auto side =
        role == LinkRole::dialer ? asio::ssl::stream_base::client : asio::ssl::stream_base::server;
    stream_.async_handshake(side, [self = shared_from_this()](const error_code& failed) {
      self->on_handshake(failed);
    });
  }

  void on_handshake(const error_code& failed) {
    if (is_closed_) return;
    if (failed) {
      return close(fail(Errc::tls_failed, "the TLS handshake failed: " + failed.message()));
    }
    const std::string_view protocol = agreed_protocol(stream_.native_handle());
    is_old_ = protocol == kOldMeshProtocol;
    if (protocol != kMeshProtocol && !is_old_) {
      return close(fail(Errc::tls_failed, "the peer does not speak " + std::string(kMeshProtocol)));
    }
    is_secured_ = true;
    const auto handler = handler_;
    handler->on_secured();
    read_next();
    write_next();
  }

  void read_next() {
    if (is_closed_) return;
    stream_.async_read_some(asio::buffer(read_buffer_),
                            [self = shared_from_this()](const error_code& failed, std::size_t n) {
                              self->on_read(failed, n);
                            });
  }

  void on_read(const error_code& failed, std::size_t size) {
    if (is_closed_) return;
    if (failed) return close(stream_error(failed, "the peer ended the connection"));
    received_at_ = Clock::now();
    BytesView rest(read_buffer_.data(), size);
    while (!rest.empty() && !is_closed_) rest = take_bytes(rest);
    read_next();
  }

  /// Consumes the beginning of `in`: a part of the header, or of the content.
  BytesView take_bytes(BytesView in) {
    if (!header_.has_value()) {
      const std::size_t size = std::min(in.size(), kFrameHeaderBytes - header_size_);
      std::memcpy(header_bytes_.data() + header_size_, in.data(), size);
      header_size_ += size;
      if (header_size_ == kFrameHeaderBytes) on_header();
      return in.subspan(size);
    }
    const std::size_t size = std::min(in.size(), header_->content_bytes - content_.size());
    append(content_, in.first(size));
    if (content_.size() == header_->content_bytes) on_content();
    return in.subspan(size);
  }

  void on_header() {
    const std::uint32_t limit = is_open() ? kFrameBytesMax : std::uint32_t{kHelloBytesMax};
    auto parsed = parse_frame_header(header_bytes_, limit);
    if (!parsed) return close(parsed.error());
    header_size_ = 0;
    header_ = *parsed;
    content_.clear();
    content_.reserve(header_->content_bytes);
    if (header_->content_bytes == 0) on_content();
  }

  void on_content() {
    FrameKind kind = header_->kind;
    header_.reset();
    if (kind == FrameKind::piece) {
      // Before that, unknown clients could make this node keep up to 4 MiB for each class.
      if (!is_open()) return close(fail(Errc::not_canonical, "a piece before the handshake ended"));
      auto whole = pieces_.add(content_);
      if (!whole) return close(whole.error());
      if (!whole->has_value()) return;
      kind = (*whole)->kind;
      content_ = std::move((*whole)->content);
    }
    if (kind == FrameKind::bye) return on_bye();
    if (const auto message = message_class(kind); message && is_open()) {
      queue_->count_received(*message, content_.size());
      used_at_ = received_at_;
    }
    const auto handler = handler_;
    if (kind != FrameKind::ping) handler->on_frame(kind, std::exchange(content_, {}));
  }

  /// Who said bye first ends its stream, and each side waits for the end of the other's. So no next
  /// link overtakes the last frames of this one.
  void on_bye() {
    has_heard_bye_ = true;
    if (!has_said_bye_) return leave();
    ends_after_write_ = true;
    if (!is_writing_) end_stream();
  }

  void end_stream() {
    error_code ignored;
    socket().shutdown(tcp::socket::shutdown_send, ignored);
  }

  /// Fills batch_. Returns false if nothing waits.
  bool gather() {
    if (has_said_bye_) return false;
    if (!control_.empty()) {
      batch_ = std::exchange(control_, {});
      return true;
    }
    batch_.clear();
    if (is_open() && queue_->gather(batch_)) {
      used_at_ = Clock::now();
      return true;
    }
    has_said_bye_ = is_leaving_;
    if (is_leaving_) append_frame_header(batch_, {0, FrameKind::bye});
    return is_leaving_;
  }

  void write_next() {
    if (is_closed_ || !is_secured_ || is_writing_ || !gather()) return;
    is_writing_ = true;
    written_at_ = Clock::now();
    asio::async_write(stream_, asio::buffer(batch_),
                      [self = shared_from_this()](const error_code& failed, std::size_t) {
                        self->on_written(failed);
                      });
  }

  void on_written(const error_code& failed) {
    is_writing_ = false;
    if (is_closed_) return;
    if (failed) return close(stream_error(failed, "cannot write to the peer"));
    if (ends_after_write_) return end_stream();
    written_at_ = Clock::now();
    write_next();
  }

  void schedule_tick() {
    const std::uint32_t shortest =
        std::min({timeouts_.handshake_timeout_ms, timeouts_.idle_timeout_ms, timeouts_.keepalive_ms,
                  timeouts_.unused_ms});
    timer_.expires_after(std::chrono::milliseconds(std::clamp(shortest / 4, 5u, 1000u)));
    timer_.async_wait([self = shared_from_this()](const error_code& cancelled) {
      if (!cancelled && !self->is_closed_) self->on_tick();
    });
  }

  void on_tick() {
    if (!is_open() && has_passed(opened_at_, timeouts_.handshake_timeout_ms)) {
      return close(fail(Errc::timed_out, "the peer did not complete the handshake in time"));
    }
    if (is_open() && has_passed(received_at_, timeouts_.idle_timeout_ms)) {
      return close(fail(Errc::timed_out, "nothing was received from the peer for too long"));
    }
    if ((is_writing_ && has_passed(written_at_, timeouts_.idle_timeout_ms)) ||
        control_.size() > kFrameBytesMax) {
      return close(fail(Errc::timed_out, "the peer does not read what is sent to it"));
    }
    if (is_open() && !is_writing_ && has_passed(written_at_, timeouts_.keepalive_ms)) {
      send_control(FrameKind::ping, {});
    }
    // A relay that delays all bytes, but never for the idle time, must not keep the link for good.
    const std::uint32_t relayed_ms = 5 * timeouts_.idle_timeout_ms;
    if (join_ && is_leaving_ && has_passed(opened_at_, 2 * relayed_ms)) {
      return close(fail(Errc::timed_out, "the peer's bye did not come through the relay"));
    }
    const bool has_served = join_ && has_passed(opened_at_, relayed_ms);
    if (is_open() && (has_served || has_passed(used_at_, timeouts_.unused_ms)))
      handler_->on_unused();
    schedule_tick();
  }

  asio::io_context& io_;
  tcp::resolver resolver_{io_};
  asio::ssl::stream<tcp::socket> stream_;
  asio::steady_timer timer_{io_};
  const LinkTimeouts timeouts_;
  FrameQueue* queue_ = nullptr;
  std::optional<Join> join_;
  const CertificateJudge judge_ = [this](BytesView der) { return judge(der); };
  std::shared_ptr<LinkHandler> handler_;
  Clock::time_point opened_at_ = Clock::now();
  Clock::time_point received_at_ = opened_at_;
  Clock::time_point written_at_ = opened_at_;  // start of the current write, or end of the last one
  Clock::time_point used_at_;                  // last message in either direction
  std::atomic<bool> is_wake_posted_ = false;
  bool is_closed_ = false;
  bool is_secured_ = false;
  bool has_stream_ = false;
  bool is_old_ = false;
  bool is_writing_ = false;
  bool is_leaving_ = false;
  bool has_said_bye_ = false;
  bool has_heard_bye_ = false;
  bool ends_after_write_ = false;
  Bytes control_;  // whole frames
  Bytes batch_;
  std::array<std::uint8_t, kReadBytes> read_buffer_{};
  std::array<std::uint8_t, kFrameHeaderBytes> header_bytes_{};
  std::size_t header_size_ = 0;
  std::optional<FrameHeader> header_;
  Bytes content_;
  FramePieces pieces_;
};

}  // namespace

struct MeshLoop::State {
  asio::io_context io{1};
  asio::executor_work_guard<asio::io_context::executor_type> work = asio::make_work_guard(io);
  std::optional<asio::ssl::context> tls;
  LinkTimeouts timeouts;
  Relay* relay = nullptr;
  tcp::acceptor acceptor{io};
  MakeHandler make_accepted;
  std::deque<std::weak_ptr<TlsLink>> unproven;
  std::thread thread;

  std::shared_ptr<TlsLink> new_link() { return std::make_shared<TlsLink>(io, *tls, timeouts); }

  void accept_next() {
    auto link = new_link();
    tcp::socket& socket = link->socket();
    acceptor.async_accept(socket, [this, link = std::move(link)](const error_code& failed) {
      on_accept(link, failed);
    });
  }

  void on_accept(const std::shared_ptr<TlsLink>& link, const error_code& failed) {
    if (failed == asio::error::operation_aborted) return;
    if (failed) {  // for example, no file descriptors: try again later
      return after(kMeshAcceptRetryMs, [this] { accept_next(); });
    }
    make_room();
    if (auto handler = make_accepted(link)) {
      unproven.push_back(link);
      link->accept(std::move(handler), *relay);
    }
    accept_next();
  }

  void make_room() {
    std::erase_if(unproven, [](const std::weak_ptr<TlsLink>& weak) {
      const auto link = weak.lock();
      return link == nullptr || !link->is_unproven();
    });
    if (unproven.size() < kUnprovenLinksMax) return;
    const auto oldest = unproven.front().lock();
    unproven.pop_front();
    oldest->close(fail(Errc::busy, "too many connections without a registered key"));
  }

  void after(std::uint64_t delay_ms, std::function<void()> action) {
    auto timer = std::make_shared<asio::steady_timer>(io, std::chrono::milliseconds(delay_ms));
    timer->async_wait([timer, action = std::move(action)](const error_code& cancelled) {
      if (!cancelled) action();
    });
  }
};

MeshLoop::MeshLoop() : state_(std::make_unique<State>()) {}
MeshLoop::~MeshLoop() { ASSERT(!state_->thread.joinable()); }

Result<void> MeshLoop::use_identity(const TlsIdentity& identity, const LinkTimeouts& timeouts) {
  TRY(SslContextHandle context, mesh_tls_context(identity));
  state_->tls.emplace(context.release());
  state_->timeouts = timeouts;
  return ok();
}

Result<std::uint16_t> MeshLoop::listen(const std::string& address, std::uint16_t port,
                                       MakeHandler make, Relay& relay) {
  ASSERT(state_->tls.has_value());
  TRY(const std::uint16_t bound, listen_on(state_->acceptor, address, port));
  state_->make_accepted = std::move(make);
  state_->relay = &relay;
  state_->accept_next();
  return bound;
}

void MeshLoop::start() {
  ASSERT(!state_->thread.joinable());
  state_->thread = std::thread([this] {
    name_thread("mesh");
    state_->io.run();
  });
}

void MeshLoop::stop() {
  ASSERT(!is_mesh_thread());
  state_->io.stop();
  if (state_->thread.joinable()) state_->thread.join();
}

bool MeshLoop::is_mesh_thread() const { return state_->io.get_executor().running_in_this_thread(); }

void MeshLoop::post(std::function<void()> work) { asio::post(state_->io, std::move(work)); }

void MeshLoop::after(std::uint64_t delay_ms, std::function<void()> work) {
  state_->after(delay_ms, std::move(work));
}

std::shared_ptr<Link> MeshLoop::dial(const std::string& host, std::uint16_t port,
                                     const MakeHandler& make, const std::optional<Join>& join) {
  ASSERT(state_->tls.has_value());
  auto link = state_->new_link();
  auto handler = make(link);
  ASSERT(handler != nullptr);
  link->dial(host, port, std::move(handler), join);
  return link;
}

}  // namespace baolian::net
