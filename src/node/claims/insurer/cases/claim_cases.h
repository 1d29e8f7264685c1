/// The tasks that a claim gives an insurer's adjusters, as a pure function of its facts.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "claims/next_steps.h"
#include "node/claims/years/held_years.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {

inline constexpr const char* kPayInFullChoice = "pay_in_full";

struct CaseKind {
  std::string_view name;
  std::string_view summary;
};
/// The most urgent first.
std::span<const CaseKind> case_kinds();

/// What the decisions of a claim count as paid, and the journal does not.
struct OpenOrders {
  ClaimId claim = {};
  std::uint64_t unpaid = 0;
  std::uint64_t untransferred = 0;  ///< the part of it that is no longer due
};

struct CaseFacts {
  claims::ClaimRows rows = {};
  std::string hospital = {};  ///< its name
  /// The last correction that came too late; none if an adjuster has answered it.
  std::optional<TimeMs> corrected_at = {};
  std::uint64_t kept = 0;  ///< kept_case_amount()
  bool is_bill_doubted = false;
  TimeMs stop_due = claims::kNever;      ///< of the stay's open stops
  std::vector<PayoutCase> payouts = {};  ///< without an answer
  std::vector<YearHold> holds = {};      ///< of its policy year
  std::vector<OpenOrders> orders = {};   ///< of that year
};

struct ClaimCase {
  StaffTask task;
  Hash cause = {};  ///< its answer is stored under it too (case_answers.h)
  PolicyId policy = {};
  std::optional<PayoutCase> payout = {};
  OpenOrders orders = {};  ///< the sums of the claim, or of the year if the case is the year's
};

/// Apart from `possible_death` (death_task.h).
std::vector<ClaimCase> cases_of_claim(const CaseFacts& facts);
/// Of a stay for which this hospital would have filed a claim with itself.
ClaimCase case_of_own_stay(const EncounterId& stay, const PolicyId& policy, const Hash& cause,
                           std::string_view hospital);

}  // namespace baolian::node
