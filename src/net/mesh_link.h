/// The sockets of the mesh: listening, dialling, TLS, frames and timers on one thread. Peers, HELLO
/// and bans are handled by net/peer_mesh.h. Internal to net.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "core/ids.h"
#include "core/result.h"
#include "net/frame_queue.h"
#include "net/hello.h"
#include "net/tls_identity.h"

namespace baolian::net {

struct LinkTimeouts {
  std::uint32_t handshake_timeout_ms = 5000;  ///< from connect to set_open(), HELLOs included
  std::uint32_t idle_timeout_ms = 60000;      ///< without a frame, or in a blocked write
  std::uint32_t keepalive_ms = 15000;         ///< send a ping after this time without another frame
};

/// Receives the events of one link. All functions are called on the mesh thread.
class LinkHandler {
 public:
  virtual ~LinkHandler() = default;
  /// Decides whether a TLS key is acceptable during the handshake. False closes the link.
  virtual bool accept_pin(const Hash& pin) = 0;
  /// The TLS handshake is complete on this side. The peer may still refuse this node's certificate.
  virtual void on_secured() = 0;
  virtual void on_frame(FrameKind kind, Bytes content) = 0;
  /// Called exactly once, as the last call. `why.code` is connect_failed, tls_failed, timed_out,
  /// closed, limit_exceeded, not_canonical, or the error passed to close().
  virtual void on_closed(const Error& why) = 0;
};

/// One TLS connection. Use it on the mesh thread only, except for queue() and wake().
class Link {
 public:
  virtual ~Link() = default;
  /// Accepts frames up to kFrameBytesMax from now on; until then, the limit is kHelloBytesMax.
  virtual void set_open() = 0;
  /// The TLS exporter value for a HELLO signed by the side with this role.
  virtual Result<SessionBinding> session_binding(LinkRole signer) = 0;
  virtual void close(Error why) = 0;
  /// Thread-safe. Frames to be written; call wake() after pushing.
  virtual FrameQueue& queue() = 0;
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
  Result<void> use_identity(const TlsIdentity& identity, const LinkTimeouts& timeouts,
                            const QueueCaps& caps);
  /// Makes the handler of an accepted link. Returns nullptr to drop the link unread.
  using MakeHandler = std::function<std::shared_ptr<LinkHandler>(const std::shared_ptr<Link>&)>;
  /// Port 0 = any free one. Returns: the port; Errc::connect_failed if the address is in use or is
  /// not an IP address.
  Result<std::uint16_t> listen(const std::string& address, std::uint16_t port, MakeHandler make);
  void start();
  /// Ends the thread and drops everything that waits. Do not call it on the mesh thread.
  void stop();
  bool is_mesh_thread() const;

  // Thread-safe: runs `work` on the mesh thread.
  void post(std::function<void()> work);
  // On the mesh thread only, or before start().
  void after(std::uint64_t delay_ms, std::function<void()> work);
  void dial(const std::string& host, std::uint16_t port, MakeHandler make);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace baolian::net
