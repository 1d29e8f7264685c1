/// What an insurer's node keeps of a payment (claims/payments/payment_outbox.h).
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "contracts/claims/decision_operations.h"
#include "core/codec.h"
#include "core/ids.h"

namespace baolian::node {

using contracts::PayeeKind;

/// A payment to be made. Identifies a person: never logged, stored only sealed.
struct PaymentInstruction {
  static constexpr std::uint32_t kPayeeBytesMax = 128;
  static constexpr std::uint32_t kCurrencyBytesMax = 8;
  Hash decision;  ///< id of the order: that of its decision, unless a transfer came back
  PayeeKind kind = PayeeKind::person;
  std::string payee;         ///< person id as known to the insurer, or name of an institution
  std::uint64_t amount = 0;  ///< minor units of the currency; above 0
  std::string currency;      ///< code, for example CNY

  FIELDS(PaymentInstruction){
      FIELD(decision, "id of the decision: idempotency key"),
      FIELD(kind, "what the payee is"),
      FIELD(payee, between(1, kPayeeBytesMax), "person id, or name of the institution"),
      FIELD(amount, "minor units"),
      FIELD(currency, between(1, kCurrencyBytesMax), "currency code"),
  };
};

enum class PaymentOutcome : std::uint8_t { paid = 1, refused = 2 };
constexpr auto enum_names(PaymentOutcome) {
  return std::array<std::string_view, 3>{"", "paid", "refused"};
}

struct PaymentAnswer {
  static constexpr std::uint32_t kReferenceBytesMax = 128;
  static constexpr std::uint32_t kReasonBytesMax = 256;
  PaymentOutcome outcome = PaymentOutcome::refused;
  std::string reference;  ///< assigned by the service; empty if refused
  std::string reason;     ///< of a refusal; may contain personal data, never logged
  TimeMs at;              ///< time of the payment or refusal, by the service's clock

  FIELDS(PaymentAnswer){
      FIELD(outcome, "paid or refused"),
      FIELD(reference, at_most(kReferenceBytesMax), "the service's reference of a payment"),
      FIELD(reason, at_most(kReasonBytesMax), "of a refusal"),
      FIELD(at, "by the service's clock, ms"),
  };
};

enum class PaymentState : std::uint8_t {
  ordered = 1,    ///< stored; the service may have been asked
  refused = 2,    ///< by the last answer; repeated after a pause
  paid = 3,       ///< has a reference; claims.pay may not be certified
  posted = 4,     ///< paid, and claims.pay is certified
  cancelled = 5,  ///< lowered to 0; claims.pay closes it on the chain all the same
  returned = 6,   ///< the transfer came back. Never stored: a posted order that another follows
};
constexpr auto enum_names(PaymentState) {
  return std::to_array<std::string_view>(
      {"", "ordered", "refused", "paid", "posted", "cancelled", "returned"});
}

/// Identifies a person: stored only sealed, never logged.
struct PaymentOrder {
  Version<1> version;
  PaymentInstruction instruction;
  ClaimId claim;
  std::uint16_t number = 0;  ///< of the decision in its claim
  // The following fields are set by the outbox.
  PaymentState state = PaymentState::ordered;
  TimeMs ordered_at;
  std::uint32_t attempts = 0;           ///< instructions sent, as far as stored
  TimeMs next_attempt;                  ///< zero: immediately
  std::string last_reason;              ///< of the last refusal, as given by the service
  std::optional<PaymentAnswer> answer;  ///< of the service to the last instruction
  Salt reference_salt;                  ///< for claims.pay's commitment to the reference
  std::uint32_t earlier_returns = 0;    ///< transfers for this decision that came back

  bool is_open() const { return state == PaymentState::ordered || state == PaymentState::refused; }
  /// No instruction has been paid, and none is on its way.
  bool is_known_unpaid() const { return answer && answer->outcome == PaymentOutcome::refused; }

  FIELDS(PaymentOrder){
      FIELD(instruction, "what the service is asked to pay"),
      FIELD(claim, "claim of the decision"),
      FIELD(number, "number of the decision in its claim"),
      FIELD(state, "how far it is"),
      FIELD(ordered_at, "when it was taken here, ms"),
      FIELD(attempts, "instructions sent, as far as durable"),
      FIELD(next_attempt, "not before, ms; 0: at once"),
      FIELD(last_reason, at_most(PaymentAnswer::kReasonBytesMax), "of the last refusal"),
      FIELD(answer, "to the last instruction; once paid, that of the payment"),
      FIELD(reference_salt, "drawn when paid, so that claims.pay says the same after a restart"),
  };
  ADDED_FIELD(earlier_returns, "transfers for this decision that came back");
};

}  // namespace baolian::node
