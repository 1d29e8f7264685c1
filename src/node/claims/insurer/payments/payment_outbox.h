/// The insurer's durable outbox of payments. An order is stored before the payment service is
/// asked. It is repeated until it is paid, and claims.pay is repeated until the chain has it.
///
/// The payment service pays an order only once, because the decision's id is its idempotency key.
/// No order is lost, because it stays open until claims.pay is certified.
///
///   ordered <-> refused -> paid -> posted -> returned, and a new order follows
///                       -> cancelled
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "claims/next_steps.h"
#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "node/claims/insurer/payments/payment_service.h"
#include "node/runtime/scheduling/backoff.h"
#include "node/runtime/scheduling/reconciler.h"

namespace baolian::node {

/// Why an order is not sent.
enum class Hold : std::uint8_t {
  none,
  bill_corrected,  ///< and not decided again yet
  money_kept,
  payee_dead,
  payee_changed,   ///< and the order may have been paid to the earlier one
  unreadable,      ///< this node lacks what it needs for the check
  paused,          ///< the node is recovering, and may lack a payee
  overpayment,     ///< an open case says that the claim pays too much
  possible_death,  ///< a task says so, or the register of deaths is not checked
  payee_minor,
  task,      ///< of another kind
  returned,  ///< the transfer before it came back, and no adjuster has answered
  no_bank,   ///< the service cannot pay this payee
};
constexpr auto enum_names(Hold) {
  return std::to_array<std::string_view>(
      {"none", "bill_corrected", "money_kept", "payee_dead", "payee_changed", "unreadable",
       "paused", "overpayment", "possible_death", "payee_minor", "task", "returned", "no_bank"});
}

/// PaymentAnswer::reason of an unpaid order that the insurer then paid in another way.
inline constexpr const char* kPaidOutside = "paid outside the network";

/// What bill and payee say about an order now.
struct OrderCheck {
  Hold hold = Hold::none;
  std::string payee{};  ///< another one, who gets an order that is known to be unpaid; or empty
  std::string task{};   ///< id of a task that holds the claim's orders; or empty
};

/// What an adjuster has learned from the bank.
struct StatedOutcome {
  std::string reference{};  ///< of the payment; empty if nothing was paid
  MemberId member{};
  bool may_follow_refusal = false;  ///< staff may have paid an order that is known to be unpaid
  bool is_paid_outside = false;     ///< see kPaidOutside
};

/// Invariants:  (1) an order is durable before its first instruction is sent  (2) reference and
///              salt of a payment are durable before on_paid is called  (3) the first reference is
///              final  (4) a payment and a return are committed with their entries of the journal.
/// Threads:     work() on one thread, which calls the service and on_paid without holding a lock;
///              the rest on any. The service may answer on any thread, even after this object's
///              end.
/// Persistence: rows of the local store. Only orders that are not posted are in memory.
class PaymentOutbox {
 public:
  struct Config {
    Backoff backoff{};                      ///< after refusals
    std::uint64_t answer_wait_ms = 10'000;  ///< pause before an unanswered instruction is repeated
    std::size_t sends_at_once = 64;         ///< instructions per call of work()
    /// Whether the payment may be sent now: the node has caught up, the chain has no payment, and
    /// the decision was not voided. Null: always.
    std::function<bool(const PaymentOrder&)> is_owed = nullptr;
    /// Called on the service's thread when an answer waits for work().
    std::function<void()> on_answer = [] {};
    /// Asked before each attempt. Null: all orders are sent as they are.
    std::function<OrderCheck(const PaymentOrder&)> check = nullptr;
    /// Told by work() when the number of held orders has changed.
    std::function<void(std::size_t)> on_held = [](std::size_t) {};
    /// Told the id after rebuild().
    std::function<void(const Hash&)> on_rebuilt = [](const Hash&) {};
    /// Told when an order that follows a return is made or closed, which the chain does not show.
    /// It must not call this object.
    std::function<void(const ClaimId&)> on_return_changed = [](const ClaimId&) {};
    /// The node's last loss of data. An order that follows a return may have been paid before it,
    /// and lost with that data.
    TimeMs restored_at{};
  };
  using OnPaid = std::function<void(const PaymentOrder&)>;
  using Clock = std::function<TimeMs()>;
  /// Gets the hold that the order's last check found. It must not call this object.
  using OrderFilter = bool (*)(const PaymentOrder&, Hold);
  /// From this attempt on, an order that is not paid is a problem for staff.
  static constexpr std::uint32_t kFailingAttempts = 3;

  /// `store` and `service` outlive this object. The first work() reports orders that were paid and
  /// not posted. Returns: the errors of LocalStore::scan().
  static Result<std::unique_ptr<PaymentOutbox>> open(const LocalStore& store,
                                                     PaymentService& service, Clock clock,
                                                     const Config& config);

  /// Stores an order with the given instruction, claim and number; a later work() syncs and sends
  /// it. An existing order of this decision stays unchanged. Returns: Errc::bad_argument (see
  /// check_instruction); Errc::request_conflict if the existing order has another instruction.
  /// `may_repeat`: this node may have sent the order before, and lost it with its data.
  Result<void> order(const PaymentOrder& order, bool may_repeat = false);

  /// Processes answers, passes paid and cancelled orders to `on_paid`, and sends those that are
  /// due. One pass of the controller `payments`, so that many orders share a commit.
  Next work(TimeMs now, const OnPaid& on_paid);

  /// What the next attempt would find.
  OrderCheck check(const PaymentOrder& order) const;

  /// Ends the pause of all orders that are not paid. Returns how many of them are not held.
  std::size_t send_now();

  /// Takes `part` off an order. With nothing left, it is cancelled.
  /// Returns: Errc::busy unless the order is known to be unpaid and has that much.
  Result<void> lower(const Hash& decision, std::uint64_t part);

  /// Sends an order to another payee. Returns false unless it is known to be unpaid.
  bool readdress(const Hash& decision, const std::string& payee);

  /// Records what the bank says about an order without an answer. Returns: Errc::busy while the
  /// service has the order; Errc::request_conflict if another outcome is known; Errc::not_found.
  Result<void> record_outcome(const Hash& id, const StatedOutcome& stated);

  /// Reverses the decision's payment with this reference, and makes the order that follows it. A
  /// repetition changes nothing. Returns: Errc::request_conflict if there is no such payment;
  /// Errc::busy until it is posted; Errc::not_found.
  Result<void> record_return(const Hash& decision, const StatedOutcome& stated, std::string reason);

  /// Marks an order as posted, so that it is not reported again. Does nothing if it already is.
  /// Returns: Errc::not_found; Errc::bad_argument if it is open.
  Result<void> posted(const Hash& decision);

  /// How far the decision's first order is on its way to the chain.
  claims::PaymentFact fact_of(const Hash& decision) const;
  /// Stores as posted what the chain shows as paid, so that lists stay complete after a loss. Ends
  /// an open order of the decision.
  void rebuild(PaymentOrder order);

  /// The current order of a decision, posted or not. Returns: Errc::not_found; the errors of
  /// LocalStore::get().
  Result<PaymentOrder> find(const Hash& decision) const;
  /// Orders that are not posted, ascending by decision.
  std::vector<PaymentOrder> open_orders() const;
  /// Of the orders that are neither paid nor cancelled, those that pass the filter, ascending.
  std::vector<Hash> open_ids(OrderFilter filter, const std::optional<Hash>& after,
                             std::size_t limit) const;
  /// One of those.
  std::optional<PaymentOrder> open_order(const Hash& id, OrderFilter filter) const;

  struct Page {
    std::vector<PaymentOrder> orders;  ///< the oldest first
    bool has_older = false;
  };
  /// The newest `limit` orders from `from` on and before `to`, and others of the same time as the
  /// oldest of them. Returns: as find().
  Result<Page> newest(TimeMs from, TimeMs to, std::size_t limit) const;

 private:
  struct Answered {
    Hash decision;
    PaymentAnswer answer;
    /// Of a recall: the order's attempts then. Its refusal says nothing about later ones.
    std::optional<std::uint32_t> recalled_at{};
    std::optional<MemberId> stated_by{};  ///< none: the service has answered
  };
  /// What one call of work() has to do.
  struct Round {
    std::vector<PaymentInstruction> instructions;
    std::vector<std::pair<Hash, std::uint32_t>> recalls;  ///< with the attempts so far
    std::vector<Hash> changed;
    std::size_t held = 0;
  };
  /// Shared with the callbacks given to the service, which may outlive this object.
  struct Inbox {
    std::mutex mutex;
    std::deque<Answered> answers;
  };

  PaymentOutbox(const LocalStore& store, PaymentService& service, Clock clock,
                const Config& config);
  void take_answers(TimeMs now);
  void take(const Answered& answered, TimeMs now, Changes& changes);
  void close(const Hash& id, Changes& changes);
  Result<PaymentOrder> with_attempts(Result<std::optional<PaymentOrder>> stored) const;
  Hold hold_of(const Hash& id) const;
  void send_due(TimeMs now);
  Next next_pass(TimeMs now);
  TimeMs attempt(PaymentOrder& order, TimeMs now, Round& round);
  TimeMs hold(PaymentOrder& order, TimeMs now, Round& round);
  PaymentService::Done to_inbox(const Hash& decision,
                                std::optional<std::uint32_t> recalled_at) const;
  std::uint64_t pause_without_answer_ms(std::uint32_t attempts) const;

  const LocalStore& store_;
  PaymentService& service_;
  const Clock clock_;
  const Config config_;
  const std::shared_ptr<Inbox> inbox_ = std::make_shared<Inbox>();
  mutable std::mutex mutex_;
  std::map<Hash, PaymentOrder> open_;  ///< not posted
  std::map<Hash, TimeMs> due_;         ///< the next check of those that are not paid
  std::deque<Hash> unannounced_;       ///< closed; on_paid not called since the start
  std::set<Hash> never_sent_;  ///< made since the start; `attempts` of others may be too low
  std::map<Hash, Hold> held_;  ///< at their last check
  std::size_t told_held_ = 0;  ///< work() only
  TimeMs last_pass_;           ///< work() only
};

}  // namespace baolian::node
