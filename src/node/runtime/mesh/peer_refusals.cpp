#include "node/runtime/mesh/peer_refusals.h"

#include <utility>

namespace baolian::node {
namespace {

/// A single such end may come from a peer that is just stopping.
constexpr std::uint32_t kEndsInARow = 3;
/// A refusal comes immediately. A connection that ends later failed or timed out.
constexpr std::uint64_t kAtOnceMs = 2'000;
/// Nodes reconnect every 2 s. A peer without an attempt for this long is switched off.
constexpr std::uint64_t kRememberedMs = 60'000;

/// Errors with which this node ends a connection after it has read the HELLO.
bool is_refusal(Errc code) {
  return code == Errc::peer_unknown || code == Errc::wrong_chain || code == Errc::io_failed;
}

}  // namespace

void PeerRefusals::on_recognized(ReplicaId peer, std::uint64_t now_ms) {
  const std::lock_guard lock(mutex_);
  Peer& known = peers_[peer];
  known.recognized_at_ms = now_ms;
  if (!known.is_ignored) known.reason.clear();  // a second connection may never be made
}

void PeerRefusals::on_connected(ReplicaId peer) {
  const std::lock_guard lock(mutex_);
  peers_.erase(peer);
}

void PeerRefusals::on_ignored(ReplicaId peer, const std::string& reason, std::uint64_t now_ms) {
  const std::lock_guard lock(mutex_);
  Peer& known = peers_[peer];
  known.reason = reason;
  known.refused_at_ms = now_ms;
  known.is_ignored = true;
}

void PeerRefusals::on_told(ReplicaId peer, std::uint64_t now_ms) {
  const std::lock_guard lock(mutex_);
  Peer& known = peers_[peer];
  known.ignores_us = true;
  known.ended_at_ms = now_ms;
}

void PeerRefusals::on_ended(ReplicaId peer, const Error& why, std::uint64_t now_ms) {
  const std::lock_guard lock(mutex_);
  if (const auto was = peers_.find(peer); was != peers_.end()) {
    was->second.is_ignored = was->second.ignores_us = false;
  }
  if (is_refusal(why.code)) {
    Peer& known = peers_[peer];
    known.recognized_at_ms.reset();
    known.reason = why.context;
    known.refused_at_ms = now_ms;
    return;
  }
  const auto found = peers_.find(peer);
  if (found == peers_.end()) return;
  Peer& known = found->second;
  const auto recognized_at_ms = std::exchange(known.recognized_at_ms, std::nullopt);
  if (!recognized_at_ms || why.code != Errc::closed) return;
  if (now_ms >= *recognized_at_ms + kAtOnceMs) return;
  ++known.ended_by_it;
  known.ended_at_ms = now_ms;
}

std::vector<ReplicaId> PeerRefusals::refused_by(std::uint64_t now_ms) const {
  const std::lock_guard lock(mutex_);
  std::vector<ReplicaId> out;
  for (const auto& [id, peer] : peers_) {
    const bool is_refused = peer.ignores_us || (peer.ended_by_it >= kEndsInARow &&
                                                now_ms < peer.ended_at_ms + kRememberedMs);
    if (is_refused) out.push_back(id);
  }
  return out;
}

std::vector<ReplicaId> PeerRefusals::ignored_by() const {
  const std::lock_guard lock(mutex_);
  std::vector<ReplicaId> out;
  for (const auto& [id, peer] : peers_) {
    if (peer.ignores_us) out.push_back(id);
  }
  return out;
}

std::map<ReplicaId, std::string> PeerRefusals::refused(std::uint64_t now_ms) const {
  const std::lock_guard lock(mutex_);
  std::map<ReplicaId, std::string> out;
  for (const auto& [id, peer] : peers_) {
    const bool is_recent = peer.is_ignored || now_ms < peer.refused_at_ms + kRememberedMs;
    const bool is_refused = !peer.reason.empty() && is_recent;
    if (is_refused) out.emplace(id, peer.reason);
  }
  return out;
}

}  // namespace baolian::node
