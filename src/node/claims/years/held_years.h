/// A policy year from protocol version 3 can have facts that its replay does not know. The program
/// then decides no payout in it until an adjuster confirms the replay (docs/guides/corrections.md).
#pragma once

#include <set>
#include <tuple>

#include "contracts/claims/payload.h"
#include "crypto/hash.h"
#include "node/claims/years/policy_years.h"
#include "node/runtime/store/payout_cases.h"

namespace baolian::node {

/// Numbered apart from PayoutCaseKind, because both are hashed into keys of kClosedPayoutCases.
enum class HoldKind : std::uint8_t {
  settled_outside = 101,
  new_policy_year,
  sums_carried_over,
  paid_outside,
  collected_outside,
  bill_destroyed
};

/// PayoutCase::cause.
template <typename Kind, typename Id, typename... Facts>
Hash cause_of(Kind kind, const Id& id, const Facts&... facts) {
  return crypto::hash_in_domain(
      "case", {encode(static_cast<std::uint8_t>(kind)), id.view(), encode(facts)...});
}

/// In kClosedPayoutCases: a case of the policy was closed that version 3 could not correct.
inline Hash settled_outside_mark(const PolicyId& policy) {
  return cause_of(HoldKind::settled_outside, policy);
}

/// The task of a held year is a case `year_differs` without an amount by the terms.
inline bool is_hold(const PayoutCase& one) {
  return one.kind == PayoutCaseKind::year_differs && !one.due;
}

struct YearHold {
  std::string_view name;  ///< of its HoldKind
  Hash confirmation;      ///< this key in kClosedPayoutCases ends the hold; zero: none does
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

/// Each insurer has its own pseudonym for a person. Only a stay with claims at both links the two.
Result<std::set<PolicyId>> policies_at_other_insurers(const Services& services,
                                                      const contracts::ClaimState& own);

/// A recorded death, or an end of a policy that may stand for one.
struct SignOfDeath {
  TimeMs recorded_at;
  std::uint32_t day = 0;
  bool is_probable = false;  ///< otherwise the person may only have left
};
std::optional<SignOfDeath> sign_of_death(const Services& services, const PolicyId& id);
/// The day that an officer has confirmed; 0: the death was taken back. Since protocol version 4.
std::optional<std::uint32_t> recorded_death(const ledger::StateReader& state, const PolicyId& id);
/// Of the newest end or death. 0: there is none.
TimeMs end_recorded_at(const Services& services, const PolicyId& id);
/// Of a person's policies at one insurer, the highest tells whether the person may have died. A
/// later policy explains an early end, but no recorded death.
using DeathPrecedence = std::tuple<bool, bool, std::uint32_t>;
DeathPrecedence death_precedence(const ledger::StateReader& state, const PolicyId& id,
                                 const contracts::PolicyState& policy);
/// Whether a death is recorded, or the cover was ended afterwards, on a day before this one.
bool suggests_death_before(const Services& services, const PolicyId& id, std::uint32_t day);
/// Also true for an end that was recorded on its last day. A person who leaves looks the same.
bool may_be_death_before(const Services& services, const PolicyId& id, std::uint32_t day);

/// A program repeats a standing grant without asking, so only adjusters end a doubt.
bool have_adjusters_decided_after(const Services& services, const ClaimId& claim, TimeMs time);

/// Whether another payer's cover was ended afterwards, on a day before this one. Only a death
/// does that, and the person's other insurers are not told of it.
/// True for any day if the hospital has warned of such an end.
Result<bool> may_have_died_before(const Services& services, const ClaimId& claim,
                                  std::uint32_t day);
/// The block time at which this node learned of the last such end.
Result<std::optional<TimeMs>> newest_sign_of_death(const Services& services, const ClaimId& claim,
                                                   std::uint32_t day);

/// When another insurer last corrected a death that this claim's adjusters may have seen; 0: never.
Result<TimeMs> death_corrected_at(const Services& services, const ClaimId& claim);
/// Whether such a correction is newer than the adjusters' last ruling, and leaves no sign of a
/// death before this day of discharge.
Result<bool> is_death_withdrawn(const Services& services, const ClaimId& claim, std::uint32_t day);

/// Whether the hospital's node has found such an end at any insurer of the person.
bool warns_of_death(const contracts::ClaimPayload& bill);

/// Before the bill's discharge, by either source.
Result<bool> may_have_died_before(const Services& services, const ClaimId& claim,
                                  const contracts::ClaimPayload& bill);

}  // namespace baolian::node
