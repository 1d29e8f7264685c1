/// The routes of an insurer's cases and manual reviews (docs/integrate/api.md).
#pragma once

#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

RECORD(CaseAmounts,
    (Omitted<std::uint64_t>, kept_fen, "what the claim paid above its corrected bill"),
    (Omitted<std::uint64_t>, taken_over_fen, "the part of that which the person does not owe"),
    (Omitted<std::uint64_t>, paid_fen, "with open bank orders"),
    (Omitted<std::uint64_t>, by_terms_fen, "what the terms give"),
    (Omitted<std::uint64_t>, overpayment_fen, "paid above the terms"),
    (Omitted<std::uint64_t>, unpaid_fen, "the open bank orders"));

RECORD(ListedCase,
    (std::string, claim, "its id; empty for a stay without a claim"),
    (std::string, task, "its id"),
    (std::string, case_, "its name"),
    (std::string, work, "what it asks of the caller now"),
    (PolicyId, policy, "its id"),
    (EncounterId, stay, "its id"),
    (std::string, product_name, "in Chinese; empty if not known"),
    (std::string, product_name_en, "in English"),
    (std::string, reporter_name, "the hospital"),
    (TimeMs, filed_ms, "when the claim was filed, or the stay reported"),
    (Omitted<ClaimState>, state, "where the claim stands"),
    (bool, signed_, "its next decision has all signatures of adjusters"),
    (Omitted<TimeMs>, due_ms, "its deadline"),
    (Omitted<bool>, recompute, "recomputing the policy year ends it"),
    (Omitted<std::string>, held_by, "the name of what holds the policy year"),
    (Omitted<std::string>, held_because, "the fact behind it"),
    (Inline<CaseAmounts>, amounts, ""));
using NamedCase = Named<"Case", ListedCase>;

struct ListCases {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/cases",
      /// The most urgent task comes first. Without `limit`, the answer has all. `case` names an
      /// [adjuster's task](../spec/tasks.md#at-an-insurer). `work` is the same, or `paper_arrived`,
      /// `second_signature`, `waits_for_colleague` or `waits_for_hospital`. A task `own_stay` can
      /// have an empty `claim`. While `payouts_checked` is false, tasks of payouts may be missing.
      /// Only `amounts=1` adds amounts and records accesses. The amounts count open orders
      /// (`unpaid_fen`) as paid.
      .summary = "The claims that wait for an adjuster.",
      .roles = {Role::claims_adjuster, Role::compliance},
      .retry = Retry::runs_again,
      .records_access = true,
  };
  RECORD(In,
      (std::optional<std::uint64_t>, limit, "rows that end a page; default: all",
       .is_positive = true),
      (std::optional<std::string>, after, "`next` of the page before"),
      (bool, amounts, "adds the amounts, and records the access"),
      (std::optional<ClaimId>, claim, "only the tasks of this claim"));
  RECORD(Out,
      (std::vector<NamedCase>, cases, "of this page, by deadline"),
      (std::optional<std::string>, next, "`after` of the next page; null at the end"),
      (bool, payouts_checked, "false: the node is still checking, so rows may be missing"),
      (Omitted<std::string>, currency, "ISO 4217; with `amounts`"),
      (Omitted<Height>, access_height, "the block that records the access"));
};

struct ListManualReviews {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/manual-reviews",
      .summary = "The policies whose claims only adjusters decide.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::auditor},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::optional<std::uint64_t>, limit, "rows of a page; default: all", .is_positive = true),
      (std::optional<PolicyId>, after, "`next` of the page before"));
  RECORD(Row,
      (PolicyId, policy, "its id"),
      (std::string, reason, "why it is listed"),
      (MemberId, listed_by, "who added it"),
      (TimeMs, since_ms, "when"));
  RECORD(Out,
      (std::vector<Row>, policies, "of this page"),
      (std::optional<PolicyId>, next, "`after` of the next page; null at the end"));
};

struct ChangeManualReviews {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/manual-reviews",
      /// Takes 1 to 1,000 policies, and either a `reason` or `"end": true`.
      .summary = "Adds policies to the manual reviews, or removes them.",
      .roles = {Role::claims_adjuster, Role::compliance},
      .retry = Retry::kept_answer,
  };
  RECORD(In,
      (std::vector<std::string>, policies, "1 to 1,000 ids"),
      (std::optional<std::string>, reason, "why they are added, 1 to 1,024 bytes"),
      (bool, end, "removes them"));
  RECORD(Out,
      (std::uint64_t, policies, "how many the request named"),
      (bool, manual_review, "whether they are listed now"));
};

}  // namespace baolian::node::v1
