/// Connects the replica with the peer mesh. A ReplicaId is the peer's index in the mesh, and each
/// message class has one counterpart. Messages between institutions (institution_messages.h) are
/// recognized by their first byte.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <vector>

#include "ledger/genesis.h"
#include "net/peer_mesh.h"
#include "node/runtime/base/node_keys.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/mesh/peer_incarnations.h"
#include "node/runtime/mesh/peer_refusals.h"
#include "node/runtime/mesh/vote_permission.h"
#include "replica/replica.h"

namespace baolian::node {

class MeshTransport final : public Transport {
 public:
  struct Config {
    const ledger::Genesis* genesis = nullptr;  ///< outlives the transport
    const NodeKeys* keys = nullptr;
    std::string listen_host;
    std::uint16_t listen_port = 0;  ///< with 0, a node without an address does not listen
    std::map<PublicKey, std::string> addresses = {};  ///< Config::peer_addresses
  };
  using OnInstitutionMessage = std::function<void(const InstitutionId&, Bytes)>;
  /// Returns true if it has taken the message.
  using OnNodeMessage = std::function<bool(ReplicaId, BytesView)>;
  using OnProblem = std::function<void(const std::string& peer, const Error&)>;

  /// Listens for connections; start() connects to peers. The replica, `memory` and the pointers of
  /// `config` must outlive the transport. Returns: Errc::config_invalid if Config::addresses has a
  /// key of no node and nodes cannot change (protocol version 1); the errors of the mesh.
  static Result<std::unique_ptr<MeshTransport>> create(Config config, Replica& replica,
                                                       PeerIncarnations& memory,
                                                       OnProblem on_problem);
  ~MeshTransport() override;

  /// `on_message` gets the messages of other institutions' nodes, on a thread of the mesh.
  void start(OnInstitutionMessage on_message);
  /// Gets each such message first, and knows which node has sent it. Call before start().
  void set_node_handler(OnNodeMessage handler) { on_node_message_ = std::move(handler); }
  /// Gets the institution after one of its nodes came or went. Call before start().
  void set_connection_handler(std::function<void(const InstitutionId&)> handler) {
    on_connection_ = std::move(handler);
  }
  using OnRelease = std::function<void(const PublicKey& node, bool is_old)>;
  /// Gets each node that comes, and whether it runs release 0.4 or older. Call before start().
  void set_release_handler(OnRelease handler) { on_release_ = std::move(handler); }
  void announce(const net::Announcement& own) { mesh_->announce(own); }
  void stop();
  std::uint16_t bound_port() const { return mesh_->bound_port(); }

  void send(ReplicaId to, MessageClass message_class, SharedBytes bytes) override;
  void send_to_validators(MessageClass message_class, SharedBytes bytes) override;
  void ban(ReplicaId peer, std::string reason) override;
  /// Sends to every present node of an institution except this one, and opens links for that.
  void send_to_institution(const InstitutionId& institution, Bytes bytes);

  struct Peer {
    ReplicaId id = 0;
    std::string institution;
    net::PeerReach reach;
    std::string relay;        ///< institution that joins the link
    bool is_refused = false;  ///< this node ignores its votes
  };
  std::vector<Peer> peers() const;
  /// Institutions with a node that is present (net::PeerReach).
  std::set<InstitutionId> connected_institutions() const;
  /// What the rosters say of the present institutions to which no link stands.
  std::map<InstitutionId, net::Announcement> announcements() const;
  net::MeshCounters counters() const { return mesh_->counters(); }
  /// One sentence for each peer that refuses this node or is refused by it, with the reason.
  std::vector<std::string> warnings() const;
  /// The reason why this node can no longer take part in consensus: the validators without a
  /// refusal are fewer than a quorum. nullopt if it can.
  std::optional<std::string> exclusion() const;
  /// Whether this node must not vote: the validators that count its votes are fewer than a quorum,
  /// or a peer has a vote of this node that its log lacks.
  bool are_votes_ignored() const;
  /// Whether enough peers have told this validator its newest vote (vote_permission.h).
  bool may_vote() const { return permission_.is_given(); }

 private:
  bool reaches_quorum_without(std::set<ReplicaId> lost) const;
  struct Known {
    PublicKey key;
    InstitutionId institution;
    std::string name;
    bool votes = false;
    bool has_left = false;
  };
  using KnownNodes = std::vector<Known>;  // indexed by ReplicaId
  MeshTransport(Replica& replica, PeerIncarnations& memory, const PublicKey& own);
  /// A message that arrives in pieces.
  struct LongMessage {
    std::uint64_t number = 0;
    std::uint16_t pieces = 0;
    Bytes bytes;
  };
  /// What this node knows of a connected peer. Used on the mesh thread only.
  struct Link {
    net::ProcessId process;
    std::uint64_t heard_at_ms = 0;
    std::string ignored_because;  ///< its votes are ignored; empty: they count
  };
  Result<void> judge(ReplicaId peer, const net::Hello& hello);
  void tell(ReplicaId peer, Bytes message);
  void on_mesh_message(ReplicaId peer, Bytes bytes);
  void add_piece(ReplicaId peer, const LongMessagePart& piece);
  void update_permission();
  void on_presence(const net::PeerReach& peer);
  std::size_t rosters_needed(const std::vector<NetworkNode>& nodes) const;
  void on_frame(ReplicaId peer, net::MessageClass message_class, Bytes bytes);
  std::shared_ptr<const KnownNodes> known() const;
  void set_known(const std::vector<NetworkNode>& nodes);
  std::vector<net::PeerConfig> peer_configs(const std::vector<NetworkNode>& nodes) const;
  void on_nodes_changed(const std::vector<NetworkNode>& nodes);
  std::string refusal_text(const std::vector<ReplicaId>& by) const;
  net::MeshCallbacks callbacks(OnProblem on_problem);

  Replica& replica_;
  PeerIncarnations& memory_;
  const ReplicaId self_;
  std::map<PublicKey, std::string> addresses_;  // Config::addresses
  mutable std::mutex known_mutex_;
  std::shared_ptr<const KnownNodes> known_ = std::make_shared<const KnownNodes>();
  net::ProcessId process_;
  VotePermission permission_;
  PeerRefusals refusals_;
  std::map<ReplicaId, Link> links_;                 // mesh thread
  std::map<ReplicaId, LongMessage> long_messages_;  // mesh thread; may span two links
  std::map<ReplicaId, std::string> judged_;         // why the newest HELLO of a peer is ignored
  OnInstitutionMessage on_message_;                 // set before the mesh receives anything
  std::function<void(const InstitutionId&)> on_connection_ = [](const InstitutionId&) {};
  OnRelease on_release_ = [](const PublicKey&, bool) {};
  OnNodeMessage on_node_message_;  // the same; may be empty
  std::atomic<std::uint64_t> next_long_message_{0};
  std::unique_ptr<net::PeerMesh> mesh_;
};

}  // namespace baolian::node
