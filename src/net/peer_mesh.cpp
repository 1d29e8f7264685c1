#include "net/peer_mesh.h"

#include <future>
#include <ranges>

#include "net/mesh_state.h"

namespace baolian::net {

namespace {

Result<void> check_peers(const MeshConfig& config, const PublicKey& own_key, const Hash& own_pin) {
  std::set<PeerIndex> indexes;
  std::set<Hash> pins{own_pin};
  std::set<PublicKey> keys{own_key};
  for (const PeerConfig& peer : config.peers) {
    if (!indexes.insert(peer.index).second || !pins.insert(peer.tls_pin).second ||
        !keys.insert(peer.consensus_key).second) {
      return fail(Errc::config_invalid, "peer " + std::to_string(peer.index) +
                                            " repeats an index, TLS pin or consensus key, or has "
                                            "this node's own");
    }
  }
  return ok();
}

}  // namespace

PeerMesh::State::State(MeshConfig config, const crypto::Signer& signer,
                       const crypto::Verifier& verifier, MeshCallbacks callbacks)
    : config_(std::move(config)),
      signer_(signer),
      verifier_(verifier),
      callbacks_(std::move(callbacks)),
      jitter_(config_.jitter_seed),
      relay_(config_.relay_limits) {}

Result<void> PeerMesh::State::listen() {
  TRY(const Hash own_pin, certificate_pin(config_.identity.certificate_der));
  TRY(check_peers(config_, signer_.public_key(), own_pin));
  TRY(loop_.use_identity(config_.identity, config_.times.link));
  config_.identity = {};
  set_peers(std::exchange(config_.peers, {}));
  if (config_.listen_address.empty()) return ok();
  TRY(bound_port_,
      loop_.listen(config_.listen_address, config_.listen_port, session_maker({}), relay_));
  return ok();
}

void PeerMesh::State::start() {
  const std::lock_guard lock(life_mutex_);
  if (is_started_ || is_stopped_) return;
  is_started_ = is_running_ = true;
  loop_.post([this] {
    for (auto& [index, peer] : peers_) dial(peer);
  });
  loop_.start();
}

void PeerMesh::State::stop() {
  const std::lock_guard lock(life_mutex_);
  if (is_stopped_) return;
  is_stopped_ = true;
  if (is_started_) {
    std::promise<void> closed;
    loop_.post([this, &closed] {
      is_running_ = false;
      while (!sessions_.empty()) {
        const auto session = *sessions_.begin();
        session->link()->close(fail(Errc::closed, "this node stops"));
        sessions_.erase(session);
      }
      closed.set_value();
    });
    closed.get_future().wait();
  }
  loop_.stop();
}

/// Requires: the caller is on the mesh thread or holds mutex_.
PeerMesh::State::Peer* PeerMesh::State::find(PeerIndex index) {
  const auto at = peers_.find(index);
  return at == peers_.end() ? nullptr : &at->second;
}

PeerMesh::State::Peer* PeerMesh::State::find(const PublicKey& key) {
  const auto at = by_key_.find(key);
  return at == by_key_.end() ? nullptr : at->second;
}

void PeerMesh::State::count(std::uint64_t MeshCounters::*counter) {
  const std::lock_guard lock(mutex_);
  ++(counters_.*counter);
}

void PeerMesh::State::update(const PeerConfig& wanted) {
  std::unique_lock lock(mutex_);
  Peer& peer = peers_.try_emplace(wanted.index, wanted, config_.queue_caps).first->second;
  ASSERT(peer.config.consensus_key == wanted.consensus_key);
  const bool has_new_pin = std::exchange(peer.config, wanted).tls_pin != wanted.tls_pin;
  lock.unlock();
  by_key_[wanted.consensus_key] = &peer;
  peer.has_left = false;
  if (has_new_pin) close_sessions(peer, fail(Errc::closed, "the peer has a new TLS key"));
  if (is_validator() && peer.is_validator() && peer.reach.relay) {
    close_sessions(peer, fail(Errc::closed, "links between validators are direct"));
  }
}

void PeerMesh::State::set_peers(const std::vector<PeerConfig>& peers) {
  std::set<PeerIndex> members;
  for (const PeerConfig& one : peers) {
    members.insert(one.index);
    update(one);
  }
  validators_.clear();
  for (auto& [index, peer] : peers_) {
    if (!peer.has_left && !members.contains(index)) {
      peer.has_left = true;
      loop_.after(config_.times.farewell_ms, [this, &peer] {
        if (peer.has_left) close_sessions(peer, fail(Errc::closed, "the node left the network"));
      });
    }
    if (!peer.has_left && peer.is_validator()) validators_.push_back(&peer);
  }
  review_all();
  publish_roster_soon();
  for (auto& [index, peer] : peers_) dial(peer);
}

SendOutcome PeerMesh::State::send(PeerIndex index, MessageClass message_class, Frame frame,
                                  bool opens) {
  std::unique_lock lock(mutex_);
  Peer* const peer = find(index);
  const bool can_open = opens && peer != nullptr && peer->reach.is_present;
  if (!can_open && (peer == nullptr || peer->link == nullptr)) return SendOutcome::not_connected;
  const SendOutcome outcome = peer->queue.push(message_class, std::move(frame));
  if (const std::shared_ptr<Link> link = peer->link) {
    lock.unlock();
    link->wake();
  } else if (!peer->wanted_at) {
    peer->wanted_at = Clock::now();
    loop_.post([this, peer] { dial(*peer); });
  }
  return outcome;
}

// ---------------------------------------------------------------- PeerMesh

PeerMesh::PeerMesh(std::unique_ptr<State> state) : state_(std::move(state)) {}
PeerMesh::~PeerMesh() { stop(); }

Result<std::unique_ptr<PeerMesh>> PeerMesh::create(MeshConfig config, const crypto::Signer& signer,
                                                   const crypto::Verifier& verifier,
                                                   MeshCallbacks callbacks) {
  ASSERT(callbacks.local_run);
  auto state = std::make_unique<State>(std::move(config), signer, verifier, std::move(callbacks));
  TRY(state->listen());
  return std::unique_ptr<PeerMesh>(new PeerMesh(std::move(state)));
}

std::uint16_t PeerMesh::bound_port() const { return state_->bound_port_; }
void PeerMesh::start() { state_->start(); }
void PeerMesh::stop() { state_->stop(); }

void PeerMesh::set_peers(PeerKind own, std::vector<PeerConfig> peers, std::size_t rosters_needed) {
  state_->loop_.post([this, own, peers = std::move(peers), rosters_needed] {
    state_->config_.kind = own;
    state_->config_.rosters_needed = rosters_needed;
    state_->set_peers(peers);
  });
}

void PeerMesh::announce(const Announcement& own) {
  state_->loop_.post([this, own] {
    state_->announcement_ = own;
    state_->publish_roster_soon();
  });
}

void PeerMesh::set_address(PeerIndex index, std::string host, std::uint16_t port) {
  State::Peer* peer = nullptr;
  {
    const std::lock_guard lock(state_->mutex_);
    peer = state_->find(index);
    if (peer == nullptr) return;
    peer->config.host = std::move(host);
    peer->config.port = port;
  }
  state_->loop_.post([this, peer] { state_->dial(*peer); });
}

SendOutcome PeerMesh::send(PeerIndex index, MessageClass message_class, Frame frame) {
  return state_->send(index, message_class, std::move(frame), false);
}

SendOutcome PeerMesh::open_and_send(PeerIndex index, MessageClass message_class, Frame frame) {
  return state_->send(index, message_class, std::move(frame), true);
}

std::size_t PeerMesh::broadcast(MessageClass message_class, const Frame& frame) {
  std::vector<std::shared_ptr<Link>> links;
  {
    const std::lock_guard lock(state_->mutex_);
    for (auto& [index, peer] : state_->peers_) {
      if (peer.link && peer.is_validator() && is_queued(peer.queue.push(message_class, frame))) {
        links.push_back(peer.link);
      }
    }
  }
  for (const auto& link : links) link->wake();
  return links.size();
}

void PeerMesh::disconnect(PeerIndex index, DisconnectReason reason) {
  state_->loop_.post([this, index, reason] {
    State::Peer* const peer = state_->find(index);
    if (peer == nullptr) return;
    if (reason != DisconnectReason::other) state_->ban(*peer);
    state_->close_sessions(*peer, fail(Errc::closed, "the node ended the connection"));
  });
}

std::vector<PeerIndex> PeerMesh::connected() const {
  const std::lock_guard lock(state_->mutex_);
  std::vector<PeerIndex> out;
  for (const auto& [index, peer] : state_->peers_) {
    if (peer.link != nullptr) out.push_back(index);
  }
  return out;
}

std::vector<PeerReach> PeerMesh::reach() const {
  const std::lock_guard lock(state_->mutex_);
  return state_->peers_ | std::views::values | std::views::transform(&State::Peer::reach) |
         std::ranges::to<std::vector>();
}

std::vector<PeerStatus> PeerMesh::peers() const {
  const auto now = State::Clock::now();
  const std::lock_guard lock(state_->mutex_);
  std::vector<PeerStatus> out;
  for (const auto& [index, peer] : state_->peers_) {
    PeerStatus& status = out.emplace_back();
    status.index = index;
    status.is_connected = peer.link != nullptr;
    status.is_banned = now < peer.banned_until;
    status.connects = peer.connects;
    status.counters = peer.queue.counters();
    for (std::size_t i = 0; i < kMessageClassCount; ++i) {
      status.waiting_bytes[i] = peer.queue.waiting_bytes(static_cast<MessageClass>(i + 1));
    }
  }
  return out;
}

MeshCounters PeerMesh::counters() const {
  const std::lock_guard lock(state_->mutex_);
  MeshCounters out = state_->counters_;
  out.relayed_streams = state_->relay_.streams();
  return out;
}

}  // namespace baolian::net
