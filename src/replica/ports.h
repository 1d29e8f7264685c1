/// Ports of the replica driver: its only access to the outside. The threaded runtime (replica.h)
/// and the simulator (src/sim) implement them; the driver cannot tell which one it has.
///
/// Replies arrive through methods of ReplicaDriver, on the core thread. A port may call them before
/// its own method returns, or later; the driver queues inputs that arrive while it works.
///
/// Time is not a port: it enters through ReplicaDriver::on_tick().
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "consensus/engine.h"
#include "core/ids.h"
#include "crypto/certificate.h"

namespace baolian::node {

using consensus::MessageClass;
using consensus::ReplicaId;
using consensus::SharedBytes;

/// Sends to peers. A peer keeps its number for as long as the process lives: validators of the
/// genesis by their index, then the other nodes. Sending never blocks. The transport drops and
/// counts what a peer's queue cannot hold; the protocol's STATUS and the driver's retries repair
/// the loss.
class Transport {
 public:
  virtual ~Transport() = default;
  virtual void send(ReplicaId to, MessageClass message_class, SharedBytes bytes) = 0;
  /// Sends to every validator of the genesis except this node.
  virtual void send_to_validators(MessageClass message_class, SharedBytes bytes) = 0;
  /// Disconnects a peer that sent something no correct node sends. `reason` contains no personal
  /// data.
  virtual void ban(ReplicaId peer, std::string reason) = 0;
};

/// The consensus log. Carries out appends and cuts in the order of the calls.
class WriteAheadLog {
 public:
  virtual ~WriteAheadLog() = default;
  /// Reply once the records are durable, in the order of the calls: on_persisted(id).
  virtual void append(PersistId id, std::vector<consensus::LogRecord> records) = 0;
  /// Begins a new segment with `snapshot`, makes it durable and removes the older ones. No reply.
  virtual void cut(consensus::LogRecord snapshot) = 0;
};

/// A decided height to execute.
struct ExecuteRequest {
  Height height;
  Hash digest;
  SharedBytes batch;  ///< canonical Batch; null for the null batch
  std::vector<SharedBytes> bodies;
};

/// An executed height.
struct AppliedBlock {
  Height height;
  Bytes header;  ///< canonical header
  Hash header_hash;
  std::vector<TxHash> transactions;
  std::vector<SharedBytes> bodies;  ///< in the order of `transactions`
  /// The change of validators that this height fixed (RULES.md E1), if any.
  std::optional<crypto::EpochRecord> next_epoch{};
  bool changes_nodes = false;     ///< nodes were added, removed or moved, or an epoch began
  std::size_t waiting_bytes = 0;  ///< memory of rows that are not flushed yet
  std::size_t gather_bytes = 0;   ///< flush at this size; 0: the driver decides
};

/// Execution and the chain. Carries out calls in order.
class Application {
 public:
  virtual ~Application() = default;
  /// Reply: on_applied, in order of heights; or on_execution_failed, after which no height is
  /// executed any more.
  virtual void execute(ExecuteRequest request) = 0;
  /// Stores a certificate that is durable in the log; its height may be executed later.
  virtual void put_certificate(crypto::ExecCertificate certificate) = 0;
  /// Reply: on_blocks_read(wanted, blocks): canonical SyncBlocks of the wanted epoch from `first`
  /// on, possibly none.
  virtual void read_blocks(const consensus::ReadBlocks& wanted) = 0;
  /// Reply: on_flushed(durable height).
  virtual void flush() = 0;
};

/// A transaction that passed check_body(). Only check_body() can make one.
class CheckedTransaction {
 public:
  const TxHash& hash() const { return hash_; }
  const TxId& id() const { return id_; }
  const SharedBytes& bytes() const { return bytes_; }
  std::size_t operation_count() const { return operation_count_; }
  /// Whether all its operations are `records.read`.
  bool only_reads() const { return only_reads_; }
  /// Number of key writes that the transaction declares (contracts::declared_weight).
  std::uint64_t weight() const { return weight_; }
  /// Whether the weight is above the epoch's transaction_weight_max.
  bool is_too_heavy() const { return is_too_heavy_; }
  /// Weights and their limit change with the epoch, and a transaction can wait across a change.
  void weigh_again(const crypto::EpochRecord& epoch);

 private:
  friend Result<CheckedTransaction> check_body(const TxHash&, SharedBytes, const ChainId&,
                                               const crypto::EpochRecord&, const crypto::Verifier&);
  CheckedTransaction() = default;
  void set_weight(const crypto::EpochRecord& epoch, std::uint64_t weight);
  TxHash hash_;
  TxId id_;
  SharedBytes bytes_;
  std::size_t operation_count_ = 0;
  Epoch weighed_in_;
  std::uint64_t weight_ = 0;
  bool is_too_heavy_ = false;
  bool only_reads_ = false;
};

/// Checks one transaction without the state: canonical encoding, sizes, chain, and the signature
/// under the key that the transaction carries. Weighs it in this epoch. Thread-safe.
/// Returns: the errors of ledger::check_transaction.
Result<CheckedTransaction> check_body(SharedBytes bytes, const ChainId& chain,
                                      const crypto::EpochRecord& epoch,
                                      const crypto::Verifier& verifier);
/// Requires: `hash` is tx_hash(*bytes), computed by this node.
Result<CheckedTransaction> check_body(const TxHash& hash, SharedBytes bytes, const ChainId& chain,
                                      const crypto::EpochRecord& epoch,
                                      const crypto::Verifier& verifier);

/// Result of checking one body.
struct BodyVerdict {
  TxHash hash;
  Result<CheckedTransaction> transaction;
  bool executed = false;  ///< its tx_id is already in the chain
};

/// Checks bodies. The node does it on a pool of threads.
class BodyVerifier {
 public:
  virtual ~BodyVerifier() = default;
  /// Reply: on_verified(verdict). `hash` is tx_hash(*bytes).
  virtual void verify(TxHash hash, SharedBytes bytes) = 0;
};

/// Learns that the engine stopped. Called on the core thread.
class StopListener {
 public:
  virtual ~StopListener() = default;
  /// DIVERGED, HALT or ROLLED BACK: the engine does not vote any more. Raise an alarm.
  virtual void on_stop(consensus::Stop::Kind kind, const std::string& reason) = 0;
};

}  // namespace baolian::node
