/// The routes of policy years (docs/guides/corrections.md).
#pragma once

#include "node/runtime/api/typed_route.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node::v1 {

RECORD(OverpaidAmounts,
    (std::uint64_t, granted_fen, "for the policy year; with `money_kept` for the claim"),
    (std::uint64_t, paid_fen, "for the same, without open bank orders"),
    (std::uint64_t, overpayment_fen, "what the person owes once held orders are lowered"),
    (std::uint64_t, unpaid_fen, "the open bank orders"));

RECORD(Overpayment,
    (ClaimId, claim, "that has the task"),
    (PolicyId, policy, "of that claim"),
    (std::string, kind, "of the task: overpayment, money_kept or year_differs"),
    (std::string, reporter_name, "the hospital of that claim"),
    (Inline<std::optional<OverpaidAmounts>>, amounts, ""));

struct ListOverpayments {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/overpayments",
      /// A row has no amounts if the chain denies the access to its claim.
      .summary = "The overpayments whose tasks are open.",
      .roles = {Role::claims_adjuster, Role::compliance},
      .retry = Retry::runs_again,
      .records_access = true,
  };
  struct In {
    std::uint64_t limit = 100;
    std::optional<ClaimId> after = {};

    FIELDS(In){
        INPUT(limit, "rows of a page; default 100, at most 1000", .is_positive = true),
        INPUT(after, "`next` of the page before"),
    };
  };
  RECORD(Out,
      (std::vector<Overpayment>, overpayments, "of this page"),
      (std::optional<ClaimId>, next, "`after` of the next page; null at the end"),
      (std::string, currency, "ISO 4217"),
      (bool, payouts_checked, "false: the node is still checking, so rows may be missing"),
      (Omitted<Height>, access_height, "the block that records the access"));
};

struct RecomputePolicy {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/*/recompute",
      /// The decisions follow after the answer.
      .summary = "Has the claims of a policy year decided again.",
      .roles = {Role::claims_adjuster},
      .retry = Retry::kept_answer,
  };
  struct In {
    PolicyId policy = {};
    std::optional<Hash> accept = {};
    std::optional<std::uint64_t> paid_outside_fen = {};
    std::optional<std::uint64_t> collected_outside_fen = {};
    std::optional<std::string> correction = {};

    FIELDS(In){
        INPUT(policy, "id of the policy", .place = Place::path),
        ACCEPT_INPUT,
        INPUT(paid_outside_fen,
              "paid outside the network and not booked yet; a year with a closed task needs it"),
        INPUT(collected_outside_fen, "the same for money that was collected"),
        INPUT(correction, "why money that was stated earlier needs no booking"),
    };
  };
  RECORD(Out,
      (PolicyId, policy, "its id"),
      (std::uint64_t, claims, "how many the node computes again"),
      (bool, held, "the year stays held until both amounts are stated as 0"));
};

}  // namespace baolian::node::v1
