/// Accepts transactions that clients have already signed (POST /v1/transactions).
///
/// Systems of an institution, such as a department or a terminal server, may have a gateway or
/// agent key of their own. They sign up to 1,000 operations with one signature. Their node checks
/// the bytes, distributes them, and answers each call when all its transactions are certified. It
/// stores nothing: the same bytes execute only once, however often they are sent.
///
/// Transactions for which the pool has no room wait in a queue, in the order of arrival. Otherwise
/// the clients that retry most often would win (docs/spec/api.md, Limits).
#pragma once

#include <atomic>
#include <condition_variable>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

#include "ledger/chain/chain.h"
#include "node/runtime/submit/transaction_messages.h"

namespace baolian::node {

/// Bounds:    operations that wait for a certificate, and bytes in the queue. Beyond either limit
///            transactions are refused with Errc::busy.
/// Threads:   safe for concurrent use. `Done` runs on the thread that reports certified heights, on
///            the queue's own thread, on a thread of the pool, or on the one that calls submit() or
///            stop().
class SubmissionQueue {
 public:
  struct Config {
    std::size_t waiting_max = 200'000;              ///< operations without a known outcome
    std::size_t line_bytes_max = 16 * 1024 * 1024;  ///< total size of queued transactions
    std::uint64_t answer_ms = 20'000;               ///< latest time at which a call is answered
  };
  struct Ports {
    /// Checks a canonical transaction and admits it to the pool: Replica::submit.
    std::function<void(Bytes, std::function<void(Result<TxHash>)>)> send;
    /// Whether the sender is a member that this node serves with these operations.
    std::function<bool(const ledger::TransactionBody&)> serves;
    std::function<std::uint64_t()> now_ms;  ///< steady
  };
  using Done = std::function<void(TransactionOutcomes)>;

  SubmissionQueue(Config config, Ports ports, const ledger::Chain& chain);
  ~SubmissionQueue();
  void start();
  /// Answers all open calls; transactions without an outcome are reported as open.
  void stop();

  /// Calls `done` once, when the outcome of the last transaction is known. Refused ones have
  /// - an error of ledger::check_transaction,
  /// - Errc::not_authorized: the sender is not a member of this institution, or
  /// - Errc::busy: the queue is full, or the transaction was still queued when the call had to be
  ///   answered. The client can send the same bytes again later.
  void submit(std::vector<Bytes> transactions, Done done);
  /// All heights up to this one are executed and certified. Called in order of heights.
  void on_certified(Height height);

 private:
  /// A call that is not answered yet.
  struct Call {
    TransactionOutcomes outcomes;
    std::size_t open = 0;
    std::uint64_t answer_at_ms = 0;
    Done done;
  };
  using CallPtr = std::shared_ptr<Call>;
  struct Waiting {
    CallPtr call;
    std::size_t place = 0;
    std::size_t operations = 0;
    bool is_in_line = false;
  };
  /// A transaction that is not admitted to the pool yet.
  struct Candidate {
    TxHash hash;
    CallPtr call;
    std::size_t place = 0;
    std::shared_ptr<const Bytes> bytes;
    std::uint64_t ticket = 0;  ///< place in the queue, lowest first; 0: never queued
  };

  using WaitingMap = std::multimap<TxHash, Waiting>;

  void submit_one(const CallPtr& call, std::size_t place, Bytes transaction);
  void send(const Candidate& candidate);
  void on_sent(const Candidate& candidate, Height sent_at, const Result<TxHash>& sent);
  bool line_up(Candidate candidate);
  std::vector<Candidate> take_from_line();
  bool may_go_on() const;
  std::vector<CallPtr> take_late(std::uint64_t now_ms);
  WaitingMap::iterator find(const Candidate& candidate);
  void refuse(const Candidate& candidate, Errc why);
  bool wait_for(const TxHash& hash, Waiting waiting);
  void settle_one(WaitingMap::iterator at, const TransactionOutcome& outcome,
                  std::vector<CallPtr>& whole);
  void settle(const TxHash& hash, const TransactionOutcome& outcome, std::vector<CallPtr>& whole);
  void find_executed(const TxHash& hash, const TxId& id);
  void run();
  static void answer(const std::vector<CallPtr>& calls);

  Config config_;
  Ports ports_;
  const ledger::Chain& chain_;
  std::mutex mutex_;
  std::condition_variable wake_;
  WaitingMap waiting_;
  std::size_t waiting_operations_ = 0;
  std::map<std::uint64_t, Candidate> line_;  // by ticket
  std::uint64_t next_ticket_ = 1;
  std::size_t line_bytes_ = 0;
  bool has_room_ = true;             ///< the pool refused nothing since the last certified height
  std::atomic<Height> certified_{};  ///< the last of on_certified(); read without the mutex
  std::size_t sent_of_line_ = 0;     ///< taken from the queue; the pool has not answered yet
  bool stopping_ = false;
  std::thread thread_;
};

}  // namespace baolian::node
