/// Cases of payouts that differ from the terms, and that the program cannot correct by itself.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "contracts/policies/state.h"
#include "node/runtime/store/staff_note.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

enum class PayoutCaseKind : std::uint8_t {
  year_differs = 1,        ///< the replay of the policy year gives another sum
  decided_late = 2,        ///< after a later payer, which did not deduct this payer's share
  earlier_payer_late = 3,  ///< an earlier payer decided after this one
  paid_without_cover = 4,  ///< the decision counted on days that an end of cover took away
  cover_ends_in_stay = 5,  ///< the stay began under cover, and the end of cover cuts its payout
  gap_closed = 6,          ///< a later enrolment made the cover unbroken
  own_stay = 7,            ///< the hospital is the insurer, so nobody could countersign
  second_policy = 8,       ///< it began with new sums in the year of an ended one that has expenses
  paid_duplicate = 9,      ///< a correction that lowered the payout made the bill a probable copy
  duplicate_gone = 10,     ///< an adjuster paid nothing for a copy whose original is gone
  earlier_payer_kept = 11,  ///< an earlier payer may have set kept money off against this bill
  overpayment = 12,         ///< engine 5: the policy year has paid more than it grants
  possible_death = 13,      ///< see insurer/cases/death_task.h
};
constexpr auto enum_names(PayoutCaseKind) {
  return std::to_array<std::string_view>(
      {"", "year_differs", "decided_late", "earlier_payer_late", "paid_without_cover",
       "cover_ends_in_stay", "gap_closed", "own_stay", "second_policy", "paid_duplicate",
       "duplicate_gone", "earlier_payer_kept", "overpayment", "possible_death"});
}

/// Whether the claim's bank orders wait while the case is open.
constexpr bool holds_orders(PayoutCaseKind kind) {
  return kind == PayoutCaseKind::paid_without_cover || kind == PayoutCaseKind::paid_duplicate;
}

/// Whether decisions of engine 5 remove the cause.
constexpr bool ends_by_recomputing(PayoutCaseKind kind) {
  using enum PayoutCaseKind;
  return kind == year_differs || kind == decided_late || kind == earlier_payer_late ||
         kind == earlier_payer_kept || kind == paid_without_cover || kind == gap_closed ||
         kind == second_policy;
}

struct PayoutCase {
  PayoutCaseKind kind{PayoutCaseKind::year_differs};
  Hash cause{};
  std::uint64_t paid = 0;
  std::optional<std::uint64_t> due{};

  FIELDS(PayoutCase){
      FIELD(kind, "what is wrong"),
      FIELD(cause, "hash of facts on the chain; a closed case returns with another one"),
      FIELD(paid, "for the claim, or for the policy year; minor units"),
      FIELD(due, "by the terms; none = this node cannot compute it"),
  };
};

struct PayoutCases {
  Version<1> version;
  std::vector<PayoutCase> cases;

  FIELDS(PayoutCases){FIELD(cases, at_most(16), "at most one of each kind")};
};

/// A stay of this hospital for which it would have filed a claim with itself.
struct OwnStay {
  Version<1> version;
  Commitment record_list;
  std::uint32_t admitted_day = 0;
  std::vector<PolicyId> policies;

  FIELDS(OwnStay){
      FIELD(record_list, "of the report; a correction has another one"),
      FIELD(admitted_day, "civil day"),
      FIELD(policies, at_most(1024), "that cover a day of the stay"),
  };
};

/// claims/cases/payout_checker.h computes its rows.
inline constexpr Table<ClaimId, PayoutCases> kPayoutCases{202, "payout_cases", TableClass::index};
/// Of earlier releases, by PayoutCase::cause. Only move_closed_cases() reads it.
inline constexpr Table<Hash, StaffNote> kClosedPayoutCases{203, "closed_payout_cases",
                                                           TableClass::work};
/// What adjusters have paid (plus) or collected (minus) outside the network: the differences of a
/// policy's closed cases year_differs. Later decisions do not know it, and move that money again.
inline constexpr Table<PolicyId, std::int64_t> kSettledOutside{199, "settled_outside",
                                                               TableClass::permanent};
/// The sum that a year's bookings reach once the money that an adjuster has stated is booked. The
/// key is that of the statement's cause.
inline constexpr Table<Hash, std::int64_t> kBookingsDue{206, "bookings_due", TableClass::work};
/// The reader checks a row against the chain's state.
inline constexpr Table<EncounterId, OwnStay> kOwnStays{204, "own_stays", TableClass::permanent};
/// Policies whose enrolment agreed to new deductibles and limits.
inline constexpr Table<PolicyId, Mark> kNewPolicyYears{205, "new_policy_years",
                                                       TableClass::permanent};

}  // namespace baolian::node
