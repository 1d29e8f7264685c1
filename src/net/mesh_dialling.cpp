/// Who dials, when, and by which route; and the frames with which a relay joins two nodes.
#include <algorithm>

#include "net/mesh_state.h"

namespace baolian::net {
namespace {

/// Of links on demand. A peer that has failed holds no place, so it delays no other one.
constexpr std::size_t kFirstDialsMax = 32;
/// Streams to one relay that one peer can make this node hold. Its last ones may still be closing.
constexpr std::size_t kJoinsMax = 8;
/// The same for all peers, without the streams that have become links.
constexpr std::size_t kJoinsOfRelayMax = 256;

Error refusal_of(JoinRefusal refusal) {
  if (refusal == JoinRefusal::no_link)
    return fail(Errc::connect_failed, "it has no link to the peer");
  return fail(Errc::busy, refusal == JoinRefusal::asker_limit
                              ? "this node holds as many streams there as one member may"
                              : "it holds as many streams as it can");
}

}  // namespace

/// Whether this node is the one that dials.
bool PeerMesh::State::dials(const Peer& peer) const {
  if (!peer.reach.is_standing || config_.listen_address.empty()) return true;
  if (config_.kind != peer.config.kind) return !is_validator();
  return signer_.public_key() < peer.config.consensus_key;
}

bool PeerMesh::State::wants_link(const Peer& peer) const {
  if (!is_running_ || peer.has_left || peer.session != nullptr) return false;
  const std::lock_guard lock(mutex_);
  return peer.reach.is_standing || peer.wanted_at || (peer.is_out_of_reach && peer.reach.sighting);
}

/// Returns: nullptr if `of` has no address.
std::shared_ptr<Link> PeerMesh::State::dial_address(const Peer& of, const Origin& origin,
                                                    const std::optional<Join>& join) {
  std::unique_lock lock(mutex_);
  const PeerConfig address = of.config;
  if (address.host.empty()) return nullptr;
  ++counters_.dials;
  lock.unlock();
  return loop_.dial(address.host, address.port, session_maker(origin), join);
}

/// `is_late`: this node is not the one that dials, but the other side has not done so for long.
void PeerMesh::State::dial(Peer& peer, bool is_late) {
  if (!wants_link(peer)) return;
  if (peer.dial) return ask_relay(peer);
  if ((!dials(peer) && !is_late) || is_banned(peer)) return redial_later(peer);
  const bool is_first = !peer.reach.is_standing && peer.failures == 0;
  if (is_first && first_dials_ >= kFirstDialsMax) return await_first_dial_.push_back(&peer);
  first_dials_ += is_first ? 1 : 0;
  const std::uint64_t number = next_number_++;
  peer.dial = Dial{.number = number, .attempts = 1, .is_first = is_first};
  const auto link = dial_address(peer, {LinkRole::dialer, &peer, nullptr, number});
  if (link == nullptr) return loop_.post([this, &peer, number] { end_attempt(peer, number); });
  loop_.after(config_.times.relay_after_ms, [this, &peer, number, link] {
    if (!peer.dial || peer.dial->number != number || link->has_stream()) return;
    peer.dial->wants_relay = true;
    ask_relay(peer);
  });
}

/// Anyone can show a peer's certificate, so a link that is no part of a dial counts as no failure.
void PeerMesh::State::end_attempt(Peer& peer, std::uint64_t number) {
  if (!peer.dial || peer.dial->number != number) return;
  peer.dial->wants_relay = true;
  ask_relay(peer);
  if (--peer.dial->attempts > 0) return;
  end_dial(peer);
  ++peer.failures;
  {
    const std::lock_guard lock(mutex_);
    if (peer.wanted_at && has_passed(*peer.wanted_at, config_.times.link.handshake_timeout_ms)) {
      peer.is_out_of_reach = true;
    }
  }
  review(peer);
  redial_later(peer);
}

void PeerMesh::State::end_dial(Peer& peer) {
  const std::optional<Dial> ended = std::exchange(peer.dial, std::nullopt);
  if (!ended || !ended->is_first) return;
  --first_dials_;
  while (first_dials_ < kFirstDialsMax && !await_first_dial_.empty()) {
    Peer& next = *await_first_dial_.front();
    await_first_dial_.pop_front();
    dial(next);
  }
}

/// Exponential backoff with jitter between half and the full delay, so that nodes that lost their
/// connections together do not reconnect together.
void PeerMesh::State::redial_later(Peer& peer) {
  if (!wants_link(peer)) return;
  const MeshTimes& times = config_.times;
  const bool is_late = !dials(peer);
  const std::uint64_t full = is_late
                                 ? 2ULL * times.other_side_ms
                                 : doubled(times.redial_min_ms, times.redial_max_ms, peer.failures);
  peer.redial = next_number_++;
  loop_.after(jitter_.between(full / 2, full), [this, &peer, is_late, number = peer.redial] {
    if (peer.redial == number) dial(peer, is_late);
  });
}

/// The direct link replaces the relayed one.
void PeerMesh::State::try_direct_later(Peer& peer) {
  if (!peer.reach.relay) return;
  loop_.after(config_.times.direct_again_ms, [this, &peer, connects = peer.connects] {
    if (peer.session == nullptr || peer.connects != connects) return;
    if (peer.reach.is_standing && dials(peer)) dial_address(peer, {LinkRole::dialer, &peer});
    try_direct_later(peer);
  });
}

void PeerMesh::State::ask_relay(Peer& peer) {
  Dial& now = *peer.dial;
  if (!is_running_ || is_validator() || !now.wants_relay || now.has_asked_relay) return;
  std::vector<Peer*> relays = validators_;
  std::erase_if(relays, [&](const Peer* one) {
    const auto entry = one->roster.find(peer.config.consensus_key);
    return !one->is_adjacent() || entry == one->roster.end() || !entry->second.can_be_joined;
  });
  if (relays.size() > 1) std::erase(relays, peer.last_relay);
  if (relays.empty()) return;
  now.has_asked_relay = true;
  ++now.attempts;
  peer.last_relay = now.awaited_relay = relays[jitter_.below(relays.size())];
  now.awaited_relay->link->send_control(FrameKind::join_ask,
                                        encode(JoinAsk{.other = peer.config.consensus_key}));
  loop_.after(config_.times.link.handshake_timeout_ms, [this, &peer, number = now.number] {
    if (!peer.dial || peer.dial->number != number || peer.dial->awaited_relay == nullptr) return;
    give_up_relay(peer, fail(Errc::timed_out, "it does not answer"));
  });
}

void PeerMesh::State::give_up_relay(Peer& peer, const Error& why) {
  report(&peer, std::exchange(peer.dial->awaited_relay, nullptr), why);
  end_attempt(peer, peer.dial->number);
}

void PeerMesh::State::on_join_ask(Peer& asker, const JoinAsk& ask) {
  Peer* const other = find(ask.other);
  const auto refuse = [&](JoinRefusal why) {
    asker.link->send_control(FrameKind::join, encode(Join{.other = ask.other, .refusal = why}));
  };
  if (!is_validator() || other == nullptr || other == &asker || !other->is_adjacent() ||
      !asker.is_adjacent()) {
    return refuse(JoinRefusal::no_link);
  }
  const PublicKey& by = asker.config.consensus_key;
  const auto tickets = relay_.reserve(by);
  if (!tickets) {
    count(&MeshCounters::refused_joins);
    return refuse(tickets.error());
  }
  asker.link->send_control(FrameKind::join,
                           encode(Join{.other = ask.other, .ticket = tickets->front()}));
  other->link->send_control(
      FrameKind::join,
      encode(Join{.other = by, .role = LinkRole::acceptor, .ticket = tickets->back()}));
}

void PeerMesh::State::on_join(Peer& relay, const Join& join) {
  Peer* const other = find(join.other);
  if (other == nullptr || !relay.is_validator()) return;
  if (join.role == LinkRole::dialer) {
    if (!other->dial || other->dial->awaited_relay != &relay) return;
    if (join.refusal != JoinRefusal::none) return give_up_relay(*other, refusal_of(join.refusal));
    const Origin origin{join.role, other, &relay, other->dial->number};
    if (dial_address(relay, origin, join)) other->dial->awaited_relay = nullptr;
    return;
  }
  std::size_t of_peer = 0;
  std::size_t unfinished = 0;
  for (const auto& one : sessions_) {
    const Origin& origin = one->origin();
    if (origin.relay != &relay || origin.role != join.role) continue;
    if (origin.expected == other) ++of_peer;
    if (one->link() != origin.expected->link) ++unfinished;
  }
  if (of_peer >= kJoinsMax || unfinished >= kJoinsOfRelayMax) return;
  const bool must_be_direct = is_validator() && other->is_validator();
  if (must_be_direct || other->has_left || is_banned(*other)) return;
  dial_address(relay, {join.role, other, &relay}, join);
}

}  // namespace baolian::net
