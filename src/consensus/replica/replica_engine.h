/// The parts that PBFT and Raft share (N4-N9, S1-S3, L1-L6, J1). A decided height is logged,
/// executed in order, signed with EXEC and certified. The engine also exchanges missing blocks and
/// messages with peers, replays and cuts the log, and ends an epoch. PBFT (pbft/engine.h) and Raft
/// (raft/engine.h) add how a height is decided.
#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "consensus/engine.h"
#include "consensus/messages.h"
#include "consensus/records.h"
#include "consensus/replica/log_tail.h"
#include "consensus/replica/slots.h"
#include "core/seeded_bug.h"

namespace baolian::consensus {

inline constexpr std::uint64_t kHeartbeatMs = 100;  ///< S1: leader, or while a height is unfinished
inline constexpr std::uint64_t kIdleStatusMs = 1000;  ///< S1: others
inline constexpr std::uint64_t kHelpGapMs = 80;       ///< S6: between two answers to a peer
inline constexpr std::uint64_t kReadGapMs = 5;        ///< between two reads of blocks for a peer
inline constexpr std::uint64_t kBehindMs = 50;  ///< a late replica asks for blocks after this time
inline constexpr std::uint64_t kBlocksTimeoutMs = 500;  ///< after this time another peer is asked
inline constexpr std::uint64_t kBodiesRetryMs = 100;    ///< between FETCHes of a batch's bodies
inline constexpr std::uint64_t kParkedFetchMs = 1000;  ///< how long a FETCH of a future block waits
inline constexpr std::uint32_t kReplyBytes = 1024 * 1024;
inline constexpr std::uint64_t kReplyBytesHard = 3'500'000;

/// The position of the replica.
struct Position {
  View view;            ///< view (PBFT) or term (Raft)
  bool active = false;  ///< takes part in `view`
  Height certified;     ///< h: newest height whose ExecCert is durable; may exceed `executed`
  Height executed;      ///< last_exec
  Hash executed_hash;   ///< header hash of `executed`; zeros if not known
  Height delivered;     ///< last height handed to execution
  Height certifying;    ///< newest height whose certificate is in the log, perhaps not yet durable
  Height change_known;  ///< changes of validators fixed up to this height are known
  Height highest_seen;
  View voted_view;  ///< position of the last durable vote
  Height voted_height;
};

/// State of a peer. Its size is fixed, except for the progress list in `status`, which the window
/// bounds.
struct Peer {
  std::optional<StatusBody> status;
  Tick status_at;
  std::optional<Tick> helped_at;
  struct ParkedFetch {
    std::uint64_t request = 0;
    Height first;
    Tick since;
  };
  std::optional<ParkedFetch> parked;   ///< FETCH of blocks that are not certified yet
  std::optional<ParkedFetch> reading;  ///< FETCH for which the driver reads blocks
  std::optional<Tick> read_at;
  std::optional<Tick> bodies_at;        ///< last answer to FetchBodies
  std::optional<Tick> batches_at;       ///< last answer to FetchBatch
  std::optional<Tick> view_changes_at;  ///< start of the interval for view_changes_served
  std::size_t view_changes_served = 0;
  bool is_ahead = false;  ///< in a later epoch
};

/// The state of fetching blocks. At most one FETCH of blocks is open.
struct BlockFetch {
  bool open = false;
  bool eager = false;   ///< the last answer was useful, so ask again immediately
  bool paused = false;  ///< a snapshot is being fetched (J2)
  std::uint64_t request = 0;
  Height first;               ///< first requested height
  std::set<ReplicaId> asked;  ///< peers that were asked with this request number
  ReplicaId source = 0;
  std::size_t observers_asked = 0;  ///< selects the next observer
  Tick sent_at;
  Height taken_through;                ///< last height in the last answer
  std::optional<Tick> behind_since{};  ///< since when only peers have the next height
  Height behind_at;
};

inline bool is_signed_by(const crypto::Signatures& signatures, ValidatorIndex validator) {
  return std::any_of(signatures.begin(), signatures.end(),
                     [&](const auto& s) { return s.validator == validator; });
}

inline std::size_t total_size_bytes(const std::vector<SharedBytes>& bodies) {
  std::size_t size = 0;
  for (const SharedBytes& body : bodies) size += body->size();
  return size;
}

/// The end of the epoch, if a change of validators is pending (E3).
struct EpochEnding {
  std::optional<Height> last_height;        ///< A - 1
  std::optional<crypto::EpochRecord> next;  ///< set when execution reaches the change
  bool announced = false;                   ///< EpochEnded was emitted
};

/// The part of an engine that does not depend on how heights are decided. A derived class calls
/// recover() at the end of its constructor and decide() when a height is decided. It implements the
/// virtual functions below.
///
/// Bounds:      Slots as described in slots.h. Peers, votes and evidence have fixed size.
/// Invariants:  (1) h, executed and delivered never decrease, and executed <= delivered.
///              (2) Batch and bodies of a logged decision are complete.
///              (3) An own EXEC is signed only above h and only for a header that this replica has
///                  computed.
/// Ownership:   Owns its values. Signer and verifier of the config must outlive it.
/// Threads:     Creates none. Calls must not overlap.
/// Persistence: By Persist effects only. Messages that depend on a record leave in its then_send
///              (L1).
class ReplicaEngine : public Engine {
 public:
  CheckResult step(Input input, Effects& effects) final;
  bool wants(const Unverified& message) const final;
  bool is_surplus(const Unverified& message) const final;
  Status status() const override;
  const std::vector<Equivocation>& evidence() const final { return evidence_; }
  const ProbeCounts& coverage_counters() const final { return probes_; }
  void check_invariants() const override;

 protected:
  /// Called when the records staged with it are durable.
  using Completion = std::function<void()>;

  ReplicaEngine(const EngineConfig& config, HeaderReader header_reader, Height executed,
                Hash executed_header_hash);
  void recover(const std::vector<LogRecord>& log);

  // ---------------------------------------------------------------- implemented by the protocol

  /// Handles a message of a kind that only this protocol uses.
  virtual CheckResult on_message(const Verified& message) = 0;
  /// Engine::wants() for all kinds except EXEC.
  virtual bool wants_message(const Envelope&) const { return true; }
  virtual CheckResult on_propose(ProposeInput& input) = 0;
  /// Handles a REPLY, or a FETCH, of a kind that only this protocol uses.
  virtual CheckResult on_protocol_reply(ReplicaId from, Reply& reply);
  virtual CheckResult on_protocol_fetch(ReplicaId from, const Fetch& fetch);
  /// Called with each tick: pass_time() before the common timers, on_time() after them.
  virtual void pass_time(Tick now) = 0;
  virtual void on_time() = 0;
  /// Called with the first tick. Sends stored messages again and continues what the restart
  /// interrupted (L3).
  virtual void resume() = 0;
  /// True for the primary or leader.
  virtual bool leads() const = 0;
  /// Batch and bodies of `digest` are complete. May be called again for the same digest.
  virtual void on_complete_content(Slot& slot, const Hash& digest) = 0;
  /// The driver reported invalid bodies for `digest`, which is not decided. Returns false if a
  /// quorum has accepted this digest. Valid bodies must exist then, and they are fetched again.
  virtual bool on_impossible_content(Slot& slot, const Hash& digest) = 0;
  /// Writes the record of a decision by votes, if the protocol needs one. Returns the new state of
  /// the decision.
  virtual Decision::State log_votes(Slot& slot, Content& content) = 0;
  /// A certified block with this digest arrived for a height whose decision is not logged yet.
  virtual void before_certified_block(Slot& slot, const Hash& digest);
  /// Called for each STATUS, before it replaces the previous one of its sender.
  virtual void on_peer_status(ReplicaId peer, const StatusBody& status);
  /// The operator wants another leader (R7).
  virtual CheckResult on_transfer(const TransferLeadershipInput& input);
  /// Called at the end of each step, before its records and messages leave.
  virtual void finish_step() {}
  /// The state that a decision must reach before its height is executed.
  virtual Decision::State executable_from() const { return Decision::State::logged; }
  /// Sends the protocol's part of S3 to S5 to a peer that makes no progress.
  virtual void help_more(ReplicaId peer, const StatusBody& status) = 0;
  virtual View newest_view_change() const { return {}; }
  virtual void on_executed() {}
  /// high_mark() rose from `from`, by execution or by a certificate.
  virtual void on_window_moved(Height from);
  /// h rose from `from`.
  virtual void on_certified(Height from);
  /// Replays a log record of a type that only this protocol writes.
  virtual Result<void> replay_own(const LogRecord& record) = 0;
  /// Sets the protocol's fields of SNAPSHOT. The records in it come from tail_.
  virtual void fill_snapshot(Snapshot&) const {}
  virtual Result<void> replay_snapshot_fields(const Snapshot&) { return ok(); }

  // ---------------------------------------------------------------- replica_engine.cpp

  /// Writes a record that belongs to a height. `completion` is called when it is durable.
  void stage(RecordType type, Bytes body, Height height, Completion completion);
  /// Writes a record that no cut removes, for example evidence (N8). Nothing waits for it.
  void stage_kept(RecordType type, Bytes body);
  void stage_record(LogRecord record, Completion completion);
  void stop(Stop::Kind kind, std::string reason);
  CheckResult malformed(ReplicaId from, const Error& error);
  SharedBytes make_message(MessageKind kind, Bytes body, const Signature& signature) const;
  OwnMessage sign_message(MessageKind kind, crypto::ObjectType type, Bytes body) const;
  void send(std::optional<ReplicaId> to, MessageClass message_class, SharedBytes bytes);
  void keep_evidence(Equivocation evidence);
  /// Counts an own vote that has become durable, and notes its position for HELLO (L5).
  void count_own(OwnMessage& message, VoteTable& votes, const Hash& digest, View view,
                 Height height);
  /// True if this node votes in this epoch.
  bool is_validator() const { return config_.self != kObserver && !config_.silent; }
  std::size_t validator_count() const { return config_.epoch.validators.size(); }
  std::size_t weak_quorum() const { return crypto::Quorum{validator_count()}.weak_quorum(); }
  Height low_mark() const { return std::min(at_.certified, at_.executed); }
  /// H: the highest height on which this replica may vote.
  Height high_mark() const {
    return std::min(window_base() + config_.epoch.log_window, last_votable());
  }
  /// The height below the window: h.
  virtual Height window_base() const { return at_.certified; }
  /// No votes are allowed above this height: A - 1, or a safe lower height while A is not known
  /// (E2).
  Height last_votable() const;
  std::uint64_t keep_ahead() const { return 2ULL * config_.epoch.log_window + 32; }
  void note_seen(Height height) { at_.highest_seen = std::max(at_.highest_seen, height); }
  /// A - 1, once an executed block or a certified header has shown it.
  std::optional<Height> epoch_last() const { return ending_.last_height; }
  /// Removes slots that no rule needs: those at or below min(h, executed), and those of certified
  /// heights far above `executed`, which are fetched again as blocks. Heights in the own log stay.
  void prune();

  // ---------------------------------------------------------------- contents.cpp

  void add_batch(Slot& slot, Content& content, SharedBytes batch, std::vector<TxHash> transactions,
                 ReplicaId source);
  void need_bodies(const Slot& slot, Content& content, std::vector<SharedBytes> inline_bodies);
  void on_content(Slot& slot, const Hash& digest);
  CheckResult store_vote(VoteTable& table, const Envelope& envelope, crypto::ObjectType type,
                         const Hash& digest, const Bytes& body);
  void fetch_batch(const Slot& slot, Content& content);
  Result<std::vector<TxHash>> check_batch(BytesView batch, Height height, const Hash& digest) const;

  // ---------------------------------------------------------------- execution.cpp

  void decide(Slot& slot, const Hash& digest, std::optional<crypto::VoteCertificate> certificate);
  /// The last height before this epoch.
  Height epoch_base() const { return {config_.epoch.first_height.value - 1}; }
  void on_decision_durable(Height height, const SharedCertificate& certificate);
  void deliver();
  void send_exec(Slot& slot);
  void check_exec_certificate(Slot& slot);
  void take_certificate(SharedCertificate certificate);

  // ---------------------------------------------------------------- catch_up.cpp, status.cpp

  SharedBytes make_fetch(decltype(Fetch::what) what, std::uint64_t request) const;
  void send_reply(ReplicaId to, Reply reply) {
    send_reply(to, MessageClass::sync, std::move(reply));
  }
  void send_reply(ReplicaId to, MessageClass message_class, Reply reply);
  /// True if a valid own signature that is missing in the log must stop this replica (L6).
  bool looks_for_copies() const { return is_validator() && config_.stops_when_copied; }
  bool knows_own_exec(const crypto::ExecCertificate& certificate) const;
  StatusBody own_status() const;
  bool anything_open() const;

  // ---------------------------------------------------------------- recovery.cpp

  Result<void> replay(const LogRecord& record);
  Result<OwnMessage> own_message(Bytes bytes) const;
  Content& recover_content(Slot& slot, const Hash& digest, Bytes&& batch,
                           std::vector<Bytes>&& bodies);

  struct Staged {
    Effects* effects = nullptr;
    std::vector<LogRecord> writes;
    std::vector<Send> sends;
    std::vector<Completion> completions;
  };
  struct Run {
    bool started = false;
    bool stopped = false;
    Tick now;
    TimeMs wall;
    std::optional<Tick> status_at;
    std::optional<Tick> oldest_request;  ///< see TickInput::oldest_request
    std::uint64_t next_request = 1;
    PersistId next_persist{1};
    std::optional<Error> log_error;                  ///< the log cannot be replayed: stop
    std::optional<Stopped> stopped_before;           ///< STOPPED was in the log: stay stopped
    std::vector<crypto::ExecCertificate> recovered;  ///< announced again with the first tick
  };

  EngineConfig config_;
  HeaderReader read_header_;
  std::size_t quorum_;
  Position at_;
  Run run_;
  Slots slots_;
  LogTail tail_;
  Staged out_;
  std::vector<Peer> peers_;
  SharedCertificate newest_certificate_;  ///< certificate of h; null before the first
  std::vector<Equivocation> evidence_;
  ProbeCounts probes_;

 private:
  // replica_engine.cpp
  CheckResult dispatch(Input& input);
  CheckResult on_tick(const TickInput& input);
  CheckResult on_deliver(const Verified& message);
  CheckResult on_persisted(const PersistedInput& input);
  CheckResult on_flushed(const FlushedInput& input);
  void flush_staged();

  // contents.cpp
  CheckResult on_bodies(BodiesInput& input);
  CheckResult on_bad_bodies(const BadBodiesInput& input);
  CheckResult serve_bodies(ReplicaId peer, const Fetch& fetch, const FetchBodies& what);
  CheckResult serve_batch(ReplicaId peer, const FetchBatch& what);
  void fetch_bodies_if_due();
  std::optional<ReplicaId> bodies_source(const Slot& slot, const Content& content) const;
  CheckResult on_reply_bodies(ReplicaId from, ReplyBodies& reply);
  CheckResult on_reply_batch(ReplicaId from, ReplyBatch& reply);

  // execution.cpp
  void log_decision(Slot& slot);
  CheckResult on_applied(AppliedInput& input);
  CheckResult on_state_transfer(TransferInput& input);
  CheckResult judge_exec(const crypto::ExecVote& vote) const;
  bool wants_exec(const Envelope& envelope) const;
  CheckResult on_exec(const Verified& message);
  void advance_certified(const SharedCertificate& certificate);
  void announce(Slot& slot);
  bool agrees_with_certificate(const Slot& slot);
  void note_certified_header(BytesView header);
  void end_epoch_if_due();
  void window_moved(Height from);

  // status.cpp
  void send_status_if_due();
  CheckResult on_status(const Verified& message);
  void help(ReplicaId peer, const StatusBody& status);

  // catch_up.cpp
  CheckResult on_fetch(const Verified& message);
  void serve_parked();
  CheckResult on_blocks_read(BlocksReadInput& input);
  CheckResult on_reply(const Verified& message);
  CheckResult on_reply_blocks(ReplicaId from, std::uint64_t request, ReplyBlocks& reply);
  CheckResult on_reply_certificate(ReplicaId from, ReplyCertificate& reply);
  void take_block(ReplicaId from, SyncBlock& block, const HeaderFacts& facts);
  Result<HeaderFacts> check_block(const SyncBlock& block) const;
  void fetch_blocks_if_due();
  bool has_enough_to_execute() const { return at_.delivered >= at_.executed + keep_ahead() / 2; }
  CheckResult on_peer_ahead(const PeerAheadInput& input);
  bool has_peer_ahead() const;
  bool may_serve(ReplicaId id) const;
  std::optional<ReplicaId> next_source(ReplicaId first) const;
  void ask_next_observer();
  Height highest_served_elsewhere() const;

  // recovery.cpp
  Result<Height> replay_exec_sent(BytesView body);
  Result<Height> replay_exec_cert(BytesView body);
  Result<Height> replay_block(BytesView body);
  Result<void> replay_snapshot(BytesView body);
  Result<void> replay_kept(const LogRecord& record);
  void recover_certified(const SharedCertificate& certificate);
  void start();
  LogRecord make_snapshot() const;

  std::map<PersistId, std::vector<Completion>> persisting_;
  EpochEnding ending_;
  BlockFetch fetch_;
};

}  // namespace baolian::consensus
