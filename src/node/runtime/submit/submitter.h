/// Signs operations of this institution into transactions, sends them, and reports their outcomes
/// once they are certified.
///
/// Operations that wait while a transaction is made go into the next one together, up to 1,000
/// under one signature. An idle node therefore answers immediately, and a loaded one fills
/// transactions. Operations of one call stay together and in order, and so do calls of one signer.
///
/// The bytes of a transaction are sent again, unchanged, until its outcome is certified or
/// certified block time has passed its expiry.
#pragma once

#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "core/ids.h"
#include "core/mutex.h"
#include "core/result.h"
#include "crypto/signing.h"
#include "ledger/chain/chain.h"
#include "ledger/transaction.h"
#include "node/runtime/submit/outbox_record.h"
#include "node/runtime/submit/signing_pause.h"
#include "replica/chain_clock.h"

namespace baolian::node {

class Outbox;
struct OutboxPlace;

/// A certified operation.
struct OperationOutcome {
  RequestId request_id;
  TxId tx_id;
  std::uint16_t op_index = 0;
  Height height;
  std::uint32_t leaf = 0;
  TimeMs block_time;
  ledger::Receipt receipt;
};

class Submitter {
 public:
  struct Config {
    std::uint64_t expiry_ms = 60'000;   ///< time from signing to expiry
    std::size_t waiting_max = 100'000;  ///< operations that wait or are in flight
    /// How far a key's next nonce may be above its lowest unresolved one. Must be below the width
    /// of the nonce window (1,024), because a nonce below the window can never execute.
    std::size_t in_flight_max = 512;
    std::uint64_t answer_ms = 5'000;  ///< after the expiry; then the outcome is reported as unknown
    std::uint64_t resend_ms = 2'000;  ///< pause before the first resend; it doubles each time
    std::uint64_t resend_max_ms = 16'000;
    std::uint64_t unanswered_wait_ms = 20'000;  ///< of wait_for_unanswered()
    /// How long after a transaction's expiry its request ids are recognized, by block time.
    std::uint64_t request_ids_kept_ms = 30ULL * 24 * 3600 * 1000;
  };
  /// `send` admits a canonical transaction into the pool. It is called on the submitter's thread
  /// and in start(), never with a lock held; what it refuses is sent again. `clock` is the system's
  /// civil clock, `steady_ms` a monotonic one. `peer_warnings` may be empty; it reports problems
  /// between this node and its peers.
  struct Ports {
    std::function<Result<void>(Bytes)> send;
    std::function<TimeMs()> clock;
    std::function<std::uint64_t()> steady_ms;
    std::function<std::vector<std::string>()> peer_warnings = {};
  };
  /// Called exactly once, never with a lock held, on one of these threads: the one that reports
  /// certified heights, the submitter's own, or the caller of submit() or stop().
  using Done = std::function<void(Result<std::vector<OperationOutcome>>)>;

  Submitter(Config config, Ports ports, const ledger::Chain& chain, std::unique_ptr<Outbox> outbox);
  ~Submitter();

  /// Resends the open transactions of earlier runs and starts the thread.
  void start();
  void stop();

  /// Queues operations, to be signed by `signer` in one transaction. Requires: 1 to 1,000
  /// operations; `signer` outlives the submitter. `done` gets the outcomes in order, or
  /// - Errc::timed_out: certified block time has passed the expiry; they can no longer execute.
  /// - Errc::rejected: this machine's clock is so far ahead that the chain refuses the expiry.
  /// - Errc::not_certified: no certificate in time, or the node stops. The outcome is unknown;
  ///   query it by request id.
  /// - Errc::busy: too many operations wait; nothing was sent.
  /// - Errc::already_exists: a request id was used before; the first outcome is valid.
  /// - Errc::request_conflict: a request id was used before for a different request.
  /// - Errc::limit_exceeded: the operations do not fit into one transaction.
  void submit(const crypto::Signer& signer, std::vector<ledger::Operation> operations, Done done);
  /// Like submit(), but blocks until the outcome is known. Do not call it on the thread that
  /// reports certified heights: it would wait for itself.
  Result<std::vector<OperationOutcome>> submit_and_wait(const crypto::Signer& signer,
                                                        std::vector<ledger::Operation> operations);

  /// Whether a transaction without a caller has no outcome yet: one of an earlier run, or one whose
  /// caller got Errc::not_certified. Until then the state may lack a change that was asked for
  /// earlier, and a new transaction may overtake it. Also true while the node stops.
  bool has_unanswered() const;
  /// Waits until there is none. Not on the thread that reports certified heights. Returns:
  /// Errc::busy.
  Result<void> wait_for_unanswered();
  /// Waits for a condition on the chain's state, and tests it after each certified block. Returns
  /// false if it does not hold at `end`, or when the node stops. Not on the thread that reports
  /// certified heights.
  bool wait_until(const std::function<bool()>& holds, std::chrono::steady_clock::time_point end)
      EXCLUDES(mutex_);

  /// Declares the content of a request until end_request(). The outbox stores it with an operation
  /// that is sent under this id in the meantime. If the id was used for other content, submit() and
  /// outcome_of() return Errc::request_conflict.
  /// Returns: Errc::request_conflict if another open call has declared other content for the id.
  Result<void> begin_request(const RequestId& id, const RequestContent& content);
  /// Like begin_request(), for an operation that a person's device has signed. The content declared
  /// when the operation was prepared stays valid. The caller compares the operation with it.
  void begin_signed_request(const RequestId& id, const RequestContent& content);
  /// Must follow each begin. `is_prepared`: a person's device will sign the operation.
  void end_request(const RequestId& id, bool is_prepared);

  /// All heights up to this one are executed and certified. Called in order of heights.
  void on_certified(Height height);
  /// The certified outcome of an operation that this node sent under this request id.
  /// Returns: Errc::not_found for an unknown id, Errc::not_certified while the outcome is open,
  /// Errc::timed_out if it expired and can no longer execute, Errc::pruned if it may be in a block
  /// that this node never had (Chain::base()), Errc::request_conflict as for begin_request().
  Result<OperationOutcome> outcome_of(const RequestId& request) const;
  /// Operations by what became of them, since the start.
  struct Counts {
    std::uint64_t applied = 0;
    std::uint64_t rejected = 0;
    std::uint64_t expired = 0;
  };
  Counts counts() const;
  /// Known reasons why operations are not executed: a wrong clock, or peers that refuse this node.
  /// Shown by `node status` and in the log; errors of submit() include them.
  std::vector<std::string> warnings() const;

 private:
  using Instant = std::chrono::steady_clock::time_point;
  struct Job {
    const crypto::Signer* signer = nullptr;
    std::vector<ledger::Operation> operations;
    std::vector<RequestContent> contents;  ///< one per operation
    Done done;
    std::size_t size_bytes = 0;
    std::uint64_t weight = 0;  ///< declared key writes
    std::uint64_t arrival = 0;
    TimeMs give_up_at;
  };
  struct PendingCall {
    std::size_t first = 0;
    std::size_t count = 0;
    Done done;
  };
  struct InFlight {
    OutboxRecord record;
    TxHash hash;
    TimeMs give_up_at;               ///< by this machine's clock: then the calls are answered
    std::vector<PendingCall> parts;  ///< calls to answer; none for transactions of an earlier run
    std::uint64_t send_at_ms = 0;
    std::uint64_t send_after_ms = 0;
    std::optional<ChainClock::Reading> signed_at;  ///< none for transactions of an earlier run
  };
  /// Content declared for a request id.
  struct Asked {
    RequestContent content;
    std::size_t callers = 0;
    bool is_prepared = false;
    bool is_signed = false;  ///< a caller brings an operation signed by a person
  };
  /// A result to be reported when no lock is held.
  struct Answer {
    Done done;
    Result<std::vector<OperationOutcome>> result;
  };

  Result<void> accept(Job& job) EXCLUDES(mutex_);
  bool is_conflict(const RequestId& id, const OutboxPlace& earlier) const REQUIRES(mutex_);
  bool is_any_unanswered() const REQUIRES(mutex_);
  void run();
  std::optional<std::vector<Job>> wait_for_jobs();
  const PublicKey* next_sender(Instant now, Instant& until) REQUIRES(mutex_);
  bool may_sign(const PublicKey& sender) REQUIRES(mutex_);
  std::size_t calls_in_flight(const PublicKey& sender) const REQUIRES(mutex_);
  std::vector<Job> take_jobs(const PublicKey& sender) REQUIRES(mutex_);
  void send_jobs(std::vector<Job> jobs) EXCLUDES(mutex_);
  void add_flight(InFlight flight) REQUIRES(mutex_);
  InFlight remove_flight(std::map<TxId, InFlight>::iterator at) REQUIRES(mutex_);
  void send_due(std::uint64_t now_ms);
  std::vector<Answer> take_late(TimeMs now);
  Nonce next_nonce(const PublicKey& sender) REQUIRES(mutex_);
  std::vector<TxId> executed_up_to(Height height);
  void resolve(const TxId& id);
  void expire(TimeMs block_time);
  void release(const std::vector<PendingCall>& parts) REQUIRES(mutex_);
  void count(const Result<std::vector<OperationOutcome>>& outcomes, std::size_t operations);
  ChainClock::Reading read_clocks() const { return {ports_.clock(), ports_.steady_ms()}; }
  void compare_clocks(const ledger::Header& header);
  Error expired_error() const;
  Error uncertified_error() const;
  std::optional<Error> refused_for_clock(const ledger::Receipt& receipt) const;
  Result<std::vector<OperationOutcome>> read_outcomes(const TxId& id) const;
  Error never_executed(const OutboxPlace& place) const;
  void forget_hidden() EXCLUDES(mutex_);
  void compact_outbox_if_due() EXCLUDES(mutex_);

  Config config_;
  Ports ports_;
  const ledger::Chain& chain_;
  std::unique_ptr<Outbox> outbox_;  // only the submitter's thread changes it
  mutable Mutex mutex_;
  ConditionVariable wake_;
  ConditionVariable resolved_;  // for wait_for_unanswered() and wait_until()
  std::uint64_t blocks_seen_ GUARDED_BY(mutex_) = 0;
  std::map<PublicKey, std::deque<Job>> waiting_ GUARDED_BY(mutex_);
  std::set<RequestId> unsent_ GUARDED_BY(mutex_);  // of jobs that are not in the outbox yet
  std::map<RequestId, Asked> asked_ GUARDED_BY(mutex_);
  std::deque<RequestId> prepared_
      GUARDED_BY(mutex_);  // ids in asked_ that were prepared, oldest first
  std::size_t waiting_operations_ GUARDED_BY(mutex_) =
      0;  // queued, or in flight with a caller that waits
  std::uint64_t next_arrival_ GUARDED_BY(mutex_) = 0;
  std::map<TxId, InFlight> in_flight_ GUARDED_BY(mutex_);
  std::map<PublicKey, std::set<Nonce>> unresolved_ GUARDED_BY(mutex_);
  std::map<PublicKey, Nonce> nonces_ GUARDED_BY(mutex_);
  std::map<PublicKey, SigningPause> pauses_ GUARDED_BY(mutex_);
  Counts counts_ GUARDED_BY(mutex_);
  Height reported_ GUARDED_BY(mutex_);  // outcomes up to this height are reported
  ChainClock chain_clock_;
  TimeMs newest_time_;               // of the newest certified block; reporting thread only
  std::uint64_t batch_read_ms_ = 0;  // by steady_ms; reporting thread only
  bool stopping_ GUARDED_BY(mutex_) = false;
  std::thread thread_;
};

}  // namespace baolian::node
