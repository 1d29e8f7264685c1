/// Watches the node, its peers and its machine: collects the facts for /readyz, `node status` and
/// the metrics, and writes changes to the log.
#pragma once

#include <atomic>
#include <condition_variable>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "node/runtime/base/config.h"
#include "node/runtime/mesh/mesh_transport.h"
#include "node/runtime/monitoring/change_log.h"
#include "node/runtime/monitoring/disk_guard.h"
#include "node/runtime/monitoring/health.h"
#include "node/runtime/monitoring/peer_reports.h"
#include "replica/replica.h"

namespace baolian::node {

/// The proposal that removed a node or its institution, for example "proposal 1f2e"; empty if the
/// state has none.
std::string removed_by(const ledger::StateReader& state, const PublicKey& node,
                       const InstitutionId& institution);

/// What a node needs from other institutions, besides the votes of the validators.
struct Needs {
  std::map<InstitutionId, std::string_view> duties{};  ///< as PeerFacts::duty
  /// By place; empty if today's pseudonyms need none.
  std::vector<InstitutionId> evaluators{};
  /// Evaluators that give no pseudonyms although they may be connected, with the reason.
  std::map<InstitutionId, std::string_view> unable{};
  bool has_keys = true;  ///< as in EvaluatorFacts
};

/// Threads: all functions are thread-safe, but watch() must always run on the same thread.
class Monitor {
 public:
  /// All outlive the monitor.
  struct Parts {
    const Config& config;
    const Replica& replica;
    const MeshTransport& mesh;
    PublicKey own_key;  ///< of this node's consensus
  };
  /// `send` sends a message to a node and does not block.
  Monitor(const Parts& parts, std::function<void(ReplicaId, Bytes)> send);

  /// Asks the peers, measures the disk and logs what has changed. Call about once a second.
  void watch();
  NodeFacts facts() const;
  /// Whether the node follows the chain and has all blocks from before that.
  bool has_caught_up();
  std::uint64_t view_changes() const;

  /// Problems that delay or prevent writes (health.h). A node that has just started is not yet
  /// said to lack a quorum.
  std::vector<std::string> obstacles() const;
  /// Problems that will prevent the node's work soon.
  std::vector<std::string> approaching() const;
  /// Returns: Errc::disk_full if new work must wait for free space.
  Result<void> accept_work() const { return disk_.accept_work(); }
  /// Returns: Errc::not_certified if a write would only wait, because the validators have made no
  /// blocks for some time.
  Result<void> expect_blocks() const;
  /// Waits some seconds while the data directory is unconfirmed (store/store_history.h). Returns:
  /// Errc::busy; as expect_blocks().
  Result<void> await_directory() const;
  void set_directory_confirmed(bool is_confirmed);

  /// Handles a message of another node if it is one of peer_reports.h. Returns false for others.
  bool on_message(ReplicaId from, BytesView message) { return reports_.on_message(from, message); }
  /// A connection to the institution's node failed or ended.
  void on_problem(const std::string& institution, const Error& error);
  /// The consensus engine has stopped.
  void on_stopped() { is_stopped_ = true; }
  /// Whether the chain refuses what the node's programs sign.
  void set_programs_ended(bool have_ended) { have_programs_ended_ = have_ended; }
  void set_lacks_keys(bool lacks_keys) { lacks_keys_ = lacks_keys; }
  void set_needs(Needs needs);
  /// A problem that another part has found, as a warning for the operator; nullopt: it is over.
  void set_problem(const std::string& subject, std::optional<std::string> text);
  /// The names of the institutions whose program lacks the chain's protocol version.
  void set_old_releases(std::vector<std::string> names);
  /// The certificate of the public listener, if there is one.
  void set_certificate(const net::CertificateDates& dates);

 private:
  /// All nodes by number, with the addresses that this node dials.
  std::map<ReplicaId, NetworkNode> nodes() const;
  PeerFacts peer_facts(const MeshTransport::Peer& peer,
                       const std::map<ReplicaId, NetworkNode>& known) const;
  /// Adds the peers and the evaluators.
  void add_peers(const std::map<ReplicaId, NetworkNode>& known, NodeFacts& out) const;

  const Parts parts_;
  const std::uint64_t started_at_ms_;
  DiskGuard disk_;
  PeerReports reports_;
  std::atomic<bool> is_stopped_{false};
  std::atomic<bool> have_programs_ended_{false};
  std::atomic<bool> lacks_keys_{false};
  std::atomic<bool> had_quorum_{false};
  std::atomic<std::uint64_t> had_leader_ms_;         // when a leader was known last
  std::atomic<Height> awaited_{};                    // the certified height at awaited_since_ms_
  std::atomic<std::uint64_t> awaited_since_ms_ = 0;  // 0: no certificate is due
  mutable std::atomic<std::uint64_t> could_write_ms_;
  mutable std::mutex mutex_;  // guards the members below
  mutable std::condition_variable confirmed_;
  bool is_directory_confirmed_ = true;
  ChangeLog changes_;
  CatchUp catch_up_;
  std::shared_ptr<const Needs> needs_ = std::make_shared<const Needs>();
  std::map<std::string, std::string> problems_;  // newest, by institution
  std::map<std::string, std::string> found_;     // by set_problem()
  std::vector<std::string> old_releases_;
  std::optional<net::CertificateDates> certificate_;
};

}  // namespace baolian::node
