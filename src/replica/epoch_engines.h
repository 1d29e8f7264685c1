/// Manages one consensus engine per epoch (RULES.md E3-E5): makes the engine of the current epoch,
/// gives it its part of the log, translates between node and replica numbers, and serves peers that
/// are still in an epoch that has ended here.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "consensus/engine.h"
#include "consensus/replica/past_epoch.h"
#include "ledger/chain/chain.h"

namespace baolian::node {

using consensus::ReplicaId;

/// The number of no node.
inline constexpr ReplicaId kNoNode = 0xFFFF;

/// A node has one number for as long as the process lives, the transport's. A replica number is
/// valid for one epoch. In the epoch of the genesis both are equal.
///
/// Ownership:   owns the engine, but neither signer nor verifier.
/// Threads:     the core thread.
/// Persistence: the caller appends the record of take_opening(). After a restart below the end of
///              an epoch, the log already has records of a later epoch. The engine then writes
///              nothing and does not vote, because its votes would not survive another restart.
///              It only follows certified blocks.
class EpochEngines {
 public:
  struct Config {
    /// Settings of every epoch. This class fills in epoch, self, signer, observer_count,
    /// observer_rank, start and next_epoch.
    consensus::EngineConfig engine;
    std::vector<PublicKey> nodes;            ///< consensus keys by node number
    ReplicaId self = 0;                      ///< node number of this node
    const crypto::Signer* signer = nullptr;  ///< of this node
    /// The node may have forgotten votes of its key. It follows certified blocks and signs nothing.
    bool has_lost_votes = false;
  };
  /// Contents of log and store at the start.
  struct Recovered {
    std::vector<consensus::LogRecord> log;
    Height executed;
    Hash executed_header_hash;
    std::vector<crypto::EpochRecord> epochs;  ///< all fixed epochs, from the genesis on
    /// Starts of the epochs after the first, as far as the store has their certificates.
    std::vector<consensus::EpochStart> starts;
  };
  /// Reads everything but the log from the chain.
  static Recovered recovered_from(const ledger::Chain& chain,
                                  std::vector<consensus::LogRecord> log);
  /// Makes the engine of the epoch that the store has reached.
  /// Returns: Errc::log_corrupt if neither log nor store has the start of that epoch, or if the log
  /// has another epoch of that number than the store.
  static Result<EpochEngines> recover(Config config, Recovered recovered);
  /// For tests: a single engine of a single epoch.
  EpochEngines(const consensus::EngineConfig& config, std::unique_ptr<consensus::Engine> engine);

  consensus::Engine& engine() { return *engine_; }
  const consensus::Engine& engine() const { return *engine_; }
  const crypto::EpochRecord& epoch() const { return epoch_; }
  bool is_validator() const { return self_replica_ != consensus::kObserver; }
  ValidatorIndex self() const { return self_replica_; }
  ReplicaId node_of_self() const { return config_.self; }
  /// Position of the newest own vote in the log.
  struct NewestVote {
    Epoch epoch;
    View view;      ///< highest in this epoch
    Height height;  ///< highest in this epoch
  };
  /// The log may hold votes of a later epoch than that of engine().
  NewestVote newest_vote() const;
  /// True while the log holds records of a later epoch.
  bool is_replaying() const { return !later_.empty(); }

  /// Ends the current epoch and makes the engine of the next one.
  /// Returns: Errc::log_corrupt if the log's record of that epoch differs from the chain's.
  Result<void> begin(consensus::EpochStart next);
  /// The EPOCH record to append before any other record of this engine. Returned once, and only if
  /// the log lacks it.
  std::optional<consensus::LogRecord> take_opening();
  /// The certificate with which this epoch began. Returned once. The store may have lost it in a
  /// crash, but evidence files and peers still in the previous epoch need exactly this one.
  std::optional<crypto::ExecCertificate> take_start_certificate();

  ReplicaId replica_of(ReplicaId node) const { return replica_of_[node]; }
  ReplicaId node_of(ReplicaId replica) const { return node_of_[replica]; }
  std::size_t node_count() const { return replica_of_.size(); }
  std::size_t observer_count() const { return node_count() - epoch_.validators.size(); }
  /// True in the epoch of the genesis, whose validators the transport knows.
  bool is_first() const { return epoch_.epoch.value == 0; }
  /// Node numbers of this epoch's validators, without this node.
  const std::vector<ReplicaId>& other_validators() const { return other_validators_; }

  /// Adds a node to the network, which observes until an epoch makes it a validator. The caller
  /// tells the engine (ObserverAddedInput).
  void add_node(const PublicKey& key);

  /// An epoch that ended here; answers nodes that are still in it.
  struct Past {
    consensus::PastEpoch server;
    std::vector<ReplicaId> replica_of;
    std::vector<ReplicaId> node_of;
  };
  Past* past(Epoch epoch);

 private:
  EpochEngines() = default;
  struct Names {
    std::vector<ReplicaId> replica_of;
    std::vector<ReplicaId> node_of;
    ValidatorIndex self = consensus::kObserver;
    std::optional<std::size_t> observer_rank;
  };
  struct EpochLog {
    std::optional<consensus::EpochStart> start;
    std::vector<consensus::LogRecord> records;

    Epoch epoch() const { return start.has_value() ? start->epoch.epoch : Epoch{}; }
  };
  /// State from which an engine starts.
  struct Beginning {
    EpochLog epoch_log;
    Height executed;
    Hash executed_header_hash;
    std::optional<crypto::EpochRecord> pending{};
    bool silent = false;
  };
  static Result<std::vector<EpochLog>> split(std::vector<consensus::LogRecord> log);
  void silence_if_left(Beginning& beginning, Epoch epoch) const;
  static consensus::LogRecord opening_of(const consensus::EpochStart& start);
  Names names_in(const crypto::EpochRecord& epoch) const;
  consensus::EngineConfig config_of(const Names& names, const crypto::EpochRecord& epoch) const;
  void start_engine(Beginning beginning, const crypto::EpochRecord& epoch);
  /// Removes the part of the log that belongs to `epoch` and moves later parts into later_. Returns
  /// nothing if the log has no such part.
  std::optional<EpochLog> take_log(std::vector<EpochLog> logs, Epoch epoch);
  void remember(const crypto::EpochRecord& ended, const consensus::EpochStart& next);

  Config config_;
  crypto::EpochRecord epoch_;
  std::unique_ptr<consensus::Engine> engine_;
  ValidatorIndex self_replica_ = consensus::kObserver;
  std::vector<ReplicaId> replica_of_;
  std::vector<ReplicaId> node_of_;
  std::vector<ReplicaId> other_validators_;
  std::vector<EpochLog> later_;
  std::optional<consensus::LogRecord> opening_;
  std::optional<crypto::ExecCertificate> start_certificate_;
  std::map<Epoch, Past> past_;
};

}  // namespace baolian::node
