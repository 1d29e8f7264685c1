/// Conditions on the facts of a bill, and the terms of product format 4 that they select
/// (docs/spec/products.md).
///
/// | rule | what it checks or computes | result |
/// |---|---|---|
/// | 17 | the facts that select liabilities, cases and sublimits are known | needs person |
/// | 18 | the charges above a sublimit of expenses | they belong to no liability |
#pragma once

#include "contracts/adjudication/decision.h"

namespace baolian::contracts {

/// A condition fails if a known fact contradicts it. Otherwise it is open if a fact is missing.
enum class Truth : std::uint8_t { fails, open, holds };
Truth truth_of(const Condition& when, const FactValues& facts);

/// What the bill states or shows, the policy's class, and the facts that an adjuster entered.
FactValues known_facts(const ClaimPayload& bill, std::uint8_t premium_class,
                       const FactValues& entered = {});
FactValues known_facts(const DecisionInput& input);
/// The facts with which a decision was computed; empty if its product has no term of format 4.
FactValues facts_of(const Decision& decision);

/// "settled=no", as commands and routes write it.
inline std::string fact_entry(const FactValue& one) {
  return std::string(enum_name(one.fact)) + "=" + value_text(one);
}

/// All ways to enter the facts that the bill waits for, besides those of `input.ruling`. Empty if
/// none is missing. Requires: as decide(); `input.invoices` is not used.
std::vector<FactValues> fact_choices(const DecisionInput& input);

/// Stands for an expense that is still to be computed for an adjuster, so sublimits cut its items.
/// check_ruling() lets it into no decision.
inline constexpr std::uint64_t kExpenseToCount = UINT64_MAX;

/// By how much the sublimit with this number, from 1, cut the expense or the payout of a decision.
struct SublimitCut {
  std::uint16_t sublimit = 0;
  std::uint64_t amount = 0;
};
/// Ascending by sublimit.
std::vector<SublimitCut> sublimit_cuts(const Decision& decision);

/// Checks cases, conditions, sublimits and family deductibles, as check_product() does.
Result<void> check_conditional_terms(const Product& product);

}  // namespace baolian::contracts
