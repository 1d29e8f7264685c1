/// The routes of an insurer's payment orders (docs/integrate/api.md).
#pragma once

#include "node/claims/insurer/payments/claim_answers.h"

namespace baolian::node::v1 {

struct ListPayments {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/payments",
      /// With amounts, `height` names the block at which the list was read.
      /// `amounts=0` leaves out the amounts, and records no access. `limit` selects the newest
      /// payments; without it, the answer has all. See the [states](../spec/claims.md#payments) and
      /// [held orders](../spec/adapters.md#held-orders). A person's repayment has the state
      /// `returned` and a negative amount, and is listed only without the filter `state`.
      /// `may_be_paid` means that the bank's outcome is unknown.
      .summary = "Payment orders of this insurer.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::auditor},
      .retry = Retry::runs_again,
      .records_access = true,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::uint64_t, from_ms, "ordered at this time or later"),
      (std::optional<std::uint64_t>, to_ms, "ordered before this time"),
      (std::optional<bool>, amounts, "shows the amounts, and records the access; default: 1"),
      (bool, payees, "adds who gets the money; for adjusters"),
      (std::optional<std::uint64_t>, limit, "the newest so many orders; default: all",
       .is_positive = true),
      (std::optional<std::uint64_t>, after, "`next` of the page before"),
      (std::optional<std::string>, state, "only orders in this state"),
      (std::optional<ClaimId>, claim, "only the orders of this claim"));
  RECORD(Out,
      (std::vector<NamedPayment>, payments, "of this page, the oldest first"),
      (std::optional<TimeMs>, older_to_ms, "the same as `next`"),
      (std::optional<TimeMs>, next, "`after` of the page with older orders; null at the end"),
      (Omitted<Height>, height, "with amounts: the block at which the list was read"),
      (Omitted<Height>, access_height, "the block that records the access"));
};

struct SendPayments {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/payments/send",
      /// Sends all unpaid orders at once, without the pause between attempts.
      .summary = "Sends all payment orders that are not paid to the payment service now.",
      .roles = {Role::claims_adjuster},
      .retry = Retry::kept_answer,
  };
  using In = NoInputs;
  RECORD(Out, (std::uint64_t, sent, "how many orders"));
};

struct RecordPaymentOutcome {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/payments/outcome",
      /// Give the bank's `reference`, or `unpaid`; or `returned` with the payment's `reference`.
      /// A reference that is booked already needs `accept`.
      .summary = "Records whether the bank has paid a waiting order, or that a transfer came back.",
      .roles = {Role::claims_adjuster},
      .retry = Retry::kept_answer,
  };
  RECORD(In,
      (ClaimId, claim, "its id", .is_required = true),
      (std::uint64_t, decision, "its number", .is_required = true, .is_positive = true,
       .max = UINT16_MAX),
      (std::string, reference, "the bank's, of the payment; at most 128 bytes"),
      (bool, unpaid, "the bank has not paid"),
      (bool, returned, "the transfer with this reference came back"),
      (std::string, reason, "why it came back; at most 256 bytes"),
      (std::optional<std::string>, accept,
       "the `fingerprint` of the refusal, once a person has seen its facts"));
  using Out = ShownPayment;
};

}  // namespace baolian::node::v1
