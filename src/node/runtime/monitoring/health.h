/// What a node knows of itself and its peers at one moment, and what follows from it: whether a
/// claim can be filed now, how many more validators may fail, and what the operator must do. API,
/// metrics, log and `node doctor` take their answers from here.
///
/// All functions here are pure. Monitor collects the facts.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/ids.h"
#include "crypto/validator_set.h"
#include "net/pem_identity.h"
#include "node/runtime/monitoring/disk_guard.h"

namespace baolian::node {

/// A node with fewer missing blocks follows the chain. Under load, nodes differ by some blocks.
inline constexpr std::uint64_t kHeightsBehindMax = 64;
/// Clocks that differ by more are reported.
inline constexpr std::int64_t kClockDifferenceMaxMs = 200;
/// A node refuses requests whose time differs by more from its clock (kApiWindowMs).
inline constexpr std::int64_t kClockRefusesMs = 60'000;
/// The validators normally agree on another leader in less time.
inline constexpr std::uint64_t kLeaderlessMaxMs = 5'000;
/// Validators that compute the same result certify it in less time.
inline constexpr std::uint64_t kUncertifiedMaxMs = 10'000;

/// How this node reaches a peer. `on_demand`: a link opens when it is needed. `blocked`: the
/// validators list the peer, but no link to it comes about.
enum class PeerRoute : std::uint8_t { none, direct, relayed, on_demand, blocked };
constexpr auto enum_names(PeerRoute) {
  return std::to_array<std::string_view>({"none", "direct", "relayed", "on_demand", "blocked"});
}

struct PeerFacts {
  std::string name;     ///< of its institution
  std::string address;  ///< at which this node tries to reach it
  bool votes = false;   ///< it is a validator
  bool is_connected = false;
  bool is_silent = false;   ///< connected, but it has stopped answering
  bool is_new = false;      ///< connected, but it has not answered yet
  bool is_refused = false;  ///< this node ignores its votes
  bool can_vote = true;     ///< false: it says that it cannot
  bool has_leader = true;   ///< false: it says that it knows no leader
  std::optional<Height> height{};
  std::uint64_t behind = 0;                ///< blocks that it lacked when it reported its height
  std::optional<std::int64_t> clock_ms{};  ///< its clock minus the clock of this machine
  std::string version{};                   ///< empty: not known
  std::string problem{};                   ///< why the last connection or attempt ended
  std::string_view duty{};  ///< "evaluator", "authority", "partner" (of an open claim), or empty
  bool has_old_release = false;  ///< its program lacks the chain's protocol version
  PeerRoute route = PeerRoute::none;
  std::string relay{};  ///< institution that joins a relayed link

  bool is_reachable() const { return is_connected && !is_silent; }
  /// Why this node needs it. Empty: its problems are no alarm here.
  std::string_view needed_as() const { return votes ? "validator" : duty; }
};

/// Two of the three evaluators give a pseudonym.
inline constexpr std::size_t kEvaluatorsNeeded = 2;

struct EvaluatorFacts {
  std::size_t places = 0;  ///< 0: today's pseudonyms need no evaluators
  std::size_t answering = 0;
  std::string missing{};  ///< the others, with the reasons
  bool has_keys = true;   ///< false: they have not made the first keys yet

  bool suffice() const { return places == 0 || (has_keys && answering >= kEvaluatorsNeeded); }
};

struct NodeFacts {
  std::string leader{};  ///< institution whose node leads; empty: not known
  std::vector<PeerFacts> peers{};
  std::uint16_t protocol_version = crypto::kProtocolVersionReleased;  ///< of the next block
  std::size_t validators = 0;
  std::size_t quorum = 0;
  std::size_t lying_max = 0;  ///< validators whose statements may be false
  std::uint64_t view = 0;     ///< Raft: term
  bool is_raft = false;
  bool is_validator = false;
  bool is_active = false;  ///< takes part in the present view
  bool is_leader = false;
  /// Why other validators do not count the votes of this one, for example "it needs a new key";
  /// empty if they do.
  std::string vote_problem{};
  std::uint64_t leaderless_ms = 0;   ///< for how long no leader has been known
  std::uint64_t uncertified_ms = 0;  ///< for how long a quorum has certified no executed block
  std::string removed_by{};          ///< "proposal ID"; empty if this node was not removed
  bool is_stopped = false;
  bool is_suspended = false;         ///< the institutions have voted that this one may not sign
  bool have_programs_ended = false;  ///< the chain refuses what this node's programs sign
  bool lacks_keys = false;           ///< a hospital without the keys for pseudonyms
  bool is_joining = false;           ///< fetches a snapshot
  Height executed{};
  Height certified{};
  Height highest_seen{};
  EvaluatorFacts evaluators{};
  DiskGuard::State disk{};
  std::optional<net::CertificateDates> certificate{};  ///< the institution's own
  std::vector<std::string> shared_relays{};            ///< addresses
  std::uint64_t relayed_streams = 0;                   ///< that this node joins
  std::uint64_t refused_joins = 0;
};

/// Validators that this node can reach, itself included.
std::size_t reachable_validators(const NodeFacts& facts);
/// Why the votes of this validator do not count now, for example "not connected". Empty if they
/// count, and for observers.
std::string no_vote_because(const NodeFacts& facts, const PeerFacts& peer);
/// The same for this node.
std::string no_vote_because(const NodeFacts& facts);
/// Validators whose votes count now.
std::size_t voting_validators(const NodeFacts& facts);
inline bool has_quorum(const NodeFacts& facts) { return voting_validators(facts) >= facts.quorum; }
/// How many more validators may fail before writes wait.
std::size_t reserve(const NodeFacts& facts);
/// Whether this node knows the leader, or believes others that know it.
bool knows_leader(const NodeFacts& facts);
/// Whether the validators can make blocks now. They may be without a leader for a moment.
inline bool can_write(const NodeFacts& facts) {
  return has_quorum(facts) && facts.leaderless_ms < kLeaderlessMaxMs;
}
/// The newest height that the network has, as far as this node can tell: more validators than may
/// be lying have reported it, or it was proposed or certified here.
Height network_height(const NodeFacts& facts);
std::uint64_t heights_behind(const NodeFacts& facts);
/// This machine's clock minus the median of all clocks; nullopt without answers of peers.
std::optional<std::int64_t> own_clock_error_ms(const NodeFacts& facts);

struct Health {
  bool is_ready = false;
  std::string_view reason;  ///< one word for programs; "ok" if the node is ready
  std::string message;      ///< the reason as a sentence without full stop. Names nobody
  std::string_view what_to_do;
};
/// A node is ready if a claim can be filed here now: it follows the chain, enough validators vote,
/// they have a leader, the chain has the newest protocol version, and evaluators give pseudonyms.
Health judge(const NodeFacts& facts);

/// Whether the node has all blocks that the network makes, as far as it can tell.
inline bool follows_chain(const Health& health) {
  return health.is_ready || health.reason == "disk_full" || health.reason == "replaced_keys" ||
         health.reason == "clock" || health.reason == "no_keys" || health.reason == "suspended" ||
         health.reason == "no_evaluators" || health.reason == "old_releases" ||
         health.reason == "upgrade_required";
}

/// Notices when a node has caught up. On a busy chain a node is nearly always a block behind, so
/// the goal is the height that the network had when the node began to follow it.
class CatchUp {
 public:
  bool is_done(const NodeFacts& facts);

 private:
  std::optional<Height> goal_;  ///< nullopt: the node does not follow the chain
};

/// Problems that delay or prevent writes: no quorum, no leader, a wrong clock.
std::vector<std::string> obstacles(const NodeFacts& facts);
/// Names the evaluators that give no pseudonyms; nullopt if all do.
std::optional<std::string> evaluator_warning(const EvaluatorFacts& evaluators);
/// What is wrong with the dates of the certificate of public_api_listen, or will be soon.
std::optional<std::string> certificate_warning(const net::CertificateDates& dates, TimeMs now);
/// Problems that will prevent the node's work soon: disk, certificate.
std::vector<std::string> approaching(const NodeFacts& facts, TimeMs now);

}  // namespace baolian::node
