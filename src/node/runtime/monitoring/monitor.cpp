#include "node/runtime/monitoring/monitor.h"

#include <fmt/ranges.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <set>

#include "contracts/membership/governance_state.h"
#include "contracts/membership/membership.h"
#include "contracts/state_keys.h"
#include "core/clock.h"
#include "node/runtime/base/services.h"
#include "node/runtime/base/version.h"
#include "node/runtime/mesh/shared_relays.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kMib = 1ULL << 20;
/// Restarts of validators and changes of the leader take less time. Writes wait for them.
constexpr std::uint64_t kOutageMs = 10'000;

/// The reserve holds at least the next two files of the consensus log: the node ends if it cannot
/// make one.
DiskGuard::Limits disk_limits(const Config& config) {
  const std::uint64_t reserve_mib =
      config.disk_reserve_mib == 0 ? 0
                                   : std::max(config.disk_reserve_mib, 2 * config.log_segment_mib);
  return {config.disk_warning_mib * kMib, reserve_mib * kMib};
}

/// Why this validator signs nothing, or others do not count what it signs.
std::string vote_problem(const Replica& replica, const MeshTransport& mesh) {
  if (!replica.is_validator()) return {};
  const std::string_view silent = replica.silent_because();
  if (silent == kEndedVotes) return "it reported for an emergency plan";
  if (!silent.empty() || mesh.are_votes_ignored()) return "it needs a new key";
  return mesh.may_vote() ? "" : "it waits for answers of the other validators";
}

EvaluatorFacts evaluator_facts(const ledger::StateReader& state, const Needs& needs,
                               const std::set<InstitutionId>& reached) {
  EvaluatorFacts out{.places = needs.evaluators.size(), .has_keys = needs.has_keys};
  for (const InstitutionId& id : needs.evaluators) {
    const auto unable = needs.unable.find(id);
    if (reached.contains(id) && unable == needs.unable.end()) {
      ++out.answering;
      continue;
    }
    out.missing += (out.missing.empty() ? "" : ", ") + institution_name(state, id);
    if (reached.contains(id)) out.missing += " (" + std::string(unable->second) + ")";
  }
  return out;
}

PeerRoute route_of(const net::PeerReach& peer) {
  if (peer.is_linked) return peer.relay ? PeerRoute::relayed : PeerRoute::direct;
  if (peer.is_present) return PeerRoute::on_demand;
  return peer.sighting ? PeerRoute::blocked : PeerRoute::none;
}

}  // namespace

std::string removed_by(const ledger::StateReader& state, const PublicKey& node,
                       const InstitutionId& institution) {
  std::string out;
  ledger::find_row(state, contracts::keys::proposals(), [&](const ledger::KeyValue& row) {
    const auto proposal = decode<contracts::ProposalState>(row.value);
    if (!proposal || proposal->outcome != contracts::ProposalOutcome::applied) return false;
    const contracts::GovernanceChanges& changes = proposal->changes;
    const bool is_removed =
        std::ranges::contains(changes.nodes_removed, node) ||
        std::ranges::any_of(changes.standings, [&](const contracts::StandingChange& one) {
          return one.id == institution && one.standing == contracts::Standing::removed;
        });
    if (is_removed) out = "proposal " + contracts::keys::last_id<ProposalId>(row.key).hex();
    return is_removed;
  });
  return out;
}

Monitor::Monitor(const Parts& parts, std::function<void(ReplicaId, Bytes)> send)
    : parts_(parts),
      started_at_ms_(steady_ms()),
      disk_(parts.config.data_directory, disk_limits(parts.config)),
      reports_({std::move(send),
                [] {
                  return PeerReports::Reading{wall_clock(), steady_ms()};
                },
                [&replica = parts.replica] { return replica.chain().certified_height(); },
                version_number() + " (" + commit_id() + ")"}),
      had_leader_ms_(started_at_ms_),
      could_write_ms_(started_at_ms_),
      changes_(started_at_ms_) {
  disk_.look();
}

std::map<ReplicaId, NetworkNode> Monitor::nodes() const {
  std::map<ReplicaId, NetworkNode> out;
  for (NetworkNode& one : parts_.replica.nodes()) {
    const auto moved = parts_.config.peer_addresses.find(one.node.consensus_key);
    if (moved != parts_.config.peer_addresses.end()) one.node.address = moved->second;
    out.emplace(one.id, std::move(one));
  }
  return out;
}

void Monitor::watch() {
  disk_.look();
  for (const MeshTransport::Peer& peer : parts_.mesh.peers()) {
    const bool is_asked = peer.reach.is_standing && peer.reach.is_linked;
    is_asked ? reports_.ask_if_due(peer.id) : reports_.forget(peer.id);
  }
  const NodeFacts now = facts();
  if (has_quorum(now)) had_quorum_ = true;
  if (knows_leader(now)) had_leader_ms_ = steady_ms();
  if (can_write(now)) could_write_ms_ = steady_ms();
  // Observers get no uncertified block. They learn of a stall from validators that cannot vote.
  const bool is_stalled =
      now.uncertified_ms >= kUncertifiedMaxMs && reachable_validators(now) >= now.quorum;
  if (awaited_.exchange(now.certified) != now.certified || now.executed <= now.certified ||
      (!has_quorum(now) && !is_stalled)) {
    awaited_since_ms_ = 0;
  } else if (awaited_since_ms_ == 0) {
    awaited_since_ms_ = steady_ms();
  }
  const bool votes = now.is_validator && no_vote_because(now).empty();
  // Validators that have all left the view must not assure each other of a leader.
  reports_.set_own({{}, votes && !is_stalled, knows_leader(now) && (now.is_active || !votes)});
  std::vector<std::string> lines;
  {
    const std::lock_guard lock(mutex_);
    lines = changes_.look(now, steady_ms());
  }
  for (const std::string& line : lines) spdlog::info("{}", line);
}

PeerFacts Monitor::peer_facts(const MeshTransport::Peer& peer,
                              const std::map<ReplicaId, NetworkNode>& known) const {
  PeerFacts out;
  out.name = peer.institution;
  out.is_connected = peer.reach.is_present;
  out.route = route_of(peer.reach);
  out.relay = peer.relay;
  const auto node = known.find(peer.id);
  if (node == known.end()) return out;
  out.votes = node->second.votes;
  out.is_refused = peer.is_refused;
  out.is_new = peer.reach.is_standing && reports_.is_new(peer.id);
  out.address = node->second.node.address;
  if (const auto report = reports_.report(peer.id)) {
    out.can_vote = !report->voter || report->voter->can_vote;
    out.has_leader = !report->voter || report->voter->has_leader;
    out.is_silent = report->is_silent;
    out.height = report->height;
    out.behind = report->behind;
    out.clock_ms = report->clock_ms;
    out.version = report->program;
  }
  const std::lock_guard lock(mutex_);
  out.has_old_release = std::ranges::count(old_releases_, peer.institution) > 0;
  const auto problem = problems_.find(peer.institution);
  if (problem != problems_.end() && !out.is_connected) out.problem = problem->second;
  return out;
}

void Monitor::add_peers(const std::map<ReplicaId, NetworkNode>& known, NodeFacts& out) const {
  std::shared_ptr<const Needs> needs;
  {
    const std::lock_guard lock(mutex_);
    needs = needs_;
  }
  std::set<InstitutionId> reached = {parts_.config.institution};
  std::vector<InstitutionId> homes;
  for (const MeshTransport::Peer& peer : parts_.mesh.peers()) {
    const auto node = known.find(peer.id);
    homes.push_back(node == known.end() ? InstitutionId() : node->second.institution);
    out.peers.push_back(peer_facts(peer, known));
    if (out.peers.back().is_reachable()) reached.insert(homes.back());
  }
  for (std::size_t i = 0; i < homes.size(); ++i) {
    const auto duty = needs->duties.find(homes[i]);
    // One node of an institution suffices.
    const bool has_stand_in = !out.peers[i].is_reachable() && reached.contains(homes[i]);
    if (duty != needs->duties.end() && !has_stand_in) out.peers[i].duty = duty->second;
  }
  out.evaluators = evaluator_facts(parts_.replica.chain().state(), *needs, reached);
}

NodeFacts Monitor::facts() const {
  const Replica::Status status = parts_.replica.status();
  const ledger::Chain& chain = parts_.replica.chain();
  const crypto::EpochRecord epoch = chain.epoch_at(chain.height().next());
  const crypto::Quorum quorum{epoch.validators.size()};
  NodeFacts out;
  const auto known = nodes();
  add_peers(known, out);
  const auto& leader = status.consensus.leader;
  if (status.consensus.active && leader && *leader < epoch.validators.size()) {
    for (const auto& [id, one] : known) {
      if (one.node.consensus_key != epoch.validators[*leader]) continue;
      out.leader = institution_name(chain.state(), one.institution);
    }
  }
  out.protocol_version = epoch.protocol_version;
  out.validators = epoch.validators.size();
  out.quorum = quorum.quorum(epoch.consensus_kind);
  out.lying_max = quorum.lying_max(epoch.consensus_kind);
  std::multimap<InstitutionId, std::string> validators;
  for (const auto& [id, one] : known) {
    if (one.votes) validators.emplace(one.institution, one.node.address);
  }
  out.shared_relays = shared_relays(validators, out.validators - out.quorum);
  const net::MeshCounters mesh = parts_.mesh.counters();
  out.relayed_streams = mesh.relayed_streams;
  out.refused_joins = mesh.refused_joins;
  out.view = status.consensus.view.value;
  out.is_raft = epoch.consensus_kind == crypto::ConsensusKind::raft;
  out.is_validator = parts_.replica.is_validator();
  out.is_active = status.consensus.active;
  out.is_leader = status.consensus.is_leader;
  out.vote_problem = vote_problem(parts_.replica, parts_.mesh);
  if (!known.contains(parts_.replica.self())) {
    out.removed_by = removed_by(chain.state(), parts_.own_key, parts_.config.institution);
  }
  out.is_stopped = status.consensus.stopped || is_stopped_;
  out.is_suspended = contracts::standing_of(chain.state(), parts_.config.institution) ==
                     contracts::Standing::suspended;
  out.have_programs_ended = have_programs_ended_;
  out.lacks_keys = lacks_keys_;
  out.is_joining = status.transfer.height.value > 0;
  out.executed = chain.height();
  out.certified = chain.certified_height();
  out.highest_seen = status.consensus.highest_seen;
  out.disk = disk_.state();
  if (!knows_leader(out)) out.leaderless_ms = steady_ms() - had_leader_ms_;
  if (const std::uint64_t since = awaited_since_ms_; since != 0 && awaited_.load() == out.certified)
    out.uncertified_ms = steady_ms() - since;
  const std::lock_guard lock(mutex_);
  out.certificate = certificate_;
  return out;
}

std::uint64_t Monitor::view_changes() const {
  const std::lock_guard lock(mutex_);
  return changes_.view_changes();
}

std::vector<std::string> Monitor::obstacles() const {
  NodeFacts now = facts();
  const bool is_starting = !had_quorum_ && steady_ms() < started_at_ms_ + ChangeLog::kStartMs;
  if (is_starting) now.quorum = now.leaderless_ms = 0;
  return node::obstacles(now);
}

std::vector<std::string> Monitor::approaching() const {
  const NodeFacts now = facts();
  std::vector<std::string> out = node::approaching(now, wall_clock());
  const bool is_starting = steady_ms() < started_at_ms_ + ChangeLog::kStartMs;
  if (auto text = evaluator_warning(now.evaluators); text && !is_starting) {
    out.push_back(*std::move(text));
  }
  const std::lock_guard lock(mutex_);
  for (const auto& [subject, text] : found_) out.push_back(text);
  if (!old_releases_.empty()) {
    out.push_back(
        fmt::format("these nodes run a release that lacks the chain's protocol version: {}. Have "
                    "them upgraded at once, or they compute other results and can stop the chain",
                    fmt::join(old_releases_, ", ")));
  }
  return out;
}

Result<void> Monitor::expect_blocks() const {
  if (steady_ms() < could_write_ms_ + kOutageMs) return ok();
  const NodeFacts now = facts();
  if (can_write(now)) {
    could_write_ms_ = steady_ms();  // update() may notice the end of an outage later than a client
    return ok();
  }
  return fail(Errc::not_certified, node::obstacles(now).front() + ". Nothing was done");
}

Result<void> Monitor::await_directory() const {
  {
    std::unique_lock lock(mutex_);
    const auto is_confirmed = [this] { return is_directory_confirmed_; };
    if (confirmed_.wait_for(lock, std::chrono::milliseconds(kOutageMs), is_confirmed)) return ok();
  }
  TRY(expect_blocks());
  return fail(Errc::busy, "the data directory " + parts_.config.data_directory +
                              " is new, so this node takes writes only once it has all blocks. "
                              "Nothing was done");
}

void Monitor::set_directory_confirmed(bool is_confirmed) {
  const std::lock_guard lock(mutex_);
  is_directory_confirmed_ = is_confirmed;
  confirmed_.notify_all();
}

bool Monitor::has_caught_up() {
  const NodeFacts now = facts();
  const std::lock_guard lock(mutex_);
  return catch_up_.is_done(now);
}

void Monitor::set_problem(const std::string& subject, std::optional<std::string> text) {
  const std::lock_guard lock(mutex_);
  found_.erase(subject);
  if (text) found_.emplace(subject, *std::move(text));
}

void Monitor::set_old_releases(std::vector<std::string> names) {
  const std::lock_guard lock(mutex_);
  old_releases_ = std::move(names);
}

void Monitor::set_needs(Needs needs) {
  auto shared = std::make_shared<const Needs>(std::move(needs));
  const std::lock_guard lock(mutex_);
  needs_ = std::move(shared);
}

void Monitor::on_problem(const std::string& institution, const Error& error) {
  const std::lock_guard lock(mutex_);
  problems_[institution] =
      error.context.empty() ? std::string(errc_name(error.code)) : error.context;
}

void Monitor::set_certificate(const net::CertificateDates& dates) {
  const std::lock_guard lock(mutex_);
  certificate_ = dates;
}

}  // namespace baolian::node
