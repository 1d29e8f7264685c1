#include "net/peer_mesh.h"

#include <algorithm>
#include <chrono>
#include <deque>
#include <future>
#include <mutex>
#include <set>

#include "core/prng.h"

namespace baolian::net {

namespace {

using Clock = std::chrono::steady_clock;

Clock::duration milliseconds(std::uint64_t ms) {
  return std::chrono::milliseconds(static_cast<std::int64_t>(ms));
}

/// `first` doubled `times` times, at most `max`.
std::uint64_t doubled(std::uint32_t first, std::uint32_t max, std::uint32_t times) {
  std::uint64_t out = first;
  for (std::uint32_t i = 0; i < times && out < max; ++i) out *= 2;
  return std::min<std::uint64_t>(out, max);
}

/// True for errors that only a faulty peer causes.
bool is_malformed(Errc code) {
  return code == Errc::limit_exceeded || code == Errc::not_canonical || code == Errc::truncated ||
         code == Errc::trailing_bytes || code == Errc::unknown_version;
}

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

/// Used on the mesh thread only, except for the members guarded by mutex_.
class PeerMesh::State {
 public:
  State(MeshConfig config, const crypto::Signer& signer, const crypto::Verifier& verifier,
        MeshCallbacks callbacks)
      : config_(std::move(config)),
        signer_(signer),
        verifier_(verifier),
        callbacks_(std::move(callbacks)),
        jitter_(config_.jitter_seed) {
    for (const PeerConfig& one : config_.peers) peers_.emplace_back().config = one;
  }

  Result<void> listen();
  void start();
  void stop();
  void set_peers(PeerKind own, const std::vector<PeerConfig>& peers);

 private:
  friend class PeerMesh;
  class Session;
  struct Peer {
    PeerConfig config;  // written under mutex_; index and key never change
    bool has_left = false;
    Session* session = nullptr;  // the connected one
    bool is_dialling = false;
    bool is_redial_waiting = false;
    std::uint32_t failures = 0;
    std::uint32_t ban_count = 0;
    Clock::time_point connected_at;
    // guarded by mutex_:
    std::shared_ptr<Link> link;  // of `session`
    Clock::time_point banned_until;
    std::uint64_t connects = 0;
    Counters ended;  // of closed connections
  };

  Peer* find(PeerIndex index);
  Peer* find_pin(const Hash& pin);
  bool dials(const Peer& peer) const;
  bool is_banned(const Peer& peer) const {
    const std::lock_guard lock(mutex_);
    return Clock::now() < peer.banned_until;
  }
  void count(std::uint64_t MeshCounters::*counter) {
    const std::lock_guard lock(mutex_);
    ++(counters_.*counter);
  }
  MeshLoop::MakeHandler session_maker(LinkRole role, Peer* expected);
  void update(const PeerConfig& wanted);
  void dial(Peer& peer, bool is_late = false);
  void redial_later(Peer& peer);
  void ban(Peer& peer);
  void close_sessions(const Peer& peer, const Error& why);
  void connect(Session& session);
  void end(Session& session, const Error& why);

  MeshConfig config_;
  const crypto::Signer& signer_;
  const crypto::Verifier& verifier_;
  const MeshCallbacks callbacks_;
  Prng jitter_;
  std::uint16_t bound_port_ = 0;
  // Grows on the mesh thread, under mutex_. Not by index: a node that catches up learns of peers
  // in any order.
  std::deque<Peer> peers_;
  std::set<std::shared_ptr<Session>> sessions_;
  bool is_stopping_ = false;
  std::mutex life_mutex_;  // serialises start() and stop()
  bool is_started_ = false;
  bool is_stopped_ = false;
  mutable std::mutex mutex_;
  MeshCounters counters_;
  MeshLoop loop_;  // last member: its links are destroyed first
};

/// One connection through its stages: TLS secured, HELLO verified, welcomed, connected.
class PeerMesh::State::Session final : public LinkHandler {
 public:
  Session(State& mesh, std::shared_ptr<Link> link, LinkRole role, Peer* expected)
      : mesh_(mesh), link_(std::move(link)), role_(role), peer_(expected) {}

  const std::shared_ptr<Link>& link() const { return link_; }
  LinkRole role() const { return role_; }
  Peer* peer() const { return peer_; }
  const Hello& hello() const { return hello_; }

  bool accept_pin(const Hash& pin) override {
    Peer* const found = mesh_.find_pin(pin);
    const bool is_expected = role_ == LinkRole::acceptor || found == peer_;
    if (found == nullptr || !is_expected || mesh_.is_banned(*found)) {
      mesh_.count(&MeshCounters::refused_keys);
      return false;
    }
    peer_ = found;
    return true;
  }

  void on_secured() override {
    const auto binding = link_->session_binding(role_);
    if (!binding) return link_->close(binding.error());
    const LocalRun run = mesh_.callbacks_.local_run();
    Hello hello;
    hello.chain_id = mesh_.config_.chain_id;
    hello.node = mesh_.signer_.public_key();
    hello.incarnation = run.incarnation;
    hello.boot_counter = run.boot_counter;
    hello.process_id = run.process_id;
    hello.last_vote = run.last_vote;
    hello.session = *binding;
    link_->queue().push_control(FrameKind::hello, encode(sign_hello(hello, mesh_.signer_)));
  }

  void on_frame(FrameKind kind, Bytes content) override {
    if (kind == FrameKind::hello) return on_hello(content);
    if (kind == FrameKind::welcome) return on_welcome();
    const auto message = message_class(kind);
    if (!is_welcomed_ || !message.has_value()) return out_of_order();
    if (mesh_.callbacks_.on_frame) {
      mesh_.callbacks_.on_frame(peer_->config.index, *message, std::move(content));
    }
  }

  void on_closed(const Error& why) override { mesh_.end(*this, why); }

 private:
  void on_hello(BytesView content) {
    if (is_verified_) return out_of_order();
    const auto sender = role_ == LinkRole::dialer ? LinkRole::acceptor : LinkRole::dialer;
    const auto binding = link_->session_binding(sender);
    if (!binding) return link_->close(binding.error());
    auto hello = verify_hello(
        content, {mesh_.config_.chain_id, peer_->config.consensus_key, *binding}, mesh_.verifier_);
    if (!hello) {
      mesh_.count(&MeshCounters::refused_hellos);
      const Errc code = hello.error().code;
      if (code == Errc::bad_signature || code == Errc::tls_failed) mesh_.ban(*peer_);
      return link_->close(hello.error());
    }
    const auto judged = mesh_.callbacks_.judge_hello
                            ? mesh_.callbacks_.judge_hello(peer_->config.index, *hello)
                            : ok();
    if (!judged) {
      mesh_.count(&MeshCounters::refused_hellos);
      return link_->close(judged.error());
    }
    hello_ = *hello;
    is_verified_ = true;
    link_->queue().push_control(FrameKind::welcome, {});
    link_->wake();
  }

  void on_welcome() {
    if (!is_verified_ || is_welcomed_) return out_of_order();
    is_welcomed_ = true;
    link_->set_open();
    mesh_.connect(*this);
  }

  void out_of_order() {
    link_->close(fail(Errc::not_canonical, "a frame out of order for the state of the connection"));
  }

  State& mesh_;
  const std::shared_ptr<Link> link_;
  const LinkRole role_;
  Peer* peer_;  // known from the TLS key on
  Hello hello_;
  bool is_verified_ = false;
  bool is_welcomed_ = false;
};

// ---------------------------------------------------------------- start, stop, dialling

MeshLoop::MakeHandler PeerMesh::State::session_maker(LinkRole role, Peer* expected) {
  return [this, role, expected](const std::shared_ptr<Link>& link) {
    if (role == LinkRole::acceptor) count(&MeshCounters::accepted);
    return *sessions_.insert(std::make_shared<Session>(*this, link, role, expected)).first;
  };
}

Result<void> PeerMesh::State::listen() {
  TRY(const Hash own_pin, certificate_pin(config_.identity.certificate_der));
  TRY(check_peers(config_, signer_.public_key(), own_pin));
  TRY(loop_.use_identity(config_.identity, config_.times.link, config_.queue_caps));
  config_.identity = {};
  TRY(bound_port_, loop_.listen(config_.listen_address, config_.listen_port,
                                session_maker(LinkRole::acceptor, nullptr)));
  return ok();
}

void PeerMesh::State::start() {
  const std::lock_guard lock(life_mutex_);
  if (is_started_ || is_stopped_) return;
  is_started_ = true;
  loop_.post([this] {
    for (Peer& peer : peers_) dial(peer);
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
      is_stopping_ = true;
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
  const auto at = std::find_if(peers_.begin(), peers_.end(),
                               [index](const Peer& peer) { return peer.config.index == index; });
  return at != peers_.end() ? &*at : nullptr;
}

PeerMesh::State::Peer* PeerMesh::State::find_pin(const Hash& pin) {
  const auto at = std::find_if(peers_.begin(), peers_.end(), [&](const Peer& peer) {
    return !peer.has_left && peer.config.tls_pin == pin;
  });
  return at != peers_.end() ? &*at : nullptr;
}

bool PeerMesh::State::dials(const Peer& peer) const {
  if (config_.kind != peer.config.kind) return config_.kind == PeerKind::observer;
  return signer_.public_key() < peer.config.consensus_key;
}

/// `is_late`: this node is not the one that dials, but the other side has not done so for long.
void PeerMesh::State::dial(Peer& peer, bool is_late) {
  if (is_stopping_ || peer.has_left || peer.session != nullptr || peer.is_dialling) return;
  if (!dials(peer) && !is_late) return redial_later(peer);
  if (is_banned(peer)) return redial_later(peer);
  std::string host;
  std::uint16_t port = 0;
  {
    const std::lock_guard lock(mutex_);
    host = peer.config.host;
    port = peer.config.port;
    if (!host.empty()) ++counters_.dials;
  }
  if (host.empty()) return;
  peer.is_dialling = true;
  loop_.dial(host, port, session_maker(LinkRole::dialer, &peer));
}

/// Exponential backoff with jitter between half and the full delay, so that nodes that lost their
/// connections together do not reconnect together.
void PeerMesh::State::redial_later(Peer& peer) {
  if (is_stopping_ || peer.has_left || peer.is_redial_waiting) return;
  const bool is_late = !dials(peer);
  const std::uint64_t full =
      is_late ? 2ULL * config_.times.other_side_ms
              : doubled(config_.times.redial_min_ms, config_.times.redial_max_ms, peer.failures);
  peer.is_redial_waiting = true;
  loop_.after(jitter_.between(full / 2, full), [this, &peer, is_late] {
    peer.is_redial_waiting = false;
    dial(peer, is_late);
  });
}

void PeerMesh::State::update(const PeerConfig& wanted) {
  Peer* const known = find(wanted.index);
  if (known == nullptr) {
    const std::lock_guard lock(mutex_);
    peers_.emplace_back().config = wanted;
    return;
  }
  ASSERT(known->config.consensus_key == wanted.consensus_key);
  const bool has_new_pin = known->config.tls_pin != wanted.tls_pin;
  {
    const std::lock_guard lock(mutex_);
    known->config = wanted;
  }
  known->has_left = false;
  if (has_new_pin) close_sessions(*known, fail(Errc::closed, "the peer has a new TLS key"));
}

void PeerMesh::State::set_peers(PeerKind own, const std::vector<PeerConfig>& peers) {
  config_.kind = own;
  std::set<PeerIndex> present;
  for (const PeerConfig& one : peers) {
    present.insert(one.index);
    update(one);
  }
  for (Peer& peer : peers_) {
    if (!peer.has_left && !present.contains(peer.config.index)) {
      peer.has_left = true;
      loop_.after(config_.times.farewell_ms, [this, &peer] {
        if (peer.has_left) close_sessions(peer, fail(Errc::closed, "the node left the network"));
      });
    }
    dial(peer);
  }
}

// ---------------------------------------------------------------- connected and ended

void PeerMesh::State::connect(Session& session) {
  Peer& peer = *session.peer();
  if (peer.session != nullptr) {
    peer.session->link()->close(fail(Errc::closed, "replaced by a newer connection of this peer"));
  }
  ASSERT(peer.session == nullptr);
  peer.session = &session;
  peer.connected_at = Clock::now();
  {
    const std::lock_guard lock(mutex_);
    peer.link = session.link();
    ++peer.connects;
    ++counters_.connects;
  }
  if (callbacks_.on_connected) callbacks_.on_connected(peer.config.index, session.hello());
}

void PeerMesh::State::end(Session& session, const Error& why) {
  Peer* const peer = session.peer();
  const auto reason = peer == nullptr ? std::nullopt : std::optional<PeerIndex>(peer->config.index);
  if (peer != nullptr) {
    if (session.role() == LinkRole::dialer) peer->is_dialling = false;
    const bool was_connected = peer->session == &session;
    // Ignore accepted links that never connected: certificates are public, so anyone could raise
    // the failure count of a certificate's owner.
    if (was_connected || session.role() == LinkRole::dialer) {
      const bool was_lasting = was_connected && Clock::now() - peer->connected_at >=
                                                    milliseconds(config_.times.redial_max_ms);
      peer->failures = was_lasting ? 0 : std::min(peer->failures + 1, 31u);
    }
    if (is_malformed(why.code)) {
      count(&MeshCounters::malformed);
      ban(*peer);
    }
    if (was_connected) {
      peer->session = nullptr;
      {
        const std::lock_guard lock(mutex_);
        peer->link.reset();
        ++counters_.disconnects;
        const Counters last = session.link()->queue().counters();
        for (std::size_t i = 0; i < last.size(); ++i) peer->ended[i] += last[i];
      }
      if (callbacks_.on_disconnected) callbacks_.on_disconnected(peer->config.index);
    }
    redial_later(*peer);
  }
  if (!is_stopping_ && callbacks_.on_problem) callbacks_.on_problem(reason, why);
  std::erase_if(sessions_, [&](const auto& one) { return one.get() == &session; });
}

void PeerMesh::State::ban(Peer& peer) {
  const auto now = Clock::now();
  const std::lock_guard lock(mutex_);
  if (now < peer.banned_until) return;  // already banned for this offence
  if (now - peer.banned_until > milliseconds(config_.times.ban_memory_ms)) peer.ban_count = 0;
  const std::uint64_t ban_ms =
      doubled(config_.times.ban_min_ms, config_.times.ban_max_ms, peer.ban_count);
  peer.ban_count = std::min(peer.ban_count + 1, 31u);
  peer.banned_until = now + milliseconds(ban_ms);
  ++counters_.bans;
}

void PeerMesh::State::close_sessions(const Peer& peer, const Error& why) {
  const auto sessions = sessions_;  // closing removes a session
  for (const auto& session : sessions) {
    if (session->peer() == &peer) session->link()->close(why);
  }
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

void PeerMesh::set_peers(PeerKind own, std::vector<PeerConfig> peers) {
  state_->loop_.post([this, own, peers = std::move(peers)] { state_->set_peers(own, peers); });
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
  std::shared_ptr<Link> link;
  {
    const std::lock_guard lock(state_->mutex_);
    const State::Peer* const peer = state_->find(index);
    if (peer != nullptr) link = peer->link;
  }
  if (link == nullptr) return SendOutcome::not_connected;
  const SendOutcome outcome = link->queue().push(message_class, std::move(frame));
  if (is_queued(outcome)) link->wake();
  return outcome;
}

std::size_t PeerMesh::broadcast(MessageClass message_class, const Frame& frame) {
  std::vector<std::shared_ptr<Link>> links;
  {
    const std::lock_guard lock(state_->mutex_);
    for (const State::Peer& peer : state_->peers_) {
      if (peer.link != nullptr && peer.config.kind == PeerKind::validator) {
        links.push_back(peer.link);
      }
    }
  }
  std::size_t count = 0;
  for (const auto& link : links) {
    if (!is_queued(link->queue().push(message_class, frame))) continue;
    link->wake();
    ++count;
  }
  return count;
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
  for (const State::Peer& peer : state_->peers_) {
    if (peer.link != nullptr) out.push_back(peer.config.index);
  }
  std::sort(out.begin(), out.end());
  return out;
}

std::vector<PeerStatus> PeerMesh::peers() const {
  const auto now = Clock::now();
  const std::lock_guard lock(state_->mutex_);
  std::vector<PeerStatus> out;
  for (const State::Peer& peer : state_->peers_) {
    PeerStatus& status = out.emplace_back();
    status.index = peer.config.index;
    status.is_connected = peer.link != nullptr;
    status.is_banned = now < peer.banned_until;
    status.connects = peer.connects;
    status.counters = peer.ended;
    if (peer.link == nullptr) continue;
    const Counters current = peer.link->queue().counters();
    for (std::size_t i = 0; i < current.size(); ++i) {
      status.counters[i] += current[i];
      status.waiting_bytes[i] = peer.link->queue().waiting_bytes(static_cast<MessageClass>(i + 1));
    }
  }
  std::sort(out.begin(), out.end(), [](const auto& a, const auto& b) { return a.index < b.index; });
  return out;
}

MeshCounters PeerMesh::counters() const {
  const std::lock_guard lock(state_->mutex_);
  return state_->counters_;
}

}  // namespace baolian::net
