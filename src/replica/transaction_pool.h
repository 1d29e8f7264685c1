/// Checked transactions that wait for execution, and recently executed ones (RULES.md B2, V1, X3,
/// X4).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <unordered_map>
#include <vector>

#include "replica/pool_shares.h"
#include "replica/ports.h"

namespace baolian::node {

/// Transaction bodies by hash, in order of arrival.
///
/// Bounds:      admitted transactions are limited in count, operations and bytes to what was
///              executed in the last T_req / 2, but at least two full batches; above that admit()
///              returns Errc::busy. This institution may fill what was executed of its own
///              transactions in that time, but at least an equal part of two full batches, or
///              least_of_own while it sends more than is executed. Other nodes must find room in
///              time for what is admitted here, or they would suspect the primary (RULES.md V1).
///              The engine's window bounds pinned transactions and committed ones of other nodes;
///              count and bytes bound the recently executed ones.
/// Invariants:  an admitted transaction leaves only by execution, or if a new epoch makes it too
///              heavy. The primary proposes all of them,
///              even expired ones and those that execution will reject (V1); otherwise a client
///              could make correct nodes suspect a correct primary. A pinned transaction leaves
///              with the height of its batch if that height was executed without it; the node that
///              admitted it pushes it again.
/// Ownership:   owns its entries, shares the bodies.   Threads: the driver's.
class TransactionPool {
 public:
  struct Limits {
    PoolLoad least = {10'000, 20'000, 4 * 1024 * 1024};  ///< two full batches
    /// Upper bound at any speed of execution; limits memory.
    PoolLoad most = {200'000, 400'000, 64 * 1024 * 1024};
    /// Lower bound for this institution while it sends more than is executed.
    PoolLoad least_of_own = {1'000, 1'000, 256 * 1024};
    std::uint64_t rate_window_ms = 500;  ///< T_req / 2
    std::size_t origins = 1;             ///< nodes that may push, including this one
    std::size_t recent_transactions_max = 20'000;
    std::size_t recent_bytes_max = 16 * 1024 * 1024;
    std::uint64_t push_again_ms = 500;  ///< T_req / 2; doubles with each push
    std::uint64_t push_again_max_ms = 8'000;
  };
  /// What one batch may hold (RULES.md M3).
  struct BatchLimits {
    std::size_t transactions_max = 5'000;
    std::size_t operations_max = 10'000;
    std::size_t bytes_max = 2 * 1024 * 1024;
    std::uint64_t weight_max = 50'000;  ///< key writes; block_weight_max of the epoch
  };

  TransactionPool() : TransactionPool(Limits{}) {}
  explicit TransactionPool(Limits limits) : limits_(limits), admitted_(limits.origins) {}
  /// A further node may push.
  void add_origin() {
    ++limits_.origins;
    admitted_.add_origin();
  }

  /// Advances the time by which the rate of execution is measured. `now` never decreases.
  void on_tick(Tick now);
  /// Current limit of admitted transactions.
  PoolLoad bound() const { return bound_within(executed_, limits_.least, limits_.most); }
  /// Whether a transaction of this size and origin would fit, if it had one operation.
  bool has_room(Origin origin, std::size_t size_bytes) const {
    return has_room_for(origin, {1, 1, size_bytes});
  }
  /// What was executed in one window of rate_window_ms: the larger of the current and previous
  /// window.
  PoolLoad executed_lately() const { return bound_within(executed_, {}, kUnbounded); }

  /// Returns: Errc::busy if the pool or this origin's share is full; Errc::already_exists if the
  /// transaction waits here or was executed recently. `request_clock` is the engine's current one
  /// (consensus::Status).
  Result<void> admit(CheckedTransaction transaction, Origin origin, Tick now,
                     Tick request_clock = {});
  /// Keeps a body that the batch at this height lists. Pinned bodies do not count against the
  /// limits and are not proposed while they are in a slot.
  void pin(CheckedTransaction transaction, Height height, Tick now, Tick request_clock = {});
  /// Admits a pinned transaction that this origin pushed or submitted too, so that it stays until
  /// it is executed. Returns false if there is no room for it.
  bool adopt(const TxHash& hash, Origin origin);
  /// Marks a transaction as listed by the batch at this height; without a height, as listed by a
  /// batch that this node supports, which keeps a pinned transaction until it is executed.
  void mark_in_slot(const TxHash& hash, Height height = kUntilExecuted);
  /// Marks a transaction as committed: it is not proposed or pushed any more and does not count
  /// against the primary's timeout (V1). If another node pushed it, it also frees that node's
  /// share, because this node may be behind with execution while others are not.
  void mark_committed(const TxHash& hash);
  /// Makes all transactions that are not committed proposable again, because a view change may have
  /// dropped their batches.
  void release_slots();
  /// Releases the slots, weighs the transactions again and removes those that are too heavy now.
  void begin_epoch(const crypto::EpochRecord& epoch);
  /// Removes an executed transaction and keeps its body for a while among the recent ones.
  void on_executed(const TxHash& hash, SharedBytes body);
  /// Removes pinned bodies whose last batch is at this height or below and that were not executed.
  void drop_pinned(Height executed);

  /// True if the transaction waits here or was executed recently.
  bool knows(const TxHash& hash) const;
  bool was_executed(const TxHash& hash) const { return recent_.contains(hash); }
  /// The body, waiting or recent; null if unknown.
  SharedBytes find(const TxHash& hash) const;
  /// The checked transaction, if it waits here.
  const CheckedTransaction* find_waiting(const TxHash& hash) const;

  struct Selection {
    std::vector<TxHash> hashes;
    std::vector<SharedBytes> bodies;
    bool full = false;  ///< the next waiting transaction did not fit
  };
  /// Selects transactions that are in no slot, as many as a batch may hold. Takes the oldest of
  /// each origin in turn (X3), starting with the origin whose transaction has waited longest.
  /// Changes nothing.
  Selection select(const BatchLimits& limits) const;
  /// True if a batch of waiting transactions would be full.
  bool has_full_batch(const BatchLimits& limits) const;
  std::size_t proposable_operations() const { return proposable_load_.operations; }
  bool has_proposable() const { return proposable_load_.transactions > 0; }
  bool are_all_proposable_reads() const {
    return proposable_reads_ == proposable_load_.transactions;
  }
  /// The number of nodes from which they came.
  std::size_t proposable_origins() const { return proposable_.size(); }
  /// When the oldest proposable transaction arrived.
  std::optional<Tick> oldest_proposable() const;
  /// A new engine starts its own request clock: every transaction waits since `now` on it.
  void restart_request_clock(Tick now);
  /// The request clock at the arrival of the oldest transaction that is not committed (V1).
  std::optional<Tick> oldest_request() const;

  /// A view was entered: its primary may lack any waiting transaction and has T_req from `now` on
  /// (V1).
  void restart_pushes(Tick now);
  /// Bodies that are due to be pushed to all validators again, up to `bytes_max`. Schedules their
  /// next push.
  std::vector<SharedBytes> take_due_pushes(Tick now, std::size_t bytes_max);

  std::size_t size() const { return entries_.size(); }
  std::size_t size_bytes() const { return admitted_.total().bytes; }
  std::size_t operation_count() const { return admitted_.total().operations; }

 private:
  static constexpr PoolLoad kUnbounded = {SIZE_MAX, SIZE_MAX, SIZE_MAX};
  static constexpr Height kUntilExecuted{UINT64_MAX};
  /// Load of executed transactions, without pinned ones.
  struct Executed {
    PoolLoad now;     ///< in the current window
    PoolLoad before;  ///< in the previous window
  };
  static PoolLoad bound_within(const Executed& executed, const PoolLoad& least,
                               const PoolLoad& most);
  PoolLoad own_bound() const;
  bool has_room_for(Origin origin, const PoolLoad& load) const;
  struct Entry {
    CheckedTransaction transaction;
    Origin origin = kOwnOrigin;
    std::uint64_t arrival = 0;
    Tick arrived_at;
    Tick request_clock;
    bool in_slot = false;
    bool counted = true;  ///< counts against the limits
    bool pinned = false;  ///< came with a batch; does not count against the limits
    Height pinned_for{};  ///< last height whose batch lists it
    std::uint64_t push_after_ms = 0;
    Tick push_at{};
  };
  Entry& insert(CheckedTransaction transaction, Origin origin, Tick now, Tick request_clock);
  void make_proposable(Entry& entry);
  void schedule_push(Entry& entry, Tick now, std::uint64_t after_ms);
  void leave_queue(Entry& entry);
  void erase(const TxHash& hash);

  Limits limits_;
  std::unordered_map<TxHash, Entry, FixedBytesHash> entries_;         // never iterated for order
  std::map<std::uint64_t, TxHash> open_;                              // by arrival; not committed
  std::map<Origin, std::map<std::uint64_t, TxHash>> proposable_;      // by arrival; in no slot
  std::map<std::pair<std::uint64_t, std::uint64_t>, TxHash> pushes_;  // by (push_at, arrival)
  std::set<std::pair<Height, TxHash>> pinned_;                        // by Entry::pinned_for
  std::unordered_map<TxHash, SharedBytes, FixedBytesHash> recent_;
  std::deque<TxHash> recent_order_;
  std::size_t recent_bytes_ = 0;
  std::uint64_t next_arrival_ = 0;
  PoolShares admitted_;    // entries that count
  Executed executed_;      // by all origins
  Executed own_executed_;  // by this institution
  Tick window_began_;
  bool own_refused_ = false;         ///< in the current window
  bool own_refused_before_ = false;  ///< in the previous window
  PoolLoad proposable_load_;
  std::uint64_t proposable_weight_ = 0;
  std::size_t proposable_reads_ = 0;  ///< transactions
};

}  // namespace baolian::node
