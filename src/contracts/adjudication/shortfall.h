/// Explains why a payable decision pays less than the balance that basic insurance and earlier
/// payers left, with the amount for each reason. Internal to this folder.
#pragma once

#include <optional>
#include <vector>

#include "contracts/adjudication/decision.h"

namespace baolian::contracts {

enum class ShortfallKind : std::uint8_t {
  not_covered,             ///< items that no liability covers
  deductible_not_reached,  ///< the expense so far is below the deductible
  deductible,              ///< a part of this bill was used up by the deductible
  share,                   ///< only a share is paid above the deductible
  liability_limit,
  total_limit,
  set_off,  ///< other bills of the year were granted more than is due without this one
  sublimit,
};

/// Whether the reason is a limit, not a term of a deductible group.
constexpr bool is_limit(ShortfallKind kind) {
  return kind == ShortfallKind::liability_limit || kind == ShortfallKind::total_limit ||
         kind == ShortfallKind::sublimit;
}

struct Shortfall {
  ShortfallKind kind{ShortfallKind::not_covered};
  const Liability* liability = nullptr;  ///< null for not_covered and sublimit
  std::uint64_t amount = 0;              ///< unpaid for this reason, minor units
  std::uint64_t counted = 0;             ///< expense so far, for deductible_not_reached
  std::uint16_t sublimit = 0;            ///< its number
};

/// Whether the decision has a line for the liability.
bool has_line(const Decision& decision, const Liability& liability);

/// The sum of the invoices' balances before this decision; nullopt if no payout was computed.
std::optional<std::uint64_t> balance_before(const Decision& decision);

/// The reasons in the order in which they apply. If the engine decides on one liability, the
/// amounts add up to balance_before() minus the payout. With several liabilities, engine 1 may
/// count an item for more than one of them; then `not_covered` is a lower bound. Fixed benefits are
/// no part of the bill, so they have none.
std::vector<Shortfall> shortfalls(const Product& product, const Decision& decision);

struct PreExistingPart;

/// What a line pays by the tiers if no bill of the year was corrected.
std::uint64_t due_by_terms(const DeductibleGroup& group, Rounding rounding,
                           const DecisionLine& line, const PreExistingPart& part);

/// The expense up to which the group pays nothing.
std::uint64_t nothing_below(const DeductibleGroup& group);

}  // namespace baolian::contracts
