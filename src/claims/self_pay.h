/// The part of an item that the patient pays alone (自费). No engine reads it: an engine takes the
/// whole item by its catalogue class.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/adjudication/decision.h"

namespace baolian::claims {

/// The items that state such a part and are not of class C, ascending.
std::vector<std::uint16_t> self_pay_items(const contracts::ClaimPayload& bill);

/// The warnings that the hospital gets, as "code number": the problems of the bill, and
/// `self_pay_part` with the number of such items of class A or B. That one is not part of the bill,
/// whose format is fixed.
std::vector<std::string> problem_texts(const contracts::ClaimPayload& bill);

/// The decision if these parts were items of class C. nullopt if that changes neither the payout
/// nor the sums of the policy year. `as_sent`: the decision for `input`.
std::optional<contracts::Decision> decision_with_self_pay(const contracts::DecisionInput& input,
                                                          const contracts::Decision& as_sent);

/// What an adjuster enters to get the payout of `wanted` in place of that of `as_sent`.
std::vector<contracts::RecognizedExpense> expenses_to_enter(const contracts::Decision& as_sent,
                                                            const contracts::Decision& wanted);

}  // namespace baolian::claims
