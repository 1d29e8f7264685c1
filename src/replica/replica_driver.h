/// The replica driver: the only code that carries out an engine's effects
/// (src/consensus/README.md). It uses ports (ports.h) and no threads, files, sockets or clocks, so
/// the simulator runs it unchanged.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

#include "consensus/engine.h"
#include "replica/closing_timer.h"
#include "replica/epoch_engines.h"
#include "replica/ports.h"
#include "replica/snapshot_exchange.h"
#include "replica/transaction_pool.h"

namespace baolian::node {

/// Drives the engine of the current epoch, the transaction pool and the exchange of bodies.
///
/// Order:       a message that depends on a write is sent only after the log has reported the write
///              durable, and before the engine learns of it.
/// Proposing:   with no height in flight, the primary proposes immediately. While heights are in
///              flight, a batch closes when it is full or when its oldest transaction has waited
///              batch_delay_ms for each of them. Under load that delay is loaded_batch_delay_ms, or
///              an eighth of the estimated latency of a transaction if that is longer. Under load
///              and with no height in flight, a batch closes at target_batch_size operations or
///              after one to two times loaded_batch_delay_ms: larger blocks cost less per
///              operation. From an eighth of that load on, if several nodes are sending, the
///              transactions of one wait up to loaded_batch_delay_ms for those of another.
///              While most blocks end with further transactions waiting, other operations than
///              reads wait longer and longer, up to 64 ms.
///              In a network with many observers, reads also wait for a gap after the last batch.
/// Epochs:      when an epoch ends, the next engine takes over (epoch_engines.h). Writes of the
///              previous engine may still become durable; the messages that depend on them are sent
///              then.
/// Ownership:   owns the engines. The ports belong to the caller and outlive the driver.
/// Threads:     one, the core thread. A port may call back before its method returns; the driver
///              queues such inputs until it has finished the current one.
class ReplicaDriver {
 public:
  struct Ports {
    Transport& transport;
    WriteAheadLog& log;
    Application& application;
    BodyVerifier& verifier;
    StopListener& watcher;
    SnapshotPort& snapshots;
  };
  struct Config {
    consensus::EngineConfig engine = {};  ///< chain and verifier of the engines
    TransactionPool::Limits pool = {};
    TransactionPool::BatchLimits batch = {};
    std::uint64_t batch_delay_ms = 15;  ///< per height in flight
    std::uint64_t loaded_batch_delay_ms =
        40;                                ///< the same under load, and the least delay there with
                                           ///< none in flight: a block of twice the size costs an
                                           ///< eighth less per operation
    std::size_t target_batch_size = 1000;  ///< operations; above it a larger block saves little
    std::size_t load_threshold = 160;      ///< load: operations executed in loaded_batch_delay_ms
    std::uint64_t fetch_delay_ms = 10;     ///< before a fetch; a push usually arrives earlier
    std::uint64_t fetch_again_ms = 100;    ///< before the next validator is asked
    std::uint64_t flush_quiet_ms = 1'000;  ///< flush the store and cut the log when nothing was
                                           ///< executed for this time
    std::uint64_t flush_ms = 60'000;       ///< or this long after the last flush
    std::uint64_t flush_heights = 4096;    ///< or after this many heights
    std::uint64_t flush_log_bytes = 32 * 1024 * 1024;  ///< or when the log has grown by this; less
                                                       ///< than consensus::kTailBytesMax
    std::size_t flush_store_bytes = 72 * 1024 * 1024;  ///< or when unflushed rows take this, or
                                                       ///< more if the chain has memory for them
    std::size_t push_bytes_per_tick = 256 * 1024;      ///< for bodies that are pushed again
    std::size_t serve_bytes_per_peer = 4 * 1024 * 1024;  ///< bodies served to one peer per 100 ms
    std::size_t verifying_max = 20'000;       ///< pushed bodies that may wait for their check
    SnapshotExchange::Config snapshots = {};  ///< genesis and verifier are required
  };

  ReplicaDriver(Config config, Ports ports, EpochEngines engines);
  ~ReplicaDriver();

  /// Advances the time; call it about every 10 ms. `now` never decreases.
  void on_tick(Tick now, TimeMs wall);
  /// A message from an authenticated peer.
  void on_message(ReplicaId from, MessageClass message_class, SharedBytes bytes);
  /// A peer says that it has reached this epoch. If it is later than that of this node, the peer is
  /// asked for blocks, validator or not. A false claim costs one unanswered request.
  void on_peer_epoch(ReplicaId from, Epoch epoch);

  /// Admits a transaction of this institution and pushes it to all validators.
  /// Returns: Errc::busy if the pool is full, Errc::already_exists if it is known.
  Result<void> submit(CheckedTransaction transaction);

  /// Asks all validators not to delay the closing block.
  void request_closing_block();

  /// A node that governance admitted; the transport knows it by the next free number.
  void add_node(const PublicKey& key);

  /// Asks this node, if it is the leader, to hand over leadership to `node` (Raft R7; PBFT ignores
  /// it).
  void transfer_leadership(ReplicaId node);

  // Replies of the ports.
  void on_persisted(PersistId id);
  void on_applied(AppliedBlock block);
  void on_execution_failed(const Error& error);
  void on_verified(BodyVerdict verdict);
  void on_blocks_read(const consensus::ReadBlocks& wanted, std::vector<SharedBytes> blocks);
  void on_flushed(Height durable);
  void on_chunk_read(ReplicaId peer, SharedBytes part);
  void on_install_begun(const ledger::SnapshotInstaller::Chunks& stored);
  void on_chunk_stored(std::uint16_t number, const Result<void>& result);

  SnapshotProgress transfer() const { return snapshots_.progress(); }
  consensus::Status status() const { return engines_.engine().status(); }
  /// Validators and parameters of the current epoch.
  const crypto::EpochRecord& epoch() const { return engines_.epoch(); }
  /// True if this node votes in the current epoch.
  bool is_validator() const { return engines_.is_validator(); }
  /// Validators that contradicted themselves (N8).
  const std::vector<consensus::Equivocation>& evidence() const {
    return engines_.engine().evidence();
  }
  /// How often rare branches of the engine were taken.
  consensus::ProbeCounts coverage_counters() const;
  const TransactionPool& pool() const { return pool_; }
  void check_invariants() const { engines_.engine().check_invariants(); }

  /// Counters since the start.
  struct Metrics {
    std::uint64_t rejected_inputs = 0;  ///< inputs that the engine refused
    std::uint64_t undecodable = 0;      ///< messages that failed decoding or verification
    std::uint64_t unwanted = 0;         ///< dropped before their signature was checked
    std::uint64_t pushes_refused = 0;   ///< pushed bodies for which there was no room
  };
  const Metrics& figures() const { return figures_; }

 private:
  /// A batch for whose bodies the engine waits.
  struct Wanted {
    Height height;
    std::vector<TxHash> transactions;
    std::vector<SharedBytes> bodies;                     ///< by position; null while missing
    std::map<TxHash, std::vector<std::size_t>> missing;  ///< a batch may list one hash twice
    std::size_t operations = 0;
    std::uint64_t weight = 0;
    bool has_too_heavy = false;
    bool is_decided = false;
    ReplicaId ask_first = 0;
    std::uint64_t attempts = 0;
    Tick fetch_at;
  };
  struct Verifying {
    std::optional<ReplicaId> pushed_by;
  };

  void enqueue(consensus::Input input);
  void run_until_idle();
  void report_state_transfer();
  void refuse(ReplicaId from, const Error& why);
  void handle(consensus::Effect& effect);
  void handle(consensus::Send& send);
  void handle(consensus::Persist& persist);
  void handle(consensus::NeedBodies& need);
  void handle(consensus::Commit& commit);
  void handle(consensus::Certified& certified);
  void handle(consensus::ReadBlocks& read);
  void handle(consensus::CutLog& cut);
  void handle(consensus::BanPeer& ban);
  void handle(consensus::ViewEntered& entered);
  void handle(consensus::EpochEnded& ended);
  void handle(consensus::Stop& stop);

  // replica_driver_epochs.cpp
  void address(consensus::Send&& send, std::vector<consensus::Send>& out) const;
  void transmit(const consensus::Send& send);
  void broadcast(MessageClass message_class, const SharedBytes& bytes);
  void append_opening();
  void on_other_epoch(ReplicaId from, Epoch epoch, SharedBytes bytes);
  void handle_past(consensus::Effects& effects, const EpochEngines::Past& past);

  std::vector<std::pair<TxHash, SharedBytes>> begin_wanting(consensus::NeedBodies& need);
  void on_pool_message(ReplicaId from, BytesView bytes);
  void on_push(ReplicaId from, std::vector<Bytes> transactions);
  bool is_worth_a_check(ReplicaId from, const TxHash& hash, std::size_t size_bytes);
  void on_reply(std::vector<Bytes> transactions);
  void serve_fetch(ReplicaId from, const std::vector<TxHash>& hashes);
  void start_check(const TxHash& hash, SharedBytes bytes, std::optional<ReplicaId> pushed_by);
  std::vector<Hash> batches_wanting(const TxHash& hash) const;
  Height last_wanting(const TxHash& hash) const;
  void fill_wanted(const CheckedTransaction& transaction);
  void fill(Wanted& wanted, const CheckedTransaction& transaction);
  void refuse_wanted(const TxHash& hash);
  void finish_if_complete(const Hash& digest);
  void forget_wanted(const Hash& digest);
  void fetch_missing();
  ReplicaId fetch_target(Wanted& wanted) const;
  void push(const std::vector<SharedBytes>& bodies);
  void note_arrival(Origin origin);
  bool awaits_other_node() const;
  bool is_crowded() const;
  std::uint64_t under_way_ms() const;
  bool gathers_reads() const;
  void note_backlog();
  std::uint64_t backlog_delay_ms() const;
  bool is_batch_due() const;
  void propose();
  void propose_empty_block();
  std::uint64_t flush_at(std::uint64_t bytes) const;
  void flush_if_due();

  Config config_;
  Ports ports_;
  EpochEngines engines_;
  consensus::ProbeCounts probes_before_;  ///< of earlier epochs' engines
  TransactionPool pool_;
  SnapshotExchange snapshots_;
  Tick now_;
  TimeMs wall_;

  std::deque<consensus::Input> inputs_;
  bool pumping_ = false;
  bool stopped_ = false;

  /// A write that is not durable yet. The driver numbers the writes in the log, because each engine
  /// counts its own from 1.
  struct Writing {
    Epoch epoch;
    PersistId id;                            ///< number given by the engine of that epoch
    std::vector<consensus::Send> then_send;  ///< addressed to nodes, not replicas
  };
  PersistId next_write_{1};
  std::map<PersistId, Writing> writing_;
  std::map<Hash, Wanted> wanted_;
  std::unordered_multimap<TxHash, Hash, FixedBytesHash> wanted_by_;  // body -> batches
  std::unordered_map<TxHash, Verifying, FixedBytesHash> verifying_;
  std::map<ReplicaId, std::size_t> served_bytes_;
  Tick served_since_;
  std::map<ReplicaId, Epoch> reached_;    ///< newest epoch that each peer has named
  std::map<ReplicaId, PoolLoad> pushed_;  ///< bodies recently checked for each peer
  Tick pushed_since_;

  bool flushing_ = false;
  Height flushed_;      // durable in the store
  Height flush_asked_;  // height executed at the last flush request
  Tick flushed_at_;
  Height last_executed_;
  Tick executed_at_;  // when last_executed_ last grew
  std::uint64_t log_bytes_ = 0;
  std::size_t waiting_bytes_ = 0;     ///< memory of rows that are not flushed yet
  std::size_t gather_bytes_;          ///< flush at this size
  bool staggers_first_flush_ = true;  ///< flush earlier than at the full limit, see flush_at()
  ClosingTimer closing_;
  std::optional<Tick> crowded_at_;     ///< last arrival while a height was in flight
  std::optional<Tick> overlapped_at_;  ///< or while another node's transaction waited
  Origin last_origin_ = kOwnOrigin;
  std::optional<Tick> mixed_at_;     ///< last arrival from another node than the one before
  std::optional<Tick> proposed_at_;  ///< last batch with transactions
  std::uint64_t backlog_ = 0;        ///< see note_backlog()
  Metrics figures_;
};

}  // namespace baolian::node
