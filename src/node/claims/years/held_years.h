/// A policy year from protocol version 3 can have facts that its replay does not know. The program
/// then decides no payout in it until an adjuster confirms the replay (docs/guides/corrections.md).
#pragma once

#include "crypto/hash.h"
#include "node/claims/years/policy_years.h"
#include "node/runtime/store/payout_cases.h"

namespace baolian::node {

/// Numbered apart from PayoutCaseKind, because both are hashed into causes (case_answers.h).
enum class HoldKind : std::uint8_t {
  settled_outside = 101,
  new_policy_year,
  sums_carried_over,
  paid_outside,
  collected_outside,
  bill_destroyed,
  links_lost
};

/// PayoutCase::cause.
template <typename Kind, typename Id, typename... Facts>
Hash cause_of(Kind kind, const Id& id, const Facts&... facts) {
  return crypto::hash_in_domain(
      "case", {encode(static_cast<std::uint8_t>(kind)), id.view(), encode(facts)...});
}

/// It has an answer if a case of the policy was closed that version 3 could not correct.
inline Hash settled_outside_mark(const PolicyId& policy) {
  return cause_of(HoldKind::settled_outside, policy);
}

/// An answer to the cause of `paid_outside` or `collected_outside` states the amount in its note.
/// This choice takes the statement back.
inline constexpr const char* kNothingToBook = "nothing_to_book";

struct YearHold {
  std::string_view name;  ///< of its HoldKind
  Hash confirmation;      ///< an answer to this cause ends the hold; zero: none does
  std::string fact;

  bool is_about_money() const { return name == "settled_outside" || awaits_booking(); }
  /// An adjuster has stated an amount. Decided claims get their grants, so that it can be booked.
  bool awaits_booking() const { return confirmation.is_zero(); }
};

/// Those that no adjuster has confirmed.
Result<std::vector<YearHold>> holds_of_year(const Services& services, const OpenedYear& year);

/// Whether a payment outside the network waits to be booked on a bank order of the policy's year.
Result<bool> has_unbooked_payment(const Services& services, const PolicyId& policy);

/// Refuses a decision that could move money again which was settled outside the network.
Result<void> check_outside_money(const std::vector<YearHold>& holds,
                                 const contracts::Decision& decision, bool is_with_hospital);

}  // namespace baolian::node
