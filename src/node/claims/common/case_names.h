/// An insurer's cases are kinds of tasks. These are their names, and the index of their claims.
#pragma once

#include <string_view>

#include "claims/next_steps.h"
#include "crypto/hash.h"
#include "node/runtime/store/payout_cases.h"

namespace baolian::node {

/// Requires: the step is for staff.
inline std::string_view case_name(const claims::Step& step, const contracts::ClaimState& claim) {
  switch (step.kind) {
    case claims::StepKind::check_correction:
      return "bill_corrected";
    case claims::StepKind::check_kept_money:
      return "money_kept";
    case claims::StepKind::take_over:
      return "staff_only";
    case claims::StepKind::check_doubted_bill:
      return "bill_doubted";
    default:
      return claim.reviews > 0 ? "review_requested" : "decision";
  }
}

inline std::string_view case_name(const PayoutCase& one) {
  const bool is_hold = one.kind == PayoutCaseKind::year_differs && !one.due;
  return is_hold ? "held_year" : enum_name(one.kind);
}

using CaseNameKey = Number<struct CaseNameKeyTag>;
inline CaseNameKey key_of_case_name(std::string_view name) {
  return CaseNameKey{read_big_endian(crypto::digest(as_bytes(name)).view().first(8))};
}

/// ClaimIndex writes it.
inline constexpr Table<std::pair<CaseNameKey, ClaimId>, Mark> kClaimsByCase{109, "claims_by_case",
                                                                            TableClass::index};

}  // namespace baolian::node
