/// Receives messages that get no answer, such as those of syslog, over TLS 1.2 or 1.3. Each sender
/// needs a certificate.
///
/// Bounds:  256 connections; 10 seconds for a handshake; `take_message` limits a message.
/// Threads: one of its own, which also runs the callbacks. Nothing is read while they run.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "net/tls_identity.h"

namespace baolian::net {

struct StreamServerConfig {
  std::string listen_address;
  std::uint16_t listen_port = 0;
  std::string senders_file;  ///< PEM: the certificates of the senders, or of their authorities
  /// Removes the first message; nullopt if it is not complete. An error ends the connection.
  std::function<Result<std::optional<std::string_view>>(std::string_view&, bool is_end)>
      take_message;
  /// Gets all messages that arrived together.
  std::function<void(const std::vector<std::string>&)> on_messages;
  std::function<void(const Error&)> on_refusal;
};

class StreamServer {
 public:
  /// Returns: Errc::connect_failed, Errc::tls_failed.
  static Result<std::unique_ptr<StreamServer>> start(StreamServerConfig config,
                                                     const TlsIdentity& identity);
  ~StreamServer();

 private:
  struct State;
  explicit StreamServer(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace baolian::net
