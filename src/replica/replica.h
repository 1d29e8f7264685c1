/// Runs one replica on threads: the production runtime around ReplicaDriver (architecture.md,
/// "Threads of a node"). The owner of the network implements Transport and calls receive() for each
/// frame (mesh_transport.h).
///
/// | thread | task |
/// |---|---|
/// | core | driver and engine; no other thread touches them |
/// | log | writes and fdatasyncs the consensus log (wal.h) |
/// | executor | contracts, chain, certificates, reading blocks for peers |
/// | flush | writes executed rows to the store |
/// | snapshots (2) | one makes snapshots, one serves and installs them |
/// | verify (1 or more) | checks transaction bodies |
/// | listener | calls the listeners of certified heights |
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "contracts/membership/network.h"
#include "crypto/signing.h"
#include "ledger/chain/chain.h"
#include "ledger/genesis.h"
#include "replica/log/wal.h"
#include "replica/ports.h"
#include "replica/replica_driver.h"

namespace baolian::node {

/// A node of the network with the number that this process gives it.
struct NetworkNode {
  ReplicaId id = 0;
  InstitutionId institution;
  ledger::Node node;
  bool votes = false;  ///< in the epoch of the next block
};

/// Why a validator that has a chain but no record of its votes does not vote.
inline constexpr std::string_view kLostVotes =
    "this node may have forgotten votes, because its consensus log was removed, replaced or comes "
    "from a backup: it does not vote. Give it a new key: baolian gov renew-node";
/// Why a validator is silent between its report for an emergency plan and the block of the plan.
inline constexpr std::string_view kEndedVotes =
    "this node votes no more in this epoch, because it reported for an emergency plan. Add the "
    "plan's block: baolian emergency install";

/// A running validator or observer.
///
/// Threads: all functions are thread-safe unless they say otherwise.
class Replica {
 public:
  struct Config {
    std::string directory;  ///< holds log/ and store/; must exist
    ledger::Genesis genesis;
    std::shared_ptr<const crypto::Signer> signer;  ///< the node's consensus key
    const crypto::Verifier* verifier = &crypto::verifier();
    std::size_t verify_threads = 1;
    std::size_t log_segment_bytes = 16 * 1024 * 1024;
    std::shared_ptr<const ledger::Archive> archive;  ///< for pruned blocks; may be null
    std::uint64_t tick_ms = 10;
    ReplicaDriver::Config driver;  ///< `engine` is filled in from the genesis
    /// The node stopped voting (DIVERGED, HALT, ROLLED BACK) or could not install a snapshot: alert
    /// the operator. Runs on the core, executor or snapshot thread.
    std::function<void(const std::string& reason)> on_alarm;
    /// A store built from a peer's snapshot is complete: stop this node and open it again to use
    /// it. Runs on a thread for which stop() waits, so it must not call stop() itself.
    std::function<void()> on_restart_needed;
    /// Nodes at a height that this chain has not reached, proved by others (network_card.h): the
    /// nodes that the chain knows may have left or have new keys.
    contracts::NodesAt known_nodes;
    /// A snapshot could not be made; the node continues without it. Runs on any thread.
    std::function<void(const std::string& reason)> on_snapshot_problem;
    std::uint64_t snapshot_heights = 0;  ///< snapshot at every multiple of this height; 0: never
    std::uint64_t snapshot_gap_ms = 0;   ///< minimum time between two snapshots
  };
  struct Status {
    consensus::Status consensus;
    ReplicaDriver::Metrics figures;
    std::size_t pool_transactions = 0;
    std::size_t pool_bytes = 0;
    std::uint64_t log_syncs = 0;  ///< fdatasyncs of the consensus log since the start
    std::vector<consensus::Equivocation>
        evidence;                              ///< validators that contradicted themselves (N8)
    consensus::ProbeCounts coverage_counters;  ///< rare branches taken since the start
    SnapshotProgress transfer;                 ///< a snapshot that is being fetched
    std::string alarm;  ///< the first alarm of this run; empty if there was none
  };

  /// Opens store and log and recovers the state. The replica neither executes nor sends anything
  /// until start(). A key that belongs to no node observes; peers decide whether they know it.
  /// Returns: Errc::log_corrupt; the errors of ledger::open_rocksdb_store, ledger::Chain::open and
  /// LogFile::open.
  static Result<std::unique_ptr<Replica>> open(Config config);
  /// Calls stop().
  ~Replica();
  Replica(const Replica&) = delete;
  Replica& operator=(const Replica&) = delete;

  /// Starts the threads. The transport must outlive stop(). Call once.
  void start(Transport& transport);
  /// Ends the threads and flushes everything that was executed. Safe to call again. The transport
  /// may still call receive(), which then does nothing.
  void stop();

  /// Queues a frame from a peer. The core thread serves the peers in turn. The frame is dropped if
  /// 64 MiB of this peer wait; the protocol repeats what gets lost.
  void receive(ReplicaId from, MessageClass message_class, SharedBytes bytes);
  /// A connected peer says that it has reached this epoch.
  void on_peer_epoch(ReplicaId peer, Epoch epoch);

  /// Checks a transaction of this institution, admits it to the pool and pushes it to all
  /// validators. Submitting the same bytes again succeeds too, whether they wait or are executed:
  /// ask the chain for the outcome.
  /// Returns: the hash; the errors of ledger::check_transaction; Errc::busy if the pool is full
  /// (send the same bytes later); Errc::closed when stopping. Blocks until the core thread answers,
  /// which takes well below a millisecond unless it is overloaded. Do not call it on the core
  /// thread or in on_alarm.
  Result<TxHash> submit(Bytes canonical_transaction);
  /// The same without blocking. `done` must return quickly. It runs on the core thread, or on the
  /// calling thread if the transaction is refused or already executed.
  void submit(Bytes canonical_transaction, std::function<void(Result<TxHash>)> done);

  /// Calls `listener` once per run for each height, in ascending order, as soon as the height is
  /// executed here and a certificate that covers it is durable. The first call is for the height
  /// after chain().certified_height() at open(); read older heights from the chain. Runs on the
  /// listener thread, so a slow listener delays other listeners but not the node. Call before
  /// start().
  void on_certified(std::function<void(Height)> listener);
  /// All nodes of the network, by number.
  std::vector<NetworkNode> nodes() const;
  /// Calls `listener` with all nodes whenever governance changed one, or an epoch began. A node
  /// that is missing has left; its number is not used again. Runs on the executor thread. Call
  /// before start().
  void on_nodes_changed(std::function<void(const std::vector<NetworkNode>&)> listener);
  /// Asks the primary not to delay the empty block that follows the last transactions.
  void request_closing_block() const;
  /// Waits until a height is executed and certified here. Returns false at the timeout, or if the
  /// node stops first.
  bool wait_certified(Height height, std::uint64_t timeout_ms) const;

  Status status() const;
  const ledger::Chain& chain() const;
  /// Chain::prune() and Chain::reclaim(). Call both from one thread; it may run beside the
  /// executor.
  void prune(Height last);
  void reclaim(std::atomic<bool>& cancelled);
  /// Identifies this disk and this run, for HELLO.
  BootRecord boot() const;
  /// Position of the newest vote that the log held when this run began.
  EpochEngines::NewestVote newest_vote_at_start() const;
  ReplicaId self() const;
  /// Whether this node is a validator that does not vote.
  bool is_silenced() const;
  /// kLostVotes or kEndedVotes; empty if it votes or observes.
  std::string_view silent_because() const;
  /// Whether this node votes in the epoch of the next block.
  bool is_validator() const;

 private:
  struct State;
  explicit Replica(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace baolian::node
