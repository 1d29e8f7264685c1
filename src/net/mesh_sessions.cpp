/// The handshake of a link, its end, and bans.
#include <algorithm>

#include "net/mesh_state.h"

namespace baolian::net {
namespace {

/// True for errors that only a faulty peer causes.
bool is_malformed(Errc code) {
  return code == Errc::limit_exceeded || code == Errc::not_canonical || code == Errc::truncated ||
         code == Errc::trailing_bytes || code == Errc::unknown_version;
}

}  // namespace

bool PeerMesh::State::Session::accept_pin(const Hash& pin) {
  const auto found = std::ranges::find_if(mesh_.peers_, [&](const auto& one) {
    return !one.second.has_left && one.second.config.tls_pin == pin;
  });
  if (found == mesh_.peers_.end() || (peer_ != nullptr && peer_ != &found->second) ||
      mesh_.is_banned(found->second)) {
    mesh_.count(&MeshCounters::refused_keys);
    return false;
  }
  peer_ = &found->second;
  return true;
}

void PeerMesh::State::Session::on_secured() {
  const auto binding = link_->session_binding(origin_.role);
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
  link_->send_control(FrameKind::hello, encode(sign_hello(hello, mesh_.signer_)));
}

void PeerMesh::State::Session::on_frame(FrameKind kind, Bytes content) {
  if (const auto taken = take_frame(kind, std::move(content)); !taken) link_->close(taken.error());
}

void PeerMesh::State::Session::on_unused() {
  if (!peer_->reach.is_standing) link_->leave();
}

Result<void> PeerMesh::State::Session::take_frame(FrameKind kind, Bytes content) {
  const bool is_connected = stage_ == Stage::connected;
  if (stage_ == Stage::declined) return ok();
  if (stage_ == Stage::secured && kind == FrameKind::hello) return on_hello(content);
  if (stage_ == Stage::verified && kind == FrameKind::welcome) {
    on_welcome();
  } else if (const auto message = message_class(kind); is_connected && message) {
    const auto& take = mesh_.callbacks_.on_frame;
    if (take) take(peer_->config.index, *message, std::move(content));
  } else if (is_connected && kind == FrameKind::roster) {
    TRY(const RosterChange change, decode<RosterChange>(content));
    return mesh_.on_roster(*peer_, change);
  } else if (is_connected && kind == FrameKind::join_ask) {
    TRY(const JoinAsk ask, decode<JoinAsk>(content));
    mesh_.on_join_ask(*peer_, ask);
  } else if (is_connected && kind == FrameKind::join) {
    TRY(const Join join, decode<Join>(content));
    mesh_.on_join(*peer_, join);
  } else {
    return fail(Errc::not_canonical, "a frame out of order for the state of the connection");
  }
  return ok();
}

Result<void> PeerMesh::State::Session::on_hello(BytesView content) {
  const auto sender = origin_.role == LinkRole::dialer ? LinkRole::acceptor : LinkRole::dialer;
  TRY(const SessionBinding binding, link_->session_binding(sender));
  const auto hello = verify_hello(
      content, {mesh_.config_.chain_id, peer_->config.consensus_key, binding}, mesh_.verifier_);
  if (!hello) {
    mesh_.count(&MeshCounters::refused_hellos);
    const Errc code = hello.error().code;
    if (code == Errc::bad_signature || code == Errc::tls_failed) mesh_.ban(*peer_);
    return hello.error();
  }
  // A copy of the node, which the validators refuse; or a new run that their rosters will list.
  const PeerReach& reach = peer_->reach;
  if (!reach.is_standing && !link_->is_old() && reach.sighting &&
      reach.sighting->process != hello->process_id) {
    decline();
    return ok();
  }
  const auto& judge = mesh_.callbacks_.judge_hello;
  if (auto judged = judge ? judge(peer_->config.index, *hello) : ok(); !judged) {
    mesh_.count(&MeshCounters::refused_hellos);
    return judged;
  }
  hello_ = *hello;
  stage_ = Stage::verified;
  if (!decides()) link_->send_control(FrameKind::welcome, {});
  return ok();
}

/// Both ends may dial at once, and by two routes. The lower key gives its welcome last, and to only
/// one of those links. So no frame goes into a link that another one replaces.
bool PeerMesh::State::Session::decides() const {
  return !link_->is_old() && mesh_.signer_.public_key() < peer_->config.consensus_key;
}

void PeerMesh::State::Session::on_welcome() {
  if (decides()) {
    const bool is_surplus =
        peer_->session != nullptr && peer_->session->hello().process_id == hello_.process_id &&
        !has_passed(peer_->connected_at, mesh_.config_.times.link.handshake_timeout_ms);
    if (is_surplus) return decline();
    link_->send_control(FrameKind::welcome, {});
  }
  stage_ = Stage::connected;
  mesh_.connect(*this);
}

/// The peer takes this for no refusal of its key.
void PeerMesh::State::Session::decline() {
  stage_ = Stage::declined;
  link_->leave();
}

MeshLoop::MakeHandler PeerMesh::State::session_maker(const Origin& origin) {
  return [this, origin](const std::shared_ptr<Link>& link) -> std::shared_ptr<LinkHandler> {
    if (origin.expected == nullptr) {
      if (!is_running_) return nullptr;
      count(&MeshCounters::accepted);
    }
    return *sessions_.insert(std::make_shared<Session>(*this, link, origin)).first;
  };
}

void PeerMesh::State::connect(Session& session) {
  Peer& peer = *session.peer();
  if (peer.session != nullptr) {
    peer.session->link()->close(fail(Errc::closed, "replaced by a newer connection of this peer"));
  }
  ASSERT(peer.session == nullptr);
  peer.session = &session;
  peer.connected_at = Clock::now();
  peer.is_out_of_reach = false;
  end_dial(peer);
  session.link()->open(peer.queue);
  if (!session.link()->is_old()) {
    session.link()->send_control(FrameKind::roster, encode(roster_change({}, published_)));
  }
  {
    const std::lock_guard lock(mutex_);
    peer.link = session.link();
    peer.wanted_at.reset();
    ++peer.connects;
    ++counters_.connects;
  }
  if (callbacks_.on_connected) callbacks_.on_connected(peer.config.index, session.hello());
  peer.is_validator() ? review_all() : review(peer);
  publish_roster_soon();
  try_direct_later(peer);
}

void PeerMesh::State::end(Session& session, const Error& why) {
  Peer* const peer = session.peer();
  const Origin& origin = session.origin();
  if (peer != nullptr && is_malformed(why.code)) {
    count(&MeshCounters::malformed);
    ban(*peer);
  }
  const bool was_connected = peer != nullptr && peer->session == &session;
  const bool was_surplus =
      !was_connected && origin.expected != nullptr && origin.expected->session != nullptr;
  if (was_connected) {
    end_link(*peer, why.code == kOrderlyEnd);
  } else if (peer != nullptr) {
    end_attempt(*peer, origin.dial);
  }
  if (why.code != kOrderlyEnd && !was_surplus) report(peer, origin.relay, why);
  std::erase_if(sessions_, [&](const auto& one) { return one.get() == &session; });
}

void PeerMesh::State::end_link(Peer& peer, bool is_orderly) {
  const bool was_lasting = has_passed(peer.connected_at, config_.times.redial_max_ms);
  peer.failures = was_lasting ? 0 : peer.failures + 1;
  peer.is_out_of_reach = !is_orderly;
  peer.session = nullptr;
  peer.roster.clear();
  {
    const std::lock_guard lock(mutex_);
    peer.link.reset();
    ++counters_.disconnects;
    if (!peer.queue.empty()) peer.wanted_at = Clock::now();
  }
  if (callbacks_.on_disconnected) callbacks_.on_disconnected(peer.config.index);
  peer.is_validator() ? review_all() : review(peer);
  publish_roster_soon();
  redial_later(peer);
}

/// A relay can end a stream at any time, so that is no answer of the peer.
void PeerMesh::State::report(const Peer* peer, const Peer* relay, const Error& why) const {
  if (!is_running_ || !callbacks_.on_problem) return;
  const auto index = peer == nullptr ? std::nullopt : std::optional(peer->config.index);
  if (relay == nullptr) return callbacks_.on_problem(index, why);
  callbacks_.on_problem(index, fail(why.code == Errc::closed ? Errc::connect_failed : why.code,
                                    "through a relay: " + why.context));
}

bool PeerMesh::State::is_banned(const Peer& peer) const {
  const std::lock_guard lock(mutex_);
  return Clock::now() < peer.banned_until;
}

void PeerMesh::State::ban(Peer& peer) {
  const auto now = Clock::now();
  const MeshTimes& times = config_.times;
  const std::lock_guard lock(mutex_);
  if (now < peer.banned_until) return;  // already banned for this offence
  if (has_passed(peer.banned_until, times.ban_memory_ms)) peer.ban_count = 0;
  peer.banned_until =
      now + std::chrono::milliseconds(doubled(times.ban_min_ms, times.ban_max_ms, peer.ban_count));
  ++peer.ban_count;
  ++counters_.bans;
}

void PeerMesh::State::close_sessions(const Peer& peer, const Error& why) {
  const auto sessions = sessions_;  // closing removes a session
  for (const auto& session : sessions) {
    if (session->peer() == &peer) session->link()->close(why);
  }
}

}  // namespace baolian::net
