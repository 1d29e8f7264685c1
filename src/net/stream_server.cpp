#include "net/stream_server.h"

#include <openssl/ssl.h>

#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/steady_timer.hpp>
#include <thread>
#include <utility>

#include "core/thread_name.h"
#include "net/listen.h"
#include "net/tls_context.h"

namespace baolian::net {

struct StreamServer::State {
  using Socket = boost::asio::ip::tcp::socket;
  using Failure = boost::system::error_code;
  static constexpr long kSendersMax = 256;
  static constexpr std::size_t kBytesAtOnce = 4 * 1024 * 1024;

  struct Sender {
    Sender(Socket socket, State& server)
        : stream(std::move(socket), server.tls), timer(server.io), counted(server.senders) {}
    boost::asio::ssl::stream<Socket> stream;
    boost::asio::steady_timer timer;
    std::shared_ptr<int> counted;
    std::string address;
    std::string unread;
    std::array<char, 16 * 1024> buffer{};
  };

  State(StreamServerConfig given, SslContextHandle context)
      : config(std::move(given)), tls(context.release()) {}

  void accept() {
    acceptor.async_accept([this](Failure failure, Socket socket) {
      if (!failure && senders.use_count() <= kSendersMax) shake_hands(std::move(socket));
      // Without free descriptors the next attempt would fail at once.
      pause.expires_after(std::chrono::milliseconds(failure ? 100 : 0));
      pause.async_wait([this](Failure) { accept(); });
    });
  }

  void shake_hands(Socket socket) {
    Failure ignored;
    socket.set_option(Socket::keep_alive(true), ignored);
    const std::string address = socket.remote_endpoint(ignored).address().to_string();
    const auto sender = std::make_shared<Sender>(std::move(socket), *this);
    sender->address = address;
    sender->timer.expires_after(std::chrono::seconds(10));
    sender->timer.async_wait([sender](Failure cancelled) {
      if (!cancelled) sender->stream.next_layer().close(cancelled);
    });
    sender->stream.async_handshake(
        boost::asio::ssl::stream_base::server, [this, sender](Failure failure) {
          sender->timer.cancel();
          if (!failure) return read(sender);
          // A monitor that only opens the port is no refused sender.
          if (failure.category() == boost::asio::error::get_ssl_category())
            refuse(*sender, failure.message());
        });
  }

  void read(const std::shared_ptr<Sender>& sender) {
    sender->stream.async_read_some(
        boost::asio::buffer(sender->buffer), [this, sender](Failure failure, std::size_t size) {
          std::string_view rest = sender->unread.append(sender->buffer.data(), size);
          bytes += size;
          while (true) {
            const auto message = config.take_message(rest, failure.failed());
            if (!message) return refuse(*sender, message.error().context);
            if (!*message) break;
            messages.emplace_back(**message);
          }
          sender->unread.erase(0, sender->unread.size() - rest.size());
          if (!failure) read(sender);
        });
  }

  void refuse(const Sender& sender, const std::string& why) const {
    config.on_refusal(
        fail(Errc::tls_failed, "the sender " + sender.address + " was refused: " + why));
  }

  void run() {
    name_thread("syslog");
    accept();
    while (io.run_one() > 0) {
      for (bytes = 0; bytes < kBytesAtOnce && io.poll_one() > 0;) {
      }
      if (!messages.empty()) config.on_messages(std::exchange(messages, {}));
    }
  }

  const StreamServerConfig config;
  boost::asio::ssl::context tls;
  boost::asio::io_context io;
  boost::asio::ip::tcp::acceptor acceptor{io};
  boost::asio::steady_timer pause{io};
  const std::shared_ptr<int> senders = std::make_shared<int>();  ///< each connection has a copy
  std::vector<std::string> messages;
  std::size_t bytes = 0;
  std::thread thread;
};

Result<std::unique_ptr<StreamServer>> StreamServer::start(StreamServerConfig config,
                                                          const TlsIdentity& identity) {
  TRY(SslContextHandle context, https_server_tls_context(identity));
  if (SSL_CTX_load_verify_locations(context.get(), config.senders_file.c_str(), nullptr) != 1) {
    return openssl_error(Errc::tls_failed,
                         "no certificate can be read from " + config.senders_file);
  }
  // A sender's own certificate in the file is enough, without its authority.
  X509_VERIFY_PARAM_set_flags(SSL_CTX_get0_param(context.get()), X509_V_FLAG_PARTIAL_CHAIN);
  SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  auto state = std::make_unique<State>(std::move(config), std::move(context));
  TRY(listen_on(state->acceptor, state->config.listen_address, state->config.listen_port));
  return std::unique_ptr<StreamServer>(new StreamServer(std::move(state)));
}

StreamServer::StreamServer(std::unique_ptr<State> state) : state_(std::move(state)) {
  state_->thread = std::thread([running = state_.get()] { running->run(); });
}

StreamServer::~StreamServer() {
  state_->io.stop();
  state_->thread.join();
}

}  // namespace baolian::net
