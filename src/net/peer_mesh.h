/// The peer mesh: TLS 1.3 links between registered nodes, with frames by class in both directions.
///
/// Only the registry decides who may connect. TLS keys are pinned: a connection with an unknown key
/// is closed during the handshake, before any of its frames is parsed. Then both sides send a
/// HELLO, which binds the session to their consensus keys, and a welcome when they have verified
/// the peer's HELLO. A peer counts as connected only when both HELLOs are verified, because under
/// TLS 1.3 a client's handshake succeeds before the server has checked its certificate.
///
/// A link with a validator at one end stands. Observers dial validators; of two validators, the one
/// with the lower consensus key dials. A node that was away for long may have another picture of
/// the kinds: without a link for some time, the other side dials too. A new link replaces an older
/// one of the same peer, which may have failed unnoticed.
///
/// A link between observers opens on demand, and closes when it is unused. The validators' rosters
/// (roster.h) tell who is present. An observer that cannot reach an address asks a relay (relay.h).
/// Links to nodes of release 0.4 stand, and so do all links while such validators send no rosters.
///
/// Rules: RULES.md L5 (HELLO), M2 and M3 (limits, classes, bans).
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/ids.h"
#include "core/result.h"
#include "crypto/signing.h"
#include "net/frame_queue.h"
#include "net/hello.h"
#include "net/mesh_link.h"
#include "net/relay.h"
#include "net/roster.h"
#include "net/tls_identity.h"

namespace baolian::net {

/// Identifies a peer within this process. Chosen by the caller that configures the mesh.
using PeerIndex = std::uint16_t;

enum class PeerKind : std::uint8_t { validator = 1, observer = 2 };

struct PeerConfig {
  PeerIndex index = 0;    ///< unique in the list
  std::string host = {};  ///< name or IP address; empty: only relays lead to this peer
  std::uint16_t port = 0;
  Hash tls_pin = {};             ///< SHA-256 of the SubjectPublicKeyInfo, see mesh_pin()
  PublicKey consensus_key = {};  ///< signs its HELLO
  PeerKind kind = PeerKind::validator;
};

/// The part of a HELLO that the node supplies. Requested for every handshake.
struct LocalRun {
  std::uint64_t incarnation = 0;
  std::uint64_t boot_counter = 0;
  ProcessId process_id;
  VotePosition last_vote;
};

/// Reason for which the node closes a connection.
enum class DisconnectReason : std::uint8_t {
  malformed,          ///< bans the peer: no correct node sends this
  invalid_signature,  ///< bans the peer
  other,              ///< no ban; the peers connect again
};

struct MeshTimes {
  LinkTimeouts link;
  std::uint32_t redial_min_ms = 50;  ///< doubles with each failure, with jitter
  std::uint32_t redial_max_ms = 2000;
  std::uint32_t relay_after_ms = 250;      ///< without an answer from the peer's address
  std::uint32_t direct_again_ms = 30'000;  ///< between tries to make a standing link direct
  std::uint32_t roster_gap_ms = 250;       ///< between two changes of the own roster
  std::uint32_t other_side_ms = 10'000;    ///< without a connection: then the other side dials too
  std::uint32_t farewell_ms = 10'000;  ///< in which a removed peer gets the block that removed it
  std::uint32_t ban_min_ms = 1000;     ///< doubles with each ban of the peer
  std::uint32_t ban_max_ms = 600000;
  std::uint32_t ban_memory_ms = 3600000;  ///< time without a ban that resets it to ban_min_ms
};

struct MeshCounters {
  std::uint64_t dials = 0;
  std::uint64_t accepted = 0;        ///< TCP connections
  std::uint64_t refused_keys = 0;    ///< unknown or banned TLS keys
  std::uint64_t refused_hellos = 0;  ///< HELLOs that did not verify or that judge_hello refused
  std::uint64_t malformed = 0;       ///< connections closed for malformed frames
  std::uint64_t bans = 0;
  std::uint64_t connects = 0;
  std::uint64_t disconnects = 0;
  std::uint64_t refused_joins = 0;    ///< by this node, at the limits of its relay
  std::uint64_t relayed_streams = 0;  ///< that this node joins now
};

/// Whether and how this node reaches a peer.
struct PeerReach {
  PeerIndex index = 0;
  bool is_standing = false;  ///< false: its link opens on demand
  bool is_linked = false;
  /// It is linked; or its link opens on demand, the rosters list it, and the last try did not fail.
  bool is_present = false;
  bool is_old = false;                 ///< it ran release 0.4 when it was last present
  std::optional<PeerIndex> relay{};    ///< of its link
  std::optional<Sighting> sighting{};  ///< by the rosters

  bool operator==(const PeerReach&) const = default;
};

struct PeerStatus {
  PeerIndex index = 0;
  bool is_connected = false;
  bool is_banned = false;
  std::uint64_t connects = 0;
  Counters counters;  ///< since start(), of all connections
  std::array<std::size_t, kMessageClassCount> waiting_bytes{};
};

/// Called on the mesh thread. Callbacks may call send(), broadcast() and disconnect(), and should
/// return quickly: while on_frame runs, the mesh reads nothing from any peer. All except local_run
/// may be empty.
struct MeshCallbacks {
  std::function<LocalRun()> local_run;
  /// Applies the node's rules on incarnations to a verified HELLO. An error refuses the peer, and
  /// the dialling side tries again later.
  std::function<Result<void>(PeerIndex, const Hello&)> judge_hello;
  std::function<void(PeerIndex, const Hello&)> on_connected;
  std::function<void(PeerIndex, MessageClass, Bytes)> on_frame;
  /// Called once for each on_connected, also during stop().
  std::function<void(PeerIndex)> on_disconnected;
  /// A peer came or went, or it has another process or announcement. The frames that waited for an
  /// absent peer are dropped. So a link that fails makes its peer absent, and one that closes
  /// because it is unused does not.
  std::function<void(const PeerReach&)> on_presence;
  /// For logs: why a connection failed or ended. Without a peer if the key was unknown.
  std::function<void(std::optional<PeerIndex>, const Error&)> on_problem;
};

struct MeshConfig {
  ChainId chain_id;
  PeerKind kind = PeerKind::validator;       ///< of this node
  std::size_t rosters_needed = 1;            ///< more than the validators that may lie
  std::string listen_address = "127.0.0.1";  ///< empty: this node does not listen
  std::uint16_t listen_port = 0;             ///< 0 = any free one, see bound_port()
  TlsIdentity identity;
  std::vector<PeerConfig> peers;
  MeshTimes times;
  QueueCaps queue_caps;
  RelayLimits relay_limits;
  std::uint64_t jitter_seed = 0;  ///< of the redial jitter and the choice of relays
};

/// Threads:   one of its own, on which all callbacks run. All functions are thread-safe, but stop()
///            and the destructor must not be called on the mesh thread.
/// Ownership: signer and verifier must outlive the mesh.
class PeerMesh {
 public:
  /// Listens, but neither accepts nor dials before start().
  /// Returns: Errc::connect_failed if the listen address is in use; Errc::tls_failed for an
  /// unusable identity; Errc::config_invalid if the list of peers repeats an index, pin or key or
  /// contains this node.
  static Result<std::unique_ptr<PeerMesh>> create(MeshConfig config, const crypto::Signer& signer,
                                                  const crypto::Verifier& verifier,
                                                  MeshCallbacks callbacks);
  ~PeerMesh();  ///< calls stop()
  PeerMesh(const PeerMesh&) = delete;
  PeerMesh& operator=(const PeerMesh&) = delete;

  std::uint16_t bound_port() const;
  /// Changes the address of a peer; the next dial uses it. For addresses that change or are known
  /// only after start().
  void set_address(PeerIndex peer, std::string host, std::uint16_t port);
  /// Replaces the list of peers and this node's own kind, also while the mesh runs. Peers that are
  /// missing are refused, and disconnected after farewell_ms. An index never passes to another
  /// node.
  void set_peers(PeerKind own, std::vector<PeerConfig> peers, std::size_t rosters_needed = 1);
  void announce(const Announcement& own);
  void start();
  /// Closes all connections (calling on_disconnected) and ends the thread. Safe to call again.
  void stop();

  /// Only over an existing link. Never blocks. Requires: frame != nullptr.
  SendOutcome send(PeerIndex peer, MessageClass message_class, Frame frame);
  /// The same, but it opens a link to a present peer. The frame waits for about the time of a
  /// handshake.
  SendOutcome open_and_send(PeerIndex peer, MessageClass message_class, Frame frame);
  /// Sends to all connected validators. Returns: how many queues accepted the frame.
  std::size_t broadcast(MessageClass message_class, const Frame& frame);
  /// Closes the connection to a peer, if there is one. The reasons malformed and invalid_signature
  /// also ban the peer.
  void disconnect(PeerIndex peer, DisconnectReason reason);

  /// Ascending by index.
  std::vector<PeerIndex> connected() const;
  std::vector<PeerReach> reach() const;
  std::vector<PeerStatus> peers() const;
  MeshCounters counters() const;

 private:
  class State;
  explicit PeerMesh(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace baolian::net
