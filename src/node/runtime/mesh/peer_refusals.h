/// Tracks which peers refuse this node and which peers this node refuses.
///
/// A node that refuses a HELLO (peer_incarnations.h) closes the connection without giving a reason,
/// but it has sent its own HELLO first. So a peer refuses this node if it was recognized and closes
/// each connection before its welcome.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "core/result.h"
#include "replica/ports.h"

namespace baolian::node {

/// Times are steady, in ms. Threads: thread-safe.
class PeerRefusals {
 public:
  /// This node accepted the peer's HELLO.
  void on_recognized(ReplicaId peer, std::uint64_t now_ms);
  void on_connected(ReplicaId peer);
  /// This node ignores the votes of a connected peer.
  void on_ignored(ReplicaId peer, const std::string& reason, std::uint64_t now_ms);
  /// A connected peer says that it ignores this node's votes.
  void on_told(ReplicaId peer, std::uint64_t now_ms);
  /// A connection or an attempt to connect ended.
  void on_ended(ReplicaId peer, const Error& why, std::uint64_t now_ms);

  /// Peers that currently refuse this node.
  std::vector<ReplicaId> refused_by(std::uint64_t now_ms) const;
  /// Connected peers that have said that they ignore this node's votes.
  std::vector<ReplicaId> ignored_by() const;
  /// Peers that this node currently refuses, with the reason.
  std::map<ReplicaId, std::string> refused(std::uint64_t now_ms) const;

 private:
  struct Peer {
    std::optional<std::uint64_t> recognized_at_ms;  ///< in the current attempt
    std::uint32_t ended_by_it = 0;  ///< attempts that the peer ended since the last connection
    std::uint64_t ended_at_ms = 0;
    std::string reason;  ///< why this node refuses it; empty: it does not
    std::uint64_t refused_at_ms = 0;
    bool is_ignored = false;  ///< while connected: `reason` holds
    bool ignores_us = false;  ///< while connected
  };

  mutable std::mutex mutex_;
  std::map<ReplicaId, Peer> peers_;
};

}  // namespace baolian::node
