/// The own roster, the rosters of others, and which peers are present by them.
#include <algorithm>

#include "net/mesh_state.h"

namespace baolian::net {

/// It keeps the roster of any peer: a node that catches up may not know yet that the peer votes.
Result<void> PeerMesh::State::on_roster(Peer& from, const RosterChange& change) {
  TRY(apply_change(from.roster, change));
  publish_roster_soon();
  if (!from.is_validator()) return ok();
  const auto look_at = [this](const PublicKey& key) {
    Peer* const peer = find(key);
    if (peer == nullptr) return;
    const std::optional<Sighting> before = peer->reach.sighting;
    review(*peer);
    if (peer->dial || peer->reach.sighting != before) dial(*peer);
  };
  for (const RosterEntry& entry : change.listed) look_at(entry.node);
  for (const PublicKey& key : change.gone) look_at(key);
  return ok();
}

void PeerMesh::State::publish_roster_soon() {
  if (std::exchange(is_roster_due_, true)) return;
  const auto due = published_at_ + std::chrono::milliseconds(config_.times.roster_gap_ms);
  const auto wait = std::chrono::ceil<std::chrono::milliseconds>(due - Clock::now()).count();
  loop_.after(wait > 0 ? static_cast<std::uint64_t>(wait) : 0, [this] { publish_roster(); });
}

void PeerMesh::State::publish_roster() {
  is_roster_due_ = false;
  const PublicKey& own = signer_.public_key();
  Roster now;
  now[own] = {own, {.announcement = announcement_}};  // its HELLO names its process
  for (const auto& [index, peer] : peers_) {
    if (!is_validator() || peer.session == nullptr || peer.has_left) continue;
    const PublicKey& key = peer.config.consensus_key;
    const auto told = peer.roster.find(key);
    const Announcement announcement =
        told == peer.roster.end() ? Announcement{} : told->second.sighting.announcement;
    now[key] = {key,
                {peer.session->hello().process_id, peer.reach.is_old, announcement},
                peer.is_adjacent()};
  }
  if (now == published_) return;
  const Bytes change = encode(roster_change(published_, now));
  published_ = std::move(now);
  published_at_ = Clock::now();
  for (const auto& [index, peer] : peers_) {
    if (peer.link && !peer.reach.is_old) peer.link->send_control(FrameKind::roster, change);
  }
}

PeerReach PeerMesh::State::reach_of(const Peer& peer) const {
  std::vector<Sighting> told;
  std::size_t old_validators = 0;
  for (const Peer* const one : validators_) {
    if (one->link && one->link->is_old()) ++old_validators;
    const auto entry = one->roster.find(peer.config.consensus_key);
    if (one != &peer && entry != one->roster.end()) told.push_back(entry->second.sighting);
  }
  PeerReach out{.index = peer.config.index, .is_old = peer.reach.is_old};
  if (!peer.has_left) {
    out.sighting = agreed_sighting(told, config_.rosters_needed, peer.reach.sighting);
  }
  if (peer.session != nullptr) {
    out.is_linked = out.is_present = true;
    out.is_old = peer.link->is_old();
    if (const Peer* const relay = peer.session->origin().relay) out.relay = relay->config.index;
  } else if (out.sighting) {
    out.is_old = out.sighting->is_old;
  }
  out.is_standing = is_validator() || peer.is_validator() || out.is_old ||
                    old_validators >= config_.rosters_needed;
  return out;
}

/// Call it after each change that may concern PeerReach.
void PeerMesh::State::review(Peer& peer) {
  const PeerReach before = peer.reach;
  PeerReach now = reach_of(peer);
  const bool is_same_run =
      now.sighting && before.sighting && now.sighting->process == before.sighting->process;
  if (!is_same_run) peer.is_out_of_reach = false;
  if (!now.is_standing && now.sighting && !peer.is_out_of_reach) now.is_present = true;
  {
    const std::lock_guard lock(mutex_);
    peer.reach = now;
    if (!now.is_present) {
      peer.queue.clear();
      peer.wanted_at.reset();
    }
  }
  const bool has_news = now.is_present != before.is_present || now.is_old != before.is_old ||
                        (!now.is_standing && now.sighting != before.sighting);
  if (has_news && callbacks_.on_presence) callbacks_.on_presence(now);
}

/// After a validator came or went, or the registry changed.
void PeerMesh::State::review_all() {
  for (auto& [index, peer] : peers_) {
    const bool was_standing = peer.reach.is_standing;
    review(peer);
    if (peer.reach.is_standing != was_standing) dial(peer);
  }
  for (auto& [index, peer] : peers_) {
    const Peer* const relay = peer.dial ? peer.dial->awaited_relay : nullptr;
    if (relay != nullptr && !relay->link) give_up_relay(peer, fail(Errc::closed, "its link ended"));
  }
}

}  // namespace baolian::net
