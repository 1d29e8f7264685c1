/// The service that carries out an insurer's payments: a bank, or a treasury system connected to
/// one. The durable outbox (payment_outbox.h) needs its interface to be asynchronous and
/// idempotent.
///
/// The embedded service moves no money, so it pays only test persons. It has its own controller,
/// queue and table. Refusals, late answers and crashes therefore occur between it and the outbox as
/// with an external service.
#pragma once

#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "node/claims/common/journal.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/store/payment_order.h"

namespace baolian::node {

/// Returns: Errc::bad_argument if payee or currency is empty, too long or not UTF-8, or if the
/// amount is zero. The text names the field but not its value.
Result<void> check_instruction(const PaymentInstruction& instruction);

/// Interface to a payment service.
class PaymentService {
 public:
  using Done = std::function<void(PaymentAnswer)>;

  virtual ~PaymentService() = default;

  /// Requests a payment; does not block. For a decision that was already paid, returns the first
  /// reference and pays nothing. Refuses a decision that was paid with another payee, amount or
  /// currency. After a refusal nothing was paid, and a later instruction may succeed.
  ///
  /// `done` is called on any thread, at most once. Without an answer, for example after a crash,
  /// the caller must repeat the instruction.
  virtual void instruct(const PaymentInstruction& instruction, Done done) = 0;

  /// Finds out what came of the earlier instructions, stops one that is still open, and never pays.
  /// A refusal means that none was paid or will be. A service that cannot tell gives no answer.
  virtual void recall(const Hash& /*decision*/, const Done& /*done*/) {}

  /// Whether an instruction for this decision waits or is being carried out.
  virtual bool is_busy_with(const Hash& /*decision*/) const { return false; }

  /// Whether it can pay this payee at all, and can tell what came of such an order.
  virtual bool serves(std::string_view /*payee*/) const { return true; }
  /// From which its payments are booked.
  virtual JournalAccount account() const { return JournalAccount::bank; }
};

/// Whether the reference has the form that the embedded service gives.
bool is_embedded_reference(std::string_view reference);

/// One payment of the embedded service. It was made if and only if kEmbeddedPayments has a row for
/// it, which is the JSON form of this type (ledger/json.h).
struct EmbeddedPayment {
  Version<1> version;
  PaymentInstruction instruction;
  std::string reference;
  TimeMs paid_at;

  FIELDS(EmbeddedPayment){
      FIELD(instruction, "what was paid"),
      FIELD(reference, between(1, PaymentAnswer::kReferenceBytesMax), "the service's reference"),
      FIELD(paid_at, "when it was stored, ms"),
  };
};

/// Stores the payment durably before it answers. After a crash in between, the next
/// instruction gets the same reference.
///
/// For tests by operators, two files in its directory change its behaviour:
///   refuse     the next payment is refused with the text of this file as the reason; the file is
///              removed durably before the answer
///   delay_ms   a decimal number of milliseconds by which answers are delayed while the file
///              exists; at most one day; any other text means no delay
///
/// Bounds:   kWaitingMax instructions and delayed answers; more instructions are dropped.
/// Threads:  instruct() on any thread; `done` on the controller's, without a lock held.
/// Lifetime: like a crash, a stop leaves open instructions unanswered.
class EmbeddedPaymentService final : public PaymentService {
 public:
  static constexpr std::size_t kWaitingMax = 10'000;

  /// Creates the directory; its parent must exist. Moves the payments that earlier releases kept
  /// there into the store, which outlives this object. `clock` gives the time of payments.
  /// Returns: Errc::io_failed, Errc::store_corrupt.
  static Result<std::unique_ptr<EmbeddedPaymentService>> open(Reconciler& reconciler,
                                                              const LocalStore& store,
                                                              std::string directory,
                                                              std::function<TimeMs()> clock);
  EmbeddedPaymentService(const EmbeddedPaymentService&) = delete;
  EmbeddedPaymentService& operator=(const EmbeddedPaymentService&) = delete;

  void instruct(const PaymentInstruction& instruction, Done done) override;
  void recall(const Hash& decision, const Done& done) override;
  bool serves(std::string_view payee) const override;
  JournalAccount account() const override { return JournalAccount::test_bank; }
  /// What recall() answers; nullopt if the row cannot be read.
  std::optional<PaymentAnswer> look_up(const Hash& decision) const;

 private:
  using Instant = std::chrono::steady_clock::time_point;
  struct Request {
    PaymentInstruction instruction;
    Done done;
    bool is_recall = false;
  };
  struct LateAnswer {
    PaymentAnswer answer;
    Done done;
  };

  EmbeddedPaymentService(Reconciler& reconciler, const LocalStore& store, std::string directory,
                         std::function<TimeMs()> clock);
  Next run_once();
  /// nullopt if its effects could not be stored.
  std::optional<PaymentAnswer> carry_out(const PaymentInstruction& instruction);
  PaymentAnswer answer_known(const PaymentInstruction& instruction, std::string_view row) const;
  Result<PaymentAnswer> pay(const PaymentInstruction& instruction) const;
  std::chrono::milliseconds delay() const;
  PaymentAnswer refusal(std::string reason) const;

  const LocalStore& store_;
  const std::string directory_;
  const std::function<TimeMs()> clock_;
  std::mutex mutex_;
  std::deque<Request> requests_;
  std::multimap<Instant, LateAnswer> late_;
  /// One queue for all decisions: a recall must not overtake an instruction.
  Task task_;
};

}  // namespace baolian::node
