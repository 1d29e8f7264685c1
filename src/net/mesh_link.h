/// The sockets of the mesh: listening, dialling, TLS, frames and timers on one thread. Peers, HELLO
/// and bans are handled by net/peer_mesh.h. Internal to net.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "core/ids.h"
#include "core/result.h"
#include "net/frame_queue.h"
#include "net/hello.h"
#include "net/relay.h"
#include "net/tls_identity.h"

namespace baolian::net {

struct LinkTimeouts {
  std::uint32_t handshake_timeout_ms = 5000;  ///< from connect to open(), HELLOs included
  std::uint32_t idle_timeout_ms = 60000;      ///< without a frame, or in a blocked write
  std::uint32_t keepalive_ms = 15000;         ///< send a ping after this time without another frame
  std::uint32_t unused_ms = 60000;            ///< without a message: LinkHandler::on_unused()
};

/// The end of a link that lost nothing: both sides said bye, or it was a stream for the relay.
inline constexpr Errc kOrderlyEnd = Errc::already_exists;

/// Receives the events of one link. All functions are called on the mesh thread.
class LinkHandler {
 public:
  virtual ~LinkHandler() = default;
  /// Decides whether a TLS key is acceptable during the handshake. False closes the link.
  virtual bool accept_pin(const Hash& pin) = 0;
  /// The TLS handshake is complete on this side. The peer may still refuse this node's certificate.
  virtual void on_secured() = 0;
  virtual void on_frame(FrameKind kind, Bytes content) = 0;
  /// Called again and again while no message passes.
  virtual void on_unused() = 0;
  /// Called exactly once, as the last call. `why.code` is kOrderlyEnd, connect_failed, tls_failed,
  /// timed_out, closed, limit_exceeded, not_canonical, or the error passed to close().
  virtual void on_closed(const Error& why) = 0;
};

/// One TLS connection. Use it on the mesh thread only, except for wake().
class Link {
 public:
  virtual ~Link() = default;
  /// Sends the messages of this queue from now on, and accepts frames up to kFrameBytesMax instead
  /// of kHelloBytesMax. The queue must live until the link is closed.
  virtual void open(FrameQueue& queue) = 0;
  /// Whether TCP has connected.
  virtual bool has_stream() const = 0;
  /// Whether the peer speaks only kOldMeshProtocol. Known from on_secured() on.
  virtual bool is_old() const = 0;
  /// The TLS exporter value for a HELLO signed by the side with this role.
  virtual Result<SessionBinding> session_binding(LinkRole signer) = 0;
  /// Sends a frame of the mesh itself, ahead of all messages.
  virtual void send_control(FrameKind kind, BytesView content) = 0;
  /// Empties the queue, says bye, and reads until the peer has done the same. Later messages stay
  /// in the queue. Requires: !is_old().
  virtual void leave() = 0;
  virtual void close(Error why) = 0;
  /// Thread-safe. Call it after a push to the queue.
  virtual void wake() = 0;
};

/// The event loop and thread of the mesh.
class MeshLoop {
 public:
  MeshLoop();
  ~MeshLoop();  ///< Requires: stop() was called if start() was.
  MeshLoop(const MeshLoop&) = delete;
  MeshLoop& operator=(const MeshLoop&) = delete;

  /// Returns: Errc::tls_failed.
  Result<void> use_identity(const TlsIdentity& identity, const LinkTimeouts& timeouts);
  /// Makes the handler of an accepted link. Returns nullptr to drop the link unread.
  using MakeHandler = std::function<std::shared_ptr<LinkHandler>(const std::shared_ptr<Link>&)>;
  /// Gives the streams that begin with a ticket to `relay`, which must outlive the loop.
  /// Port 0 = any free one. Returns: the port; Errc::connect_failed if the address is in use or is
  /// not an IP address.
  Result<std::uint16_t> listen(const std::string& address, std::uint16_t port, MakeHandler make,
                               Relay& relay);
  void start();
  /// Ends the thread and drops everything that waits. Do not call it on the mesh thread.
  void stop();
  bool is_mesh_thread() const;

  // Thread-safe: runs `work` on the mesh thread.
  void post(std::function<void()> work);
  // On the mesh thread only, or before start().
  void after(std::uint64_t delay_ms, std::function<void()> work);
  /// With `join`, the address is that of a relay. The handler gets no call before this returns.
  std::shared_ptr<Link> dial(const std::string& host, std::uint16_t port, const MakeHandler& make,
                             const std::optional<Join>& join = {});

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace baolian::net
