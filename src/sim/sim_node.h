/// One complete simulated node: production driver, executor, contracts and engine with simulated
/// disk, network and time.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "ledger/chain/chain.h"
#include "ledger/storage/memory_store.h"
#include "replica/executor.h"
#include "replica/replica_driver.h"
#include "sim/checks/checker.h"
#include "sim/disk.h"
#include "sim/event_queue.h"
#include "sim/faults/byzantine.h"
#include "sim/network.h"
#include "sim/sim_snapshots.h"
#include "sim/trace.h"
#include "sim/world.h"

namespace baolian::sim {

/// Which height the store reports as flushed. The production store counts a block only together
/// with its certificate, so it never passes h. A store that looks only at blocks and state does
/// pass h; the engine must then not cut its log there (L2).
enum class FlushedHeight : std::uint8_t { certified, executed };

/// Speed and limits of a node.
struct NodeOptions {
  DiskHonesty disk = DiskHonesty::honest;
  std::uint64_t sync_ms_min = 0;     ///< minimum for one fdatasync, also in the liveness phase
  std::uint64_t sync_ms_max = 3;     ///< maximum for one fdatasync of the log
  std::uint64_t execute_ms_max = 3;  ///< maximum for executing one block
  FlushedHeight flushed = FlushedHeight::certified;
  std::uint64_t message_ms = 0;  ///< CPU time per message; above 0 the node is slow
  std::int64_t clock_skew_ms = 0;
  std::uint64_t tick_ms = 10;
  std::size_t log_segment_bytes = 256 * 1024;
  bool write_behind = false;           ///< applied rows stay in memory until the next flush
  std::uint64_t snapshot_heights = 0;  ///< a snapshot at every multiple of this height; 0: never
  std::uint64_t ban_ms = 0;            ///< how long a banned peer is ignored; doubles with each ban
  node::ReplicaDriver::Config driver;  ///< the node fills in `engine`, except for its timers
};

/// Threads: none. Ownership: not world, events, network and checker.
class SimNode final : node::Transport, node::Application, node::BodyVerifier, node::StopListener {
 public:
  struct Surroundings {
    const World& world;
    EventQueue& events;
    Network& network;
    Checker& checker;
    Trace& trace;
    const crypto::Verifier& verifier;  ///< of consensus messages
  };
  SimNode(node::ReplicaId id, const NodeOptions& options, const Surroundings& around, Prng prng);
  ~SimNode();
  SimNode(const SimNode&) = delete;
  SimNode& operator=(const SimNode&) = delete;

  /// Opens disk and store and starts the node. The first start creates the chain.
  void start();
  /// Simulates a power cut: memory is lost; unsynced log sectors and unflushed blocks may be lost.
  void crash();
  /// The machine is lost: the node does not start again.
  void destroy();
  /// Stops in order: everything that was executed is on the disk.
  void finish();
  /// The chain of a stopped node. Rows that are not flushed are lost with it. Requires: !is_up().
  std::unique_ptr<ledger::Chain> open_chain() const;
  /// Call after crash(): deletes the chain's store but not the consensus log. At the next start the
  /// node asks its peers for a snapshot.
  void lose_store();
  bool is_up() const { return driver_ != nullptr; }
  bool is_frozen() const { return frozen_; }
  /// Simulates SIGSTOP: the node does nothing, and arriving events wait until thaw().
  void freeze() { frozen_ = true; }
  void thaw();
  /// Makes a slow node as fast as the others, because the liveness phase has no slow nodes.
  void become_quick();
  /// Sets the error of this node's wall clock.
  void set_clock_skew(std::int64_t skew_ms) { options_.clock_skew_ms = skew_ms; }
  /// From now on the node's messages pass through a script. The checker must know its replica as
  /// Byzantine.
  void misbehave(ByzantineKind kind);

  /// Cuts the power at this step of the node's writes (of a record, a sync, a block or a flush).
  /// The node restarts soon afterwards.
  void cut_power_at(std::uint64_t step) { cut_at_ = step; }
  std::uint64_t write_steps() const { return write_steps_; }

  node::ReplicaId id() const { return id_; }

  void deliver(EndpointId from, node::MessageClass message_class, node::SharedBytes bytes);
  /// Returns: the errors of the check and of ReplicaDriver::submit.
  Result<void> submit(const node::SharedBytes& transaction);

  /// R7: asks this leader to hand over. Requires: is_up().
  void transfer_leadership(node::ReplicaId target);

  const ledger::Chain& chain() const { return *chain_; }  ///< Requires: is_up().
  /// Incremented at each start and end.
  std::uint64_t run() const { return run_; }
  bool holds_snapshot() const { return snapshot_disk_.whole.has_value(); }
  consensus::Status status() const { return driver_->status(); }
  const node::ReplicaDriver& driver() const { return *driver_; }
  /// Rare branches taken in all runs of this node.
  consensus::ProbeCounts coverage_counters() const;

  /// Rebuilds the state from the disk and compares the state root (I7).
  void check_rebuilt_state();

 private:
  // node::Transport
  void send(node::ReplicaId to, node::MessageClass message_class, node::SharedBytes bytes) override;
  void send_to_validators(node::MessageClass message_class, node::SharedBytes bytes) override;
  void ban(node::ReplicaId peer, std::string reason) override;
  // node::Application
  void execute(node::ExecuteRequest request) override;
  void put_certificate(crypto::ExecCertificate certificate) override;
  void read_blocks(const consensus::ReadBlocks& wanted) override;
  void flush() override;
  // node::BodyVerifier
  void verify(TxHash hash, node::SharedBytes bytes) override;
  // node::StopListener
  void on_stop(consensus::Stop::Kind kind, const std::string& reason) override;
  void after(std::uint64_t delay_ms, std::function<void()> event);
  /// Like `after`, but in the order of the calls, as on the executor thread.
  void on_executor(std::uint64_t delay_ms, std::function<void()> event);
  void tick();
  void after_step();
  void take(EndpointId from, node::MessageClass message_class, node::SharedBytes bytes);
  void transmit(node::ReplicaId to, node::MessageClass message_class,
                const node::SharedBytes& bytes);
  /// Crashes and starts again after this time, unless the run ends earlier.
  void restart_after(std::uint64_t delay_ms);
  /// Counts one step of writing. Returns true if the power is cut at this step.
  bool power_goes();
  void open_snapshots();
  std::unique_ptr<ledger::KeyValueStore> make_store() const;
  TimeMs wall() const;
  bool is_byzantine() const { return script_ != nullptr; }

  node::ReplicaId id_;
  NodeOptions options_;
  Surroundings around_;
  Prng prng_;
  std::uint64_t write_steps_ = 0;
  std::uint64_t cut_at_ = 0;  ///< 0: never
  bool is_destroyed_ = false;
  std::uint64_t run_ = 0;  ///< events of an earlier run are dropped
  std::unique_ptr<ByzantineScript> script_;
  bool frozen_ = false;
  std::deque<std::function<void()>> held_;  ///< events that wait for thaw()
  Tick free_at_;                            ///< when a slow node's CPU is free again
  std::vector<std::uint64_t> ban_ms_;       ///< by replica: duration of the next ban
  consensus::ProbeCounts probes_before_;    ///< of earlier runs

  // Survives a crash.
  LogDisk log_disk_;
  std::shared_ptr<ledger::MemoryDisk> store_disk_ = std::make_shared<ledger::MemoryDisk>();
  SnapshotDisk snapshot_disk_;
  bool wants_snapshot_ = false;

  // Lost in a crash.
  std::unique_ptr<ledger::Chain> chain_;
  std::unique_ptr<node::Executor> executor_;
  std::unique_ptr<SimSnapshots> snapshots_;
  std::unique_ptr<SimLog> log_;
  std::unique_ptr<node::ReplicaDriver> driver_;
  Tick executor_free_at_;
};

}  // namespace baolian::sim
