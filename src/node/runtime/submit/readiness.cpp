#include "node/runtime/submit/readiness.h"

#include <algorithm>

#include "crypto/validator_set.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kAskEveryMs = 1'000;
/// A lost connection is normally restored within seconds. If an institution keeps writing to the
/// chain for this long without a connection, the link is broken.
constexpr std::uint64_t kBrokenLinkMs = 5 * 60'000;
/// A node under load is less behind than this; one that is catching up is further behind.
constexpr std::uint64_t kReadyBehindMax = 64;

/// Whether the span has passed. Also true if the clock was set back after `since`.
bool has_passed(TimeMs since, std::uint64_t span_ms, TimeMs now) {
  return now < since || now >= since + span_ms;
}

}  // namespace

std::optional<TimeMs> Readiness::since(const InstitutionId& institution) const {
  if (institution == self_) return TimeMs{};
  const std::lock_guard lock(mutex_);
  const auto found = peers_.find(institution);
  return found == peers_.end() ? std::nullopt : found->second.ready_at;
}

std::uint16_t Readiness::protocol_version_max(const InstitutionId& institution) const {
  if (institution == self_) return crypto::kProtocolVersionMax;
  const std::lock_guard lock(mutex_);
  const auto found = peers_.find(institution);
  return found == peers_.end() ? std::uint16_t{1} : found->second.protocol_version;
}

bool Readiness::has_caught_up() {
  const Height here = ports_.height();
  const std::lock_guard lock(mutex_);
  if (has_caught_up_) return true;
  std::size_t told = 0;
  std::size_t close = 0;
  for (const auto& [id, peer] : peers_) {
    if (!peer.height) continue;
    ++told;
    if (peer.height->value <= here.value + kReadyBehindMax) ++close;
  }
  return has_caught_up_ = 2 * close > told;
}

/// Requires: the lock is held.
void Readiness::set_ready(const InstitutionId& id, TimeMs now) {
  peers_[id].ready_at = now;
  ports_.on_ready(id);
}

/// Requires: the lock is held.
void Readiness::look_at_away(const InstitutionId& id, Peer& peer, TimeMs now) {
  if (!peer.away_since) {
    peer = {.away_since = peer.connected_at ? now : *started_at_, .written_at = peer.written_at};
  }
  const bool works =
      peer.written_at >= *peer.away_since + kBrokenLinkMs && peer.written_at + kBrokenLinkMs >= now;
  if (!works) {
    peer.ready_at.reset();
  } else if (!peer.ready_at) {
    set_ready(id, now);
  }
}

void Readiness::on_written(const InstitutionId& institution, TimeMs at) {
  const std::lock_guard lock(mutex_);
  peers_[institution].written_at = at;
}

/// Returns the institutions that must be asked for their height.
std::vector<InstitutionId> Readiness::look_at_peers(TimeMs now) {
  const std::set<InstitutionId> connected = ports_.connected();
  const auto announcements = ports_.announcements();
  std::vector<InstitutionId> out;
  const std::lock_guard lock(mutex_);
  if (!started_at_) started_at_ = now;
  for (const InstitutionId& id : connected) peers_.try_emplace(id);
  for (auto& [id, peer] : peers_) {
    if (!connected.contains(id)) {
      look_at_away(id, peer, now);
      continue;
    }
    peer.away_since.reset();
    if (!peer.connected_at) peer.connected_at = now;
    if (const auto told = announcements.find(id); told != announcements.end()) {
      peer.protocol_version = std::max<std::uint16_t>(told->second.protocol_version, 1);
      if (!told->second.is_caught_up) peer.ready_at.reset();
      if (told->second.is_caught_up && !peer.ready_at) set_ready(id, now);
      continue;
    }
    if (peer.ready_at) continue;
    if (!peer.asked_at || has_passed(*peer.asked_at, kAskEveryMs, now)) {
      peer.asked_at = now;
      out.push_back(id);
    }
  }
  return out;
}

void Readiness::work(TimeMs now) {
  for (const InstitutionId& id : look_at_peers(now)) ports_.send(id, encode(ReadinessQuestion{}));
}

void Readiness::on_question(const InstitutionId& from) const {
  ports_.send(from, encode(ReadinessAnswer{{}, ports_.height()}));
}

void Readiness::on_answer(const InstitutionId& from, BytesView message, TimeMs now) {
  if (const auto rules = decode<KnownRules>(message)) {
    const std::lock_guard lock(mutex_);
    if (peers_.contains(from)) peers_[from].protocol_version = rules->protocol_version;
  }
  const auto answer = decode<ReadinessAnswer>(message);
  if (!answer) return;
  const Height here = ports_.height();
  const std::lock_guard lock(mutex_);
  const auto found = peers_.find(from);
  if (found == peers_.end() || !found->second.connected_at || found->second.ready_at) return;
  found->second.height = answer->height;
  if (answer->height.value + kReadyBehindMax >= here.value) set_ready(from, now);
}

}  // namespace baolian::node
