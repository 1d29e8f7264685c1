/// The routes of the monthly accounts (docs/spec/counter.md).
#pragma once

#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

inline constexpr Roles kAccountants = {Role::claims_adjuster, Role::compliance, Role::data_officer};

RECORD(MonthlyAccount,
    (InstitutionId, institution, "the other side"),
    (std::string, institution_name, "as on the chain"),
    (std::string, month, "such as 2027-03"),
    (OneOf<"insurer|hospital">, side, "what this institution is"),
    (std::optional<std::int64_t>, sum_fen,
     "what the insurer owes; negative: what the hospital owes; null: not known"),
    (std::uint32_t, entries, "number of its decisions"),
    (bool, we_receive, "the other side must pay"),
    (OneOf<"open|due|overdue|settled">, state, "open: the month runs"),
    (TimeMs, due_ms, "it is overdue after this time"),
    (std::optional<TimeMs>, settled_ms, "time of the confirmation"),
    (std::optional<std::string>, settled_by_name, "the institution that confirmed it"),
    (std::optional<std::string>, reference, "the bank's number of the payment"));
using NamedAccount = Named<"Account", MonthlyAccount>;

RECORD(PayoutOfAccount,
    (ClaimId, claim, "its id"),
    (std::uint16_t, decision, "its number in the claim"),
    (TimeMs, decided_ms, "time of the decision"),
    (std::optional<std::string>, stay_number, "only at the hospital of the stay"),
    (std::uint32_t, bill_version, "that was decided"),
    (std::optional<std::uint64_t>, payout_fen, "of the claim in all; null: not known"),
    (std::optional<std::int64_t>, difference_fen,
     "to the decision that it replaces; null: not known"));
using NamedAccountPayout = Named<"AccountPayout", PayoutOfAccount>;

RECORD(AccountInput,
    (InstitutionId, institution, "the other side", .place = Place::path),
    (std::string, month, "such as 2027-03", .place = Place::path),
    (std::string, side, "insurer or hospital: the own side, if the month has two accounts"));

struct ListAccounts {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/accounts",
      /// The newest month comes first. Without `month`: this month, the last month, and all
      /// unsettled accounts.
      .summary = "The monthly accounts of this institution with their sums.",
      .roles = kAccountants,
      .retry = Retry::runs_again,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  RECORD(In, (std::optional<std::string>, month, "such as 2027-03"));
  RECORD(Out,
      (std::string, currency, "ISO 4217"),
      (std::vector<NamedAccount>, accounts, "the newest month first, then by name"));
};

struct ShowAccount {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/accounts/*/*",
      /// `{institution}` is the other side's id, and `{month}` has the form `2026-03`. `side` is
      /// needed only if the two have an account in each role. `sum_fen` is what the insurer owes,
      /// and can be negative. Amounts that this node lacks are null. Payouts are sorted by claim
      /// id. `refused` counts those of this page whose access the chain refused.
      .summary = "The account of one month with another institution, and the payouts behind it.",
      .roles = kAccountants,
      .retry = Retry::runs_again,
      .records_access = true,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<AccountInput>, account, ""),
      (std::optional<std::string>, after, "`next` of the page before"),
      (std::optional<std::uint64_t>, limit, "rows of a page, at most 1000", .is_positive = true));
  RECORD(Out,
      (Inline<MonthlyAccount>, account, ""),
      (std::string, currency, "ISO 4217"),
      (std::vector<NamedAccountPayout>, payouts, "one page"),
      (std::uint64_t, refused, "payouts of this page to which the chain refused the access"),
      (std::optional<std::string>, next, "for `after`; null on the last page"));
};

struct ConfirmAccount {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/accounts/*/*/confirm",
      /// The side that received the money confirms. `amount_fen`, if given, must be the sum without
      /// its sign. The status is 503 while the payer's node is offline. A regulator's compliance
      /// officer names the payer in the path and the receiver in `with`, and always gets `to_sign`.
      /// See [signing](../spec/api.md#signatures-of-persons-and-employees).
      .summary = "Confirms that the money of a month has arrived, which settles the account.",
      .roles = kAccountants,
      .retry = Retry::by_operation,
  };
  RECORD(In,
      (Inline<AccountInput>, account, ""),
      (std::string, reference, "the bank's number of the payment: one line, at most 128 bytes",
       .is_required = true),
      (std::optional<std::uint64_t>, amount_fen,
       "what has arrived; needed if this node cannot tell the sum", .max = INT64_MAX),
      (std::optional<std::string>, with, "for a regulator: id of the silent receiver"),
      (bool, employee_signs, "prepares the operation for the caller's own key"));
  using Out = WrittenOrToSign;
};

}  // namespace baolian::node::v1
