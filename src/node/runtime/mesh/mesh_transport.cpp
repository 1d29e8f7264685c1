#include "node/runtime/mesh/mesh_transport.h"

#include <fmt/ranges.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <array>
#include <utility>

#include "contracts/rules.h"
#include "core/clock.h"
#include "crypto/random.h"
#include "node/runtime/base/config.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/institution_messages.h"
#include "replica/snapshot_messages.h"

namespace baolian::node {
namespace {

/// All other classes are `sync` on the other side.
constexpr std::array<std::pair<MessageClass, net::MessageClass>, 4> kClassPairs = {{
    {MessageClass::vote, net::MessageClass::votes},
    {MessageClass::view_change, net::MessageClass::view_change},
    {MessageClass::proposal, net::MessageClass::proposal},
    {MessageClass::transaction, net::MessageClass::transactions},
}};

net::MessageClass mesh_class(MessageClass message_class) {
  for (const auto& [of_replica, of_mesh] : kClassPairs) {
    if (of_replica == message_class) return of_mesh;
  }
  return net::MessageClass::sync;
}

MessageClass replica_class(net::MessageClass message_class) {
  for (const auto& [of_replica, of_mesh] : kClassPairs) {
    if (of_mesh == message_class) return of_replica;
  }
  return MessageClass::sync;
}

/// An address that cannot be read counts as none. The contract accepts more than this program can
/// read, so all nodes would stop at the same block. That node can still connect to this one.
net::PeerConfig peer_config(const NetworkNode& of,
                            const std::map<PublicKey, std::string>& elsewhere) {
  const auto moved = elsewhere.find(of.node.consensus_key);
  const std::string& where = moved == elsewhere.end() ? of.node.address : moved->second;
  net::PeerConfig peer;
  if (const auto address = parse_host_port(where)) {
    peer.host = address->host;
    peer.port = address->port;
  } else if (!where.empty()) {
    std::string shown = where;
    std::ranges::replace_if(
        shown, [](unsigned char c) { return c < 0x20 || c == 0x7F; }, '?');
    spdlog::warn(
        "the address '{}' of node {} cannot be read: {}. This node waits until that one connects, "
        "or name a right address under [peer_addresses] in node.toml",
        shown, of.node.consensus_key.hex(), address.error().context);
  }
  peer.index = of.id;
  peer.tls_pin = of.node.tls_pin;
  peer.consensus_key = of.node.consensus_key;
  peer.kind = of.votes ? net::PeerKind::validator : net::PeerKind::observer;
  return peer;
}

/// Larger messages let all others pass.
constexpr std::size_t kBulkBytes = 64 * 1024;

/// Consensus, the pool and snapshots have the lower numbers, except for a few.
bool is_for_replica(BytesView message) {
  if (message.empty()) return true;
  const std::uint8_t kind = message.front();
  const bool is_of_institution = kind >= kDeliveryPart ||
                                 (kind >= kReasonsRequest && kind <= kPremiumReply) ||
                                 kind == kPreExistingRequest || kind == kPreExistingReply;
  return !is_of_institution;
}

/// Large messages between institutions and parts of snapshots. Blocks for the consensus engine stay
/// in their order.
bool is_bulk(BytesView message) {
  return message.size() > kBulkBytes &&
         (message.front() >= kDeliveryPart || message.front() == kChunkPart ||
          is_wrapped_kind(message.front()));
}

/// The message as one frame, or in pieces if it is larger than one.
std::vector<net::Frame> frames_of(Bytes message, std::uint64_t number) {
  const bool is_wrapped = !message.empty() && is_wrapped_kind(message.front());
  if (!is_wrapped && message.size() <= net::kFrameBytesMax) {
    return {std::make_shared<const Bytes>(std::move(message))};
  }
  constexpr std::size_t kSize = LongMessagePart::kPartBytesMax;
  std::vector<net::Frame> out;
  LongMessagePart piece;
  piece.number = number;
  piece.count = static_cast<std::uint16_t>((message.size() + kSize - 1) / kSize);
  if (is_wrapped && piece.count == 1) {
    piece.index = LongMessagePart::kWhole;
    piece.bytes = std::move(message);
    return {std::make_shared<const Bytes>(encode(piece))};
  }
  for (; piece.index < piece.count; ++piece.index) {
    const BytesView rest = BytesView(message).subspan(piece.index * kSize);
    piece.bytes = to_bytes(rest.first(std::min(rest.size(), kSize)));
    out.push_back(std::make_shared<const Bytes>(encode(piece)));
  }
  return out;
}

/// A process counts as running for this long after its last message. On a standing link, each side
/// asks for a report more often.
constexpr std::uint64_t kAnswersMs = 10'000;

bool is_of_consensus(MessageClass message_class) {
  return message_class != MessageClass::sync && message_class != MessageClass::transaction;
}

net::VotePosition start_of(const Replica& replica) {
  const auto vote = replica.newest_vote_at_start();
  return {vote.epoch, vote.view, vote.height};
}

/// The newest vote in the log. After a restart, the log can have votes of a later epoch than the
/// engine has reached.
net::VotePosition newest_vote(const Replica& replica) {
  const auto now = replica.status().consensus;
  const net::VotePosition start = start_of(replica);
  if (now.epoch < start.epoch) return start;
  return {now.epoch, now.voted_view, now.voted_height};
}

}  // namespace

MeshTransport::MeshTransport(Replica& replica, PeerIncarnations& memory, const PublicKey& own)
    : replica_(replica),
      memory_(memory),
      self_(replica.self()),
      permission_(own, start_of(replica)) {}

Result<std::unique_ptr<MeshTransport>> MeshTransport::create(Config config, Replica& replica,
                                                             PeerIncarnations& memory,
                                                             OnProblem on_problem) {
  const std::vector<NetworkNode> nodes = replica.nodes();
  const ledger::Chain& chain = replica.chain();
  const bool has_fixed_nodes =
      !contracts::Rules{chain.epoch_at(chain.height().next()).protocol_version}.has_governance;
  for (const auto& one : config.addresses) {
    const auto has_key = [&](const NetworkNode& of) { return of.node.consensus_key == one.first; };
    if (std::ranges::any_of(nodes, has_key)) continue;
    const std::string what =
        "configuration, 'peer_addresses': " + one.first.hex() + " is the consensus key of no node";
    if (has_fixed_nodes) return fail(Errc::config_invalid, what + "; take it from genesis.json");
    spdlog::warn("{}; remove the line if the node has left or has a new key", what);
  }
  std::unique_ptr<MeshTransport> out(
      new MeshTransport(replica, memory, config.keys->consensus().public_key()));
  out->addresses_ = config.addresses;
  out->set_known(nodes);
  out->update_permission();
  out->process_ = crypto::random_id<net::ProcessId>();
  net::MeshConfig mesh;
  mesh.chain_id = ledger::chain_id_of(*config.genesis);
  mesh.kind = replica.is_validator() ? net::PeerKind::validator : net::PeerKind::observer;
  mesh.rosters_needed = out->rosters_needed(nodes);
  const bool has_address = std::ranges::any_of(nodes, [&](const NetworkNode& one) {
    return one.id == replica.self() && !one.node.address.empty();
  });
  mesh.listen_address = has_address || config.listen_port != 0 ? config.listen_host : "";
  mesh.listen_port = config.listen_port;
  TRY(mesh.identity, net::mesh_identity(config.keys->tls_seed()));
  mesh.jitter_seed = out->process_.bytes[0] + 256ULL * out->process_.bytes[1];
  mesh.peers = out->peer_configs(nodes);
  TRY(out->mesh_, net::PeerMesh::create(std::move(mesh), config.keys->consensus(),
                                        crypto::verifier(), out->callbacks(std::move(on_problem))));
  replica.on_nodes_changed(std::bind_front(&MeshTransport::on_nodes_changed, out.get()));
  return out;
}

std::shared_ptr<const MeshTransport::KnownNodes> MeshTransport::known() const {
  const std::lock_guard lock(known_mutex_);
  return known_;
}

void MeshTransport::set_known(const std::vector<NetworkNode>& nodes) {
  KnownNodes next = *known();
  for (Known& one : next) one.has_left = true;
  for (const NetworkNode& one : nodes) {
    if (next.size() <= one.id) next.resize(std::size_t{one.id} + 1, Known{{}, {}, {}, false, true});
    next[one.id] = {one.node.consensus_key, one.institution,
                    institution_name(replica_.chain().state(), one.institution), one.votes, false};
  }
  const std::lock_guard lock(known_mutex_);
  known_ = std::make_shared<const KnownNodes>(std::move(next));
}

/// All nodes except this one.
std::vector<net::PeerConfig> MeshTransport::peer_configs(
    const std::vector<NetworkNode>& nodes) const {
  std::vector<net::PeerConfig> out;
  for (const NetworkNode& one : nodes) {
    if (one.id != self_) out.push_back(peer_config(one, addresses_));
  }
  return out;
}

void MeshTransport::on_nodes_changed(const std::vector<NetworkNode>& nodes) {
  set_known(nodes);
  update_permission();
  mesh_->set_peers(replica_.is_validator() ? net::PeerKind::validator : net::PeerKind::observer,
                   peer_configs(nodes), rosters_needed(nodes));
}

std::size_t MeshTransport::rosters_needed(const std::vector<NetworkNode>& nodes) const {
  const ledger::Chain& chain = replica_.chain();
  const auto validators = std::ranges::count_if(nodes, &NetworkNode::votes);
  return 1 + crypto::Quorum{static_cast<std::size_t>(validators)}.lying_max(
                 chain.epoch_at(chain.height().next()).consensus_kind);
}

void MeshTransport::on_presence(const net::PeerReach& peer) {
  const Known node = (*known())[peer.index];
  if (peer.is_present) {
    on_release_(node.key, peer.is_old);
  } else {
    long_messages_.erase(peer.index);
  }
  on_connection_(node.institution);
}

net::MeshCallbacks MeshTransport::callbacks(OnProblem on_problem) {
  net::MeshCallbacks out;
  out.local_run = [this] {
    const BootRecord boot = replica_.boot();
    // Counter 0 is below each that a peer knows, so peers go on ignoring the votes of this key when
    // the program starts again.
    return net::LocalRun{boot.incarnation, replica_.is_silenced() ? 0 : boot.boot_counter, process_,
                         newest_vote(replica_)};
  };
  out.judge_hello = std::bind_front(&MeshTransport::judge, this);
  out.on_connected = [this](net::PeerIndex peer, const net::Hello& hello) {
    refusals_.on_connected(peer);
    replica_.on_peer_epoch(peer, hello.last_vote.epoch);
    // The reason stays: two connections of a peer can both be judged before either is made.
    const std::string reason = judged_[peer];
    links_[peer] = {hello.process_id, steady_ms(), reason};
    if (!reason.empty()) {
      refusals_.on_ignored(peer, reason, steady_ms());
      tell(peer, encode(VotesIgnored{{}, reason}));
    }
    // A validator that lost its disk has forgotten the votes of others too, so it tells nothing.
    if (replica_.is_silenced()) return;
    tell(peer, encode(NewestVote{{}, memory_.votes().newest((*known())[peer].key).message}));
  };
  out.on_disconnected = [this](net::PeerIndex peer) { links_.erase(peer); };
  out.on_presence = std::bind_front(&MeshTransport::on_presence, this);
  out.on_frame = std::bind_front(&MeshTransport::on_frame, this);
  out.on_problem = [this, on_problem](std::optional<net::PeerIndex> peer, const Error& error) {
    if (peer) refusals_.on_ended(*peer, error, steady_ms());
    const auto nodes = known();
    on_problem(peer && *peer < nodes->size() ? (*nodes)[*peer].name : "unknown key", error);
  };
  return out;
}

/// A validator that may have forgotten votes is connected: its institution needs the chain. Its
/// votes are ignored. A second process with a node's key is refused while the first one answers: it
/// would vote twice, or take over payments of an institution that only observes.
Result<void> MeshTransport::judge(ReplicaId peer, const net::Hello& hello) {
  const auto link = links_.find(peer);
  const bool is_second = link != links_.end() && link->second.process != hello.process_id &&
                         steady_ms() < link->second.heard_at_ms + kAnswersMs;
  if (is_second) {
    return fail(Errc::peer_unknown,
                "another process with its key is connected: a copy of a node must not run");
  }
  const ledger::Chain& chain = replica_.chain();
  const auto& voters = chain.epoch_at(chain.height().next()).validators;
  // An observer receives no votes, so it cannot tell a rolled-back disk from the right one.
  const bool votes = std::ranges::binary_search(voters, hello.node) && replica_.is_validator();
  const Result<void> judged = memory_.judge(
      hello, votes ? PeerIncarnations::Role::votes : PeerIncarnations::Role::observes);
  if (!judged && judged.error().code != Errc::peer_unknown) return judged;
  judged_[peer] = judged ? "" : judged.error().context;
  refusals_.on_recognized(peer, steady_ms());
  return ok();
}

void MeshTransport::on_frame(ReplicaId peer, net::MessageClass message_class, Bytes bytes) {
  const auto link = links_.find(peer);
  if (link != links_.end()) {
    link->second.heard_at_ms = steady_ms();
    const bool always_passes = message_class == net::MessageClass::sync ||
                               message_class == net::MessageClass::transactions;
    if (!link->second.ignored_because.empty() && !always_passes) return;
  }
  if (is_for_replica(bytes)) {
    if (message_class == net::MessageClass::votes) {
      memory_.votes().note((*known())[peer].key, bytes);
    }
    // The engine must not write votes that nobody may see: they would hide the gap in the log.
    const bool waits = replica_.is_validator() && !permission_.is_given();
    if (waits && is_of_consensus(replica_class(message_class))) {
      if (const auto epoch = consensus::envelope_epoch(bytes)) replica_.on_peer_epoch(peer, *epoch);
      return;
    }
    return replica_.receive(peer, replica_class(message_class),
                            std::make_shared<const Bytes>(std::move(bytes)));
  }
  on_mesh_message(peer, std::move(bytes));
}

void MeshTransport::on_mesh_message(ReplicaId peer, Bytes bytes) {
  if (bytes.front() == kVotesIgnored) {
    if (decode<VotesIgnored>(bytes)) refusals_.on_told(peer, steady_ms());
    return;
  }
  if (bytes.front() == kNewestVote) {
    const auto told = decode<NewestVote>(bytes);
    if (!told) return;
    permission_.on_told(peer, told->vote);
    return update_permission();
  }
  if (bytes.front() == kLongMessagePart) {
    const auto piece = decode<LongMessagePart>(bytes);
    return piece ? add_piece(peer, *piece) : void();
  }
  const auto nodes = known();
  if (peer >= nodes->size() || (on_node_message_ && on_node_message_(peer, bytes))) return;
  on_message_((*nodes)[peer].institution, std::move(bytes));
}

void MeshTransport::tell(ReplicaId peer, Bytes message) {
  const auto frame = std::make_shared<const Bytes>(std::move(message));
  static_cast<void>(mesh_->send(peer, net::MessageClass::sync, frame));
}

void MeshTransport::update_permission() {
  const auto nodes = known();
  std::set<ReplicaId> validators;
  for (std::size_t id = 0; id < nodes->size(); ++id) {
    if (id != self_ && (*nodes)[id].votes) validators.insert(static_cast<ReplicaId>(id));
  }
  for (const ReplicaId peer : refusals_.ignored_by()) validators.erase(peer);
  permission_.update(validators, replica_.chain());
}

MeshTransport::~MeshTransport() { stop(); }

void MeshTransport::start(OnInstitutionMessage on_message) {
  on_message_ = std::move(on_message);
  mesh_->start();
}

void MeshTransport::stop() {
  if (mesh_) mesh_->stop();
}

void MeshTransport::send(ReplicaId to, MessageClass message_class, SharedBytes bytes) {
  if (is_of_consensus(message_class) && !permission_.is_given()) return;
  const auto of_mesh = is_bulk(*bytes) ? net::MessageClass::bulk : mesh_class(message_class);
  static_cast<void>(mesh_->send(to, of_mesh, std::move(bytes)));
}

void MeshTransport::send_to_validators(MessageClass message_class, SharedBytes bytes) {
  if (is_of_consensus(message_class) && !permission_.is_given()) return;
  static_cast<void>(mesh_->broadcast(mesh_class(message_class), bytes));
}

void MeshTransport::ban(ReplicaId peer, std::string) {
  mesh_->disconnect(peer, net::DisconnectReason::malformed);
}

void MeshTransport::send_to_institution(const InstitutionId& institution, Bytes bytes) {
  const auto of_mesh = is_bulk(bytes) ? net::MessageClass::bulk : net::MessageClass::sync;
  const std::vector<net::Frame> frames = frames_of(std::move(bytes), next_long_message_++);
  const auto nodes = known();
  for (std::size_t id = 0; id < nodes->size(); ++id) {
    const Known& one = (*nodes)[id];
    if (id == self_ || one.has_left || one.institution != institution) continue;
    for (const net::Frame& frame : frames) {
      static_cast<void>(mesh_->open_and_send(static_cast<net::PeerIndex>(id), of_mesh, frame));
    }
  }
}

/// Pieces in another order, or of a message that began before the connection, are dropped. The
/// sender repeats what is not answered.
void MeshTransport::add_piece(ReplicaId peer, const LongMessagePart& piece) {
  if (piece.index == LongMessagePart::kWhole) {
    const auto senders = known();
    if (!piece.bytes.empty() && is_wrapped_kind(piece.bytes.front()) && peer < senders->size()) {
      on_message_((*senders)[peer].institution, piece.bytes);
    }
    return;
  }
  LongMessage& message = long_messages_[peer];
  if (piece.index == 0) message = {piece.number, 0, {}};
  const bool is_next = piece.number == message.number && piece.index == message.pieces &&
                       piece.index < piece.count && piece.count <= LongMessagePart::kPartsMax;
  if (!is_next) return;
  append(message.bytes, piece.bytes);
  ++message.pieces;
  if (message.pieces < piece.count) return;
  Bytes whole = std::exchange(message.bytes, {});
  const auto nodes = known();
  if (!whole.empty() && whole.front() != kLongMessagePart && peer < nodes->size()) {
    on_message_((*nodes)[peer].institution, std::move(whole));
  }
}

std::vector<MeshTransport::Peer> MeshTransport::peers() const {
  const std::vector<net::PeerReach> all = mesh_->reach();
  const auto nodes = known();  // after reach(), so that it has each of those
  const auto refused = refusals_.refused(steady_ms());
  std::vector<Peer> out;
  for (const net::PeerReach& peer : all) {
    const Known& node = (*nodes)[peer.index];
    if (node.has_left) continue;
    out.push_back({peer.index, node.name, peer, peer.relay ? (*nodes)[*peer.relay].name : "",
                   refused.contains(peer.index)});
  }
  return out;
}

std::set<InstitutionId> MeshTransport::connected_institutions() const {
  const std::vector<net::PeerReach> all = mesh_->reach();
  const auto nodes = known();
  std::set<InstitutionId> out;
  for (const net::PeerReach& peer : all) {
    if (peer.is_present) out.insert((*nodes)[peer.index].institution);
  }
  return out;
}

std::map<InstitutionId, net::Announcement> MeshTransport::announcements() const {
  const std::vector<net::PeerReach> all = mesh_->reach();
  const auto nodes = known();
  std::map<InstitutionId, net::Announcement> out;
  for (const net::PeerReach& peer : all) {
    if (!peer.is_present || !peer.sighting) continue;
    net::Announcement& best = out[(*nodes)[peer.index].institution];
    if (!best.is_caught_up) best = peer.sighting->announcement;
  }
  for (const net::PeerReach& peer : all) {
    if (peer.is_present && peer.is_standing) out.erase((*nodes)[peer.index].institution);
  }
  return out;
}

std::string MeshTransport::refusal_text(const std::vector<ReplicaId>& by) const {
  const auto nodes = known();
  std::vector<std::string> names;
  for (const ReplicaId peer : by) names.push_back((*nodes)[peer].name);
  // The names follow the colon, so that the warning stays the same one (Node::watch).
  return fmt::format("refused by others: the nodes of {}", fmt::join(names, ", ")) +
         " know this one with another consensus log. Its data directory was removed, "
         "replaced, copied or restored from a backup, so it may have forgotten votes and must not "
         "vote. If data_directory is not the one that the node used last, stop the node and "
         "correct that. If that directory is lost, the node needs a new key: baolian gov "
         "renew-node";
}

std::vector<std::string> MeshTransport::warnings() const {
  const std::uint64_t now_ms = steady_ms();
  std::vector<std::string> out;
  if (const auto why = replica_.silent_because(); !why.empty()) out.emplace_back(why);
  std::vector<ReplicaId> by = refusals_.refused_by(now_ms);
  const auto refused = refusals_.refused(now_ms);
  const auto nodes = known();
  // Nothing is left to do about a key that was replaced or removed.
  std::erase_if(by, [&](ReplicaId peer) { return (*nodes)[peer].has_left; });
  if (!by.empty()) out.push_back(refusal_text(by));
  for (const auto& [peer, reason] : refused) {
    const Known& one = (*nodes)[peer];
    const bool is_about_votes = reason.contains("its votes are ignored");
    if (one.has_left || (is_about_votes && !one.votes)) continue;
    out.push_back("this node refuses that of " + one.name + ": " + reason);
  }
  return out;
}

bool MeshTransport::reaches_quorum_without(std::set<ReplicaId> lost) const {
  std::erase_if(lost, [nodes = known()](ReplicaId peer) { return !(*nodes)[peer].votes; });
  const ledger::Chain& chain = replica_.chain();
  const crypto::EpochRecord& epoch = chain.epoch_at(chain.height().next());
  const std::size_t count = epoch.validators.size();
  return count >= lost.size() + crypto::Quorum{count}.quorum(epoch.consensus_kind);
}

/// Only what peers say about this node's votes counts. If others have lost their disks, or end
/// connections for another reason, this node must keep its vote.
bool MeshTransport::are_votes_ignored() const {
  if (permission_.is_refused()) return true;
  const std::vector<ReplicaId> by = refusals_.ignored_by();
  return !reaches_quorum_without({by.begin(), by.end()});
}

std::optional<std::string> MeshTransport::exclusion() const {
  const std::uint64_t now_ms = steady_ms();
  std::set<ReplicaId> lost;
  for (const ReplicaId peer : refusals_.refused_by(now_ms)) lost.insert(peer);
  for (const auto& [peer, reason] : refusals_.refused(now_ms)) lost.insert(peer);
  if (reaches_quorum_without(std::move(lost))) return {};
  return fmt::format("{}", fmt::join(warnings(), "; "));
}

}  // namespace baolian::node
