/// The dashboard's request (docs/guides/dashboard.md).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

RECORD(DashboardPayouts,
    (std::optional<std::uint64_t>, published_fen, "null if no sum is published"),
    (bool, has_unpublished, "the sum of further payouts is not published"),
    (bool, in_later_sum, "further payouts were published with a later month"),
    (bool, with_earlier_months, "the sum includes payouts of earlier months"));

/// A figure is null if the node does not know it, or if it does not exist for the row.
struct DashboardRow {
  static constexpr std::string_view kSchema = "DashboardRow";
  std::string name{};
  std::optional<InstitutionId> institution{};
  std::optional<std::uint64_t> insured{};
  std::optional<std::uint64_t> stays{};
  std::optional<std::uint64_t> claims{};
  std::optional<std::uint64_t> automatic{};
  std::optional<std::uint64_t> at_counter{};
  std::optional<std::uint64_t> paid{};
  std::optional<std::uint64_t> mean_payment_ms{};
  std::optional<std::uint64_t> overdue{};
  std::optional<std::uint64_t> refused{};
  std::optional<DashboardPayouts> payouts{};
  std::vector<std::uint64_t> claims_by_month{};

  FIELDS(DashboardRow){
      FIELD(name, kAnyLength, "of the month or institution"),
      FIELD(institution, "null for a month and the total"),
      FIELD(insured, "policies in force on the last day, at the latest today"),
      FIELD(stays, "reported; for an insurer, those with a claim there"),
      FIELD(claims, "filed, and neither withdrawn nor void"),
      FIELD(automatic, "of them, decided automatically"),
      FIELD(at_counter, "of them, settled at the counter"),
      FIELD(paid, "of them, with a payment"),
      FIELD(mean_payment_ms, "from filing to the first payment"),
      FIELD(overdue, "claims for which an institution is late now"),
      FIELD(refused, "accesses, by the institution that asked"),
      FIELD(payouts, "null for a hospital"),
      FIELD(claims_by_month, kAnyLength, "for each month of the row; empty if not known"),
  };
};

struct Dashboard {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/dashboard",
      .summary = "Insured persons, stays, claims and payouts by month, hospital and insurer.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .allows_token = true,
      .in_upgrade_mode = true};
  RECORD(In,
      (std::optional<std::string>, from,
       "the first month, such as 2027-01; default: up to 12 months"),
      (std::optional<std::string>, to, "the last month; default: the present one"),
      (std::optional<InstitutionId>, hospital, "only this hospital or pharmacy"),
      (std::optional<InstitutionId>, insurer, "only this insurer"));
  RECORD(Out,
      (std::string, from, "the first month"),
      (std::string, to, "the last month"),
      (std::string, currency, "of the payouts"),
      (std::optional<std::string>, hospital_name, "null for all hospitals"),
      (std::optional<std::string>, insurer_name, "null for all insurers"),
      (bool, complete, "if false, one of the next four fields says why"),
      (bool, counting, "the node counts all stays or policies, and their figures are null"),
      (std::optional<TimeMs>, counted_until_ms, "later blocks are not counted yet"),
      (std::optional<TimeMs>, insured_until_ms, "later changes of policies are not counted yet"),
      (std::optional<std::string>, unread_until,
       "up to this month, `automatic` and `refused` lack blocks"),
      (DashboardRow, total, "of the period"),
      (std::vector<DashboardRow>, months, "ascending"),
      (std::vector<DashboardRow>, hospitals,
       "with overdue claims, refusals, other work, none; then by name"),
      (std::vector<DashboardRow>, insurers, "likewise"));
};

}  // namespace baolian::node::v1
