/// What an insurer's node keeps of a payment (claims/payment_outbox.h).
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
  static constexpr std::string_view kTypeName = "PaymentInstruction";
  static constexpr std::uint32_t kPayeeBytesMax = 128;
  static constexpr std::uint32_t kCurrencyBytesMax = 8;
  Hash decision;  ///< id of the decision; idempotency key
  PayeeKind kind = PayeeKind::person;
  std::string payee;         ///< person id as known to the insurer, or name of an institution
  std::uint64_t amount = 0;  ///< minor units of the currency; above 0
  std::string currency;      ///< code, for example CNY

  static constexpr auto fields() {
    return field_list(
        field("decision", &PaymentInstruction::decision, "id of the decision: idempotency key"),
        field("kind", &PaymentInstruction::kind, "what the payee is"),
        field("payee", &PaymentInstruction::payee, between(1, kPayeeBytesMax),
              "person id, or name of the institution"),
        field("amount", &PaymentInstruction::amount, "minor units"),
        field("currency", &PaymentInstruction::currency, between(1, kCurrencyBytesMax),
              "currency code"));
  }
  friend bool operator==(const PaymentInstruction&, const PaymentInstruction&) = default;
};

enum class PaymentOutcome : std::uint8_t { paid = 1, refused = 2 };
constexpr auto enum_names(PaymentOutcome) {
  return std::array<std::string_view, 3>{"", "paid", "refused"};
}

struct PaymentAnswer {
  static constexpr std::string_view kTypeName = "PaymentAnswer";
  static constexpr std::uint32_t kReferenceBytesMax = 128;
  static constexpr std::uint32_t kReasonBytesMax = 256;
  PaymentOutcome outcome = PaymentOutcome::refused;
  std::string reference;  ///< assigned by the service; empty if refused
  std::string reason;     ///< of a refusal; may contain personal data, never logged
  TimeMs at;              ///< time of the payment or refusal, by the service's clock

  static constexpr auto fields() {
    return field_list(
        field("outcome", &PaymentAnswer::outcome, "paid or refused"),
        field("reference", &PaymentAnswer::reference, at_most(kReferenceBytesMax),
              "the service's reference of a payment"),
        field("reason", &PaymentAnswer::reason, at_most(kReasonBytesMax), "of a refusal"),
        field("at", &PaymentAnswer::at, "by the service's clock, ms"));
  }
  friend bool operator==(const PaymentAnswer&, const PaymentAnswer&) = default;
};

enum class PaymentState : std::uint8_t {
  ordered = 1,  ///< stored; the service may have been asked
  refused = 2,  ///< by the last answer; repeated after a pause
  paid = 3,     ///< has a reference; claims.pay may not be certified
  posted = 4,   ///< claims.pay is certified
};
constexpr auto enum_names(PaymentState) {
  return std::array<std::string_view, 5>{"", "ordered", "refused", "paid", "posted"};
}

/// Identifies a person: stored only sealed, never logged.
struct PaymentOrder {
  static constexpr std::string_view kTypeName = "PaymentOrder";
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
  std::optional<PaymentAnswer> answer;  ///< of the service, once paid
  Salt reference_salt;                  ///< for claims.pay's commitment to the reference

  static constexpr auto fields() {
    return field_list(
        field("version", &PaymentOrder::version, "format version"),
        field("instruction", &PaymentOrder::instruction, "what the service is asked to pay"),
        field("claim", &PaymentOrder::claim, "claim of the decision"),
        field("number", &PaymentOrder::number, "number of the decision in its claim"),
        field("state", &PaymentOrder::state, "how far it is"),
        field("ordered_at", &PaymentOrder::ordered_at, "when it was taken here, ms"),
        field("attempts", &PaymentOrder::attempts, "instructions sent, as far as durable"),
        field("next_attempt", &PaymentOrder::next_attempt, "not before, ms; 0: at once"),
        field("last_reason", &PaymentOrder::last_reason, at_most(PaymentAnswer::kReasonBytesMax),
              "of the last refusal"),
        field("answer", &PaymentOrder::answer, "of the payment, once paid"),
        field("reference_salt", &PaymentOrder::reference_salt,
              "drawn when paid, so that claims.pay says the same after a restart"));
  }
};

}  // namespace baolian::node
