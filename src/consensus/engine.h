/// The interface of the consensus engines, PBFT and Raft (README.md).
///
/// An engine is a deterministic state machine: step(input) changes its state and appends effects.
/// It uses no thread, clock, socket, file or random source. The replica driver
/// (replica/replica_driver.h) carries out the effects, in a node and in the simulator.
///
/// PBFT's sequence number, Raft's log index and the block height are the same number.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "consensus/batch.h"
#include "consensus/coverage_counters.h"
#include "consensus/log_record.h"
#include "core/ids.h"
#include "crypto/certificate.h"
#include "crypto/signing.h"

namespace baolian::consensus {

/// Immutable bytes that slots, log and network queues share without copying.
using SharedBytes = std::shared_ptr<const Bytes>;

// ------------------------------------------------------------------ messages

/// The kind of a consensus message on the wire. Numbers are never reused.
enum class MessageKind : std::uint8_t {
  pre_prepare = 1,
  prepare = 2,
  commit = 3,
  exec = 4,
  suspect = 5,
  view_change = 6,
  new_view = 7,
  status = 8,
  fetch = 9,
  reply = 10,
  request_vote = 11,  ///< this and all following: Raft
  vote_reply = 12,
  append_entries = 13,
  append_reply = 14,
  timeout_now = 15,
};
constexpr auto enum_names(MessageKind) {
  return std::array<std::string_view, 16>{
      "",           "pre_prepare",    "prepare",      "commit",
      "exec",       "suspect",        "view_change",  "new_view",
      "status",     "fetch",          "reply",        "request_vote",
      "vote_reply", "append_entries", "append_reply", "timeout_now"};
}

/// The format of every consensus message. FETCH, REPLY and Raft's messages have no signature
/// (zeros). TLS authenticates the peer. The receiver of a REPLY verifies the certificates, hashes
/// and signatures inside it. Raft trusts the peer, because its fault model has crashes only.
struct Envelope {
  Version<1> version;
  MessageKind kind{MessageKind::status};
  Epoch epoch;
  ValidatorIndex sender = 0;  ///< kObserver for nodes that do not vote
  Bytes body;                 ///< canonical body of the kind
  Signature signature;

  FIELDS(Envelope){
      FIELD(kind, "which body follows"),
      FIELD(epoch, "epoch of the sender"),
      FIELD(sender, "validator index; 65535 = observer"),
      FIELD(body, at_most(4 * 1024 * 1024 - 256), "canonical body"),
      FIELD(signature,
            "over the body, for pre_prepare over its leading vote; zeros for fetch, reply and "
            "Raft's messages"),
  };
};
inline constexpr ValidatorIndex kObserver = 0xFFFF;

/// A node as seen by the engine. Validators have their index in the epoch. Observers follow from
/// validator_count on, in the order of their consensus keys. The driver maps these numbers to
/// network peers.
using ReplicaId = std::uint16_t;

/// A message that is canonical, belongs to this epoch, and has a kind and size that its peer may
/// send. Its signature is not checked yet. Its only use is to ask Engine::wants(), before verify().
class Unverified {
 public:
  const Envelope& envelope() const { return envelope_; }
  ReplicaId from() const { return from_; }      ///< peer that delivered it
  SharedBytes bytes() const { return bytes_; }  ///< as received: to pass on, or as evidence

 private:
  friend Result<Unverified> read_envelope(ReplicaId, SharedBytes, const crypto::EpochRecord&);
  Unverified() = default;
  Envelope envelope_;
  ReplicaId from_ = 0;
  SharedBytes bytes_;
};

/// A message with a valid signature of the named sender, if its kind has signatures. Only verify()
/// creates one, so that no handler can receive an unverified message.
class Verified {
 public:
  const Envelope& envelope() const { return read_.envelope(); }
  ReplicaId from() const { return read_.from(); }
  SharedBytes bytes() const { return read_.bytes(); }

 private:
  friend Result<Verified> verify(Unverified, const ChainId&, const crypto::EpochRecord&,
                                 const crypto::Verifier&);
  explicit Verified(Unverified read) : read_(std::move(read)) {}
  Unverified read_;
};

/// The cheap checks of a message from peer `from` (M2). The peer must be the sender that the
/// message names. Messages that a peer passes on arrive inside a REPLY.
/// Returns: codec errors, Errc::wrong_epoch, Errc::bad_message.
Result<Unverified> read_envelope(ReplicaId from, SharedBytes bytes,
                                 const crypto::EpochRecord& epoch);
/// Checks the signature. Requires: the message was read for this epoch. Returns:
/// Errc::bad_signature; Errc::not_canonical for a signature on a kind that has none.
Result<Verified> verify(Unverified message, const ChainId& chain, const crypto::EpochRecord& epoch,
                        const crypto::Verifier& verifier);
/// Calls read_envelope() and verify(). Returns: the errors of both.
Result<Verified> verify_envelope(ReplicaId from, SharedBytes bytes, const ChainId& chain,
                                 const crypto::EpochRecord& epoch,
                                 const crypto::Verifier& verifier);

/// Priority of an outgoing message. 0 is sent first (M3).
enum class MessageClass : std::uint8_t {
  vote = 0,
  view_change = 1,
  proposal = 2,
  sync = 3,
  transaction = 4
};

// ------------------------------------------------------------------ inputs

/// Time has passed. `now` never decreases. `wall` is the node's clock time, for the check of a
/// proposal's time (B3).
struct TickInput {
  Tick now;
  TimeMs wall;
  /// The value of Status::request_clock at which the oldest waiting transaction was admitted (V1).
  /// A transaction waits if this node admitted it and no block that this node has committed
  /// contains it. None if no transaction waits.
  std::optional<Tick> oldest_request{};
};
struct DeliverInput {
  Verified message;
};
/// The driver offers a batch. The engine refuses it unless can_propose(). The bodies have the order
/// of the hashes, and each is valid by itself (B2).
struct ProposeInput {
  TimeMs proposed_at;
  std::vector<TxHash> transactions;
  std::vector<SharedBytes> bodies;
};
/// Answer to NeedBodies: the driver has all bodies of the batch, and each is valid by itself (B2).
struct BodiesInput {
  Hash digest;
  std::vector<SharedBytes> bodies;
};
/// Answer to NeedBodies: a body is invalid on every correct node, so the proposer is faulty.
struct BadBodiesInput {
  Hash digest;
};
/// The records of this Persist are durable.
struct PersistedInput {
  PersistId id;
};
/// A height is executed and its result is stored.
struct AppliedInput {
  Height height;
  Bytes header;  ///< canonical header
  Hash header_hash;
  /// The change of validators that this height fixed, if any. The new epoch begins L + 1 heights
  /// later (E1).
  std::optional<crypto::EpochRecord> next_epoch{};
};
/// The store has flushed block, state and certificate up to this height, so the log may be cut
/// (L2).
struct FlushedInput {
  Height height;
};
/// The driver has started or ended the search for a snapshot (J2). While the search is under way,
/// the engine fetches no blocks, because the node will restart from the snapshot. `certificate` is
/// set when a snapshot is chosen. It is the verified certificate of the snapshot's header or of a
/// later one, and h moves there before the state is complete.
struct TransferInput {
  bool under_way = false;
  std::optional<crypto::ExecCertificate> certificate{};
  Bytes header{};  ///< canonical header of the certificate
};
/// Blocks that the driver read from the store for a peer. Answer to ReadBlocks.
struct BlocksReadInput {
  ReplicaId peer = 0;               ///< as ReadBlocks named it
  std::vector<SharedBytes> blocks;  ///< canonical SyncBlock
};

/// Raft: the operator wants `target` to become leader (R7). Only a leader accepts this. It then
/// proposes nothing until `target` leads or one election timeout has passed.
struct TransferLeadershipInput {
  ReplicaId target = 0;
};

/// A peer sent a message of a later epoch, so it has all blocks of this epoch and can be asked for
/// them. It need not be a validator of this epoch. A false claim costs only one unanswered FETCH.
struct PeerAheadInput {
  ReplicaId peer = 0;
};

/// The network has a further node, which observes. Its ReplicaId is the next free one.
struct ObserverAddedInput {};

using Input =
    std::variant<TickInput, DeliverInput, ProposeInput, BodiesInput, BadBodiesInput, PersistedInput,
                 AppliedInput, FlushedInput, TransferInput, BlocksReadInput,
                 TransferLeadershipInput, PeerAheadInput, ObserverAddedInput>;

// ------------------------------------------------------------------ epochs (E1-E5)

/// The start of any epoch after the first. Body of the log's EPOCH record. All records behind it
/// belong to the new epoch.
struct EpochStart {
  crypto::EpochRecord epoch;
  Bytes header;                         ///< header of the last height of the previous epoch
  crypto::ExecCertificate certificate;  ///< of that header, signed by the previous validators

  FIELDS(EpochStart){
      FIELD(epoch, "EPOCH record of the epoch that begins"),
      FIELD(header, at_most(1024), "canonical header of the last height of the epoch before"),
      FIELD(certificate, "of that header, by the set that ended"),
  };
};

// ------------------------------------------------------------------ effects

/// Send to one replica, or to all other validators if `to` is empty.
struct Send {
  std::optional<ReplicaId> to;
  MessageClass message_class{};
  SharedBytes bytes;  ///< canonical Envelope
};
/// Write records to the log. When they are durable, the driver first sends `then_send` and then
/// gives PersistedInput. Messages that depend on the records belong in `then_send`, so that they
/// cannot be sent too early (L1).
struct Persist {
  PersistId id;
  std::vector<LogRecord> writes;
  std::vector<Send> then_send;
};
/// The engine needs the bodies of a batch. The driver takes them from `inline_bodies`, which came
/// with the message, from its pool or from peers. It answers with BodiesInput or BadBodiesInput.
struct NeedBodies {
  Hash digest;
  Height height;
  std::vector<TxHash> transactions;
  ReplicaId ask_first = 0;
  std::vector<SharedBytes> inline_bodies;
  bool is_decided = false;  ///< a quorum has accepted this batch
};
/// A height is decided and must be executed. Heights come in ascending order, each once per run.
struct Commit {
  Height height;
  Hash digest;
  SharedBytes batch;  ///< canonical Batch; null for the null batch
  std::vector<SharedBytes> bodies;
  /// Set if the block came with its certificate. Execution must then produce the certified header.
  /// If it does not, the replica has DIVERGED (N7).
  std::optional<crypto::ExecCertificate> certificate;
};
/// A height is executed and certified, and its certificate is durable. The driver acknowledges
/// clients and stores the certificate with the block.
struct Certified {
  crypto::ExecCertificate certificate;
};
/// A peer needs blocks. The driver reads certified blocks from height `first` on, up to `bytes_max`
/// bytes, and answers with BlocksReadInput.
struct ReadBlocks {
  ReplicaId peer = 0;
  Epoch epoch;  ///< epoch of the request; later blocks are not read
  Height first;
  std::uint32_t bytes_max = 0;
  std::uint32_t count_max = 32;  ///< maximum number of blocks
};
/// This replica has executed the last height of the epoch, and its certificate is durable. This
/// engine decides nothing more. The driver writes the EPOCH record, creates the engine of the next
/// epoch and destroys this one. PastEpoch answers peers that are still in this epoch (E4).
struct EpochEnded {
  EpochStart next;
};
/// Older log segments are no longer needed (L2). The driver begins a new segment with `snapshot`.
struct CutLog {
  LogRecord snapshot;
};
/// A peer sent what no correct node sends: disconnect and ban it.
struct BanPeer {
  ReplicaId peer = 0;
  std::string reason;
};
/// A view was entered (V8), or this replica leads a new term of Raft. Batches of older views may
/// never be executed. The driver may propose their transactions again, except those in `proposed`.
struct ViewEntered {
  View view;
  std::vector<TxHash> proposed;  ///< transactions with which the view began, as far as known
};
/// The engine stops voting. The driver raises an alarm and keeps the evidence.
struct Stop {
  enum class Kind : std::uint8_t { diverged = 1, halt = 2, rolled_back = 3 } kind{};
  std::string reason;
};
constexpr auto enum_names(Stop::Kind) {
  return std::array<std::string_view, 4>{"", "diverged", "halt", "rolled_back"};
}

using Effect = std::variant<Send, Persist, NeedBodies, Commit, Certified, ReadBlocks, CutLog,
                            BanPeer, ViewEntered, EpochEnded, Stop>;
using Effects = std::vector<Effect>;

// ------------------------------------------------------------------ refusals and status

/// Why an engine refused an input. A refusal is a normal result of the protocol, not an error.
enum class RejectReason : std::uint8_t {
  none = 0,
  stale_view,
  future_view,
  inactive,
  outside_window,
  not_primary,
  not_member,
  bad_digest,
  bad_time,
  bad_content,
  duplicate,
  equivocation,
  bad_certificate,
  already_decided,
  not_wanted,
  stopped,
};
constexpr auto enum_names(RejectReason) {
  return std::array<std::string_view, 16>{
      "none",        "stale_view",   "future_view",     "inactive",        "outside_window",
      "not_primary", "not_member",   "bad_digest",      "bad_time",        "bad_content",
      "duplicate",   "equivocation", "bad_certificate", "already_decided", "not_wanted",
      "stopped"};
}
struct CheckResult {
  bool accepted = true;
  RejectReason reason = RejectReason::none;

  static CheckResult accept() { return {}; }
  static CheckResult reject(RejectReason why) { return {false, why}; }
};

struct Status {
  Epoch epoch;
  View view;
  bool active = false;  ///< false in a view change, if stopped, and for observers
  View view_change;     ///< view of the newest VIEW-CHANGE sent; 0 = none
  bool stopped = false;
  std::optional<ReplicaId> leader;  ///< primary (PBFT) or leader (Raft), if known
  bool is_leader = false;
  Height certified;     ///< h: newest height whose ExecCert is durable
  Height executed;      ///< last_exec
  Height highest_seen;  ///< newest height proposed or certified that was seen
  View voted_view{};    ///< position of the last durable vote (for HELLO, L5)
  Height voted_height{};
  std::optional<Height> epoch_last{};  ///< A - 1 while a change of validators is pending
  bool silent = false;  ///< the log is in a later epoch: follows blocks, signs nothing (E5)
  /// Clock for the timeouts of the primary. It stands still while only EXECs are missing, and
  /// during gaps between ticks (V1, V9). The driver stamps admitted transactions with it.
  Tick request_clock{};
};

/// Evidence against a validator: two signed messages that no correct validator sends together (N8).
/// They have the same epoch, type, view and height, but different digests. The epoch's public keys
/// suffice to check it.
struct Equivocation {
  crypto::ObjectType type{};
  Epoch epoch;
  ValidatorIndex signer = 0;
  Bytes first_body;  ///< signed bodies: canonical Vote, ExecVote or NewView
  Bytes second_body;
  Signature first_signature;
  Signature second_signature;

  NAMED_FIELDS(Equivocation, "Contradiction"){
      FIELD(type, "what was signed: pre_prepare, prepare, commit, exec, new_view, raft_entry"),
      FIELD(epoch, "epoch of the signer"),
      FIELD(signer, "validator index"),
      FIELD(first_body, at_most(64 * 1024), "signed body"),
      FIELD(second_body, at_most(64 * 1024),
            "signed body that no correct validator signs after the first"),
      FIELD(first_signature, "over first_body"),
      FIELD(second_signature, "over second_body"),
  };
};

// ------------------------------------------------------------------ the engine

struct EngineConfig {
  ChainId chain_id;
  crypto::EpochRecord epoch;
  /// How the epoch began; none for the first epoch. start->epoch equals `epoch`.
  std::optional<EpochStart> start{};
  /// A change of validators that was fixed at or below `executed` and has not begun there.
  std::optional<crypto::EpochRecord> next_epoch{};
  /// Index of this node among the validators; kObserver if it does not vote.
  ValidatorIndex self = kObserver;
  /// True if the log is already in a later epoch than the store (E5). The engine then signs nothing
  /// and follows the certified blocks like an observer. The log accepts no more records of this
  /// epoch, and older ones may have been cut, so the engine does not know all its votes.
  bool silent = false;
  std::size_t observer_count = 0;
  /// Position of this node among the observers, from 0 (J1). None for a validator.
  std::optional<std::size_t> observer_rank{};
  const crypto::Signer* signer = nullptr;  ///< null if `self` does not vote; outlives the engine
  const crypto::Verifier* verifier = nullptr;  ///< outlives the engine
  std::uint64_t drift_max_ms = 500;  ///< B3: how far a proposal may be ahead of the own clock
  std::uint64_t proposal_age_max_ms = 10'000;  ///< B3: how far it may be behind
  std::uint32_t inline_body_bytes_max = 256 * 1024;
  /// L6: stop on a valid signature of this node that its log does not contain, because the log was
  /// rolled back or copied. False only for the simulator's twins, which are copies on purpose.
  bool stops_when_copied = true;
  /// V9: every timer is base * 2^k, at most timer_max_ms.
  struct Timers {
    std::uint64_t request_ms = 1000;   ///< T_req
    std::uint64_t commit_ms = 1000;    ///< T_commit
    std::uint64_t new_view_ms = 1000;  ///< T0
    std::uint64_t heartbeat_ms = 500;  ///< T_hb
    std::uint64_t timer_max_ms = 20'000;
    /// Raft R6: a follower begins an election after a random time in [t, 2t) without a message of a
    /// leader, with t = election_ms * 2^k. It grants no vote within election_ms of such a message.
    std::uint64_t election_ms = 300;
    std::uint64_t append_ms = 50;  ///< Raft: the leader's heartbeat
  };
  Timers timers = {};
  std::uint64_t seed = 0;  ///< of Raft's election timeouts; must differ per node and start
};

/// The fields of a header that the engine needs. The ledger defines the format of headers, so the
/// caller provides the HeaderReader.
struct HeaderFacts {
  Epoch epoch;
  Height height;
  Hash header_hash;
  Hash batch_digest;
  Hash parent_hash{};          ///< links a block to the certificate of a later height
  Height epoch_last_height{};  ///< A - 1 if a change is pending at this height, else 0
};
using HeaderReader = std::function<Result<HeaderFacts>(BytesView canonical_header)>;

inline constexpr std::uint32_t kLaterHeadersMax = 1024;  ///< the largest window (kLogWindowMax)

/// A certified block for a node that lacks it (J1).
struct SyncBlock {
  Version<1> version;
  Bytes header;  ///< canonical header
  crypto::ExecCertificate certificate;
  Bytes batch;  ///< canonical Batch; empty for the null batch
  std::vector<Bytes> bodies;
  /// Empty if the certificate belongs to this height. Otherwise these are the headers of the
  /// following heights, each with the hash of its parent, and the certificate belongs to the last
  /// one (N6).
  std::vector<Bytes> later_headers;

  FIELDS(SyncBlock){
      FIELD(header, at_most(1024), "canonical header"),
      FIELD(certificate, "ExecCert of the header, or of the last of later_headers"),
      FIELD(batch, at_most(512 * 1024), "canonical batch; empty for the null batch"),
      FIELD(bodies, list_of_bytes(kBatchTransactionsMax, 256 * 1024),
            "transactions in batch order"),
      FIELD(later_headers, list_of_bytes(kLaterHeadersMax, 1024),
            "headers of the heights after this one up to the certificate's"),
  };
};

class Engine {
 public:
  virtual ~Engine() = default;
  /// Processes one input and appends its effects in the order in which they must happen.
  virtual CheckResult step(Input input, Effects& effects) = 0;
  /// False if step() would refuse this message for its window, its view or a filled place, whatever
  /// its signature. The caller then skips the signature check (M2).
  virtual bool wants(const Unverified& message) const = 0;
  /// True for a vote whose quorum is complete without it once the own vote, which is being written,
  /// is durable. The caller may drop it (N8).
  virtual bool is_surplus(const Unverified& message) const = 0;
  virtual Status status() const = 0;
  /// Evidence against validators that contradicted themselves, at most one entry per signer and
  /// type (N8).
  virtual const std::vector<Equivocation>& evidence() const = 0;
  /// How often the engine took rare branches.
  virtual const ProbeCounts& coverage_counters() const = 0;
  /// True if the engine leads, is active, and has room in the window and below the limit W.
  virtual bool can_propose() const = 0;
  /// ASSERTs the engine's invariants. The simulator calls it after every step.
  virtual void check_invariants() const = 0;
};

/// Creates a PBFT engine from the records that the log replay found. `executed` is the store's
/// height and `executed_header_hash` the hash of its header. The constructor restores the state.
/// The first TickInput produces the first effects: stored messages to send again, and heights to
/// execute again (L3).
std::unique_ptr<Engine> make_pbft_engine(const EngineConfig& config, HeaderReader header_reader,
                                         std::vector<LogRecord> log, Height executed,
                                         Hash executed_header_hash);
/// The same for Raft. Requires: config.epoch.consensus_kind == raft.
std::unique_ptr<Engine> make_raft_engine(const EngineConfig& config, HeaderReader header_reader,
                                         std::vector<LogRecord> log, Height executed,
                                         Hash executed_header_hash);
/// The engine of config.epoch.consensus_kind.
std::unique_ptr<Engine> make_engine(const EngineConfig& config, HeaderReader header_reader,
                                    std::vector<LogRecord> log, Height executed,
                                    Hash executed_header_hash);

}  // namespace baolian::consensus
