/// What a liability pays for an expense, as the corners of a line.
#pragma once

#include <optional>
#include <vector>

#include "contracts/adjudication/product.h"

namespace baolian::node {

struct CurvePoint {
  std::uint64_t expense_fen = 0;
  std::uint64_t payout_fen = 0;

  FIELDS(CurvePoint){
      FIELD(expense_fen, "of the policy year, a claim or a family, like the deductible"),
      FIELD(payout_fen, "after deductible, tiers and limits"),
  };
};

struct PayoutCurve {
  std::uint16_t liability = 0;
  std::vector<CurvePoint> points;
  std::uint64_t limit_fen = 0;

  FIELDS(PayoutCurve){
      FIELD(liability, "its number"),
      FIELD(points, at_most(32), "ascending; the line between two of them is straight"),
      FIELD(limit_fen, "the highest payout, by limits and by the sublimits that the curve shows"),
  };
};

struct ClassTerms {
  std::uint8_t id = 0;
  contracts::BothLanguages name;
  std::uint8_t age_from = 0;
  std::uint8_t age_to = 0;
  std::optional<std::uint64_t> premium_fen;
  std::vector<PayoutCurve> curves;
  std::vector<PayoutCurve> pre_existing_curves;

  FIELDS(ClassTerms){
      FIELD(id, "its number"),
      FIELD(name, "for people"),
      FIELD(age_from, "lowest age on the first day of cover"),
      FIELD(age_to, "highest one; 255 = none"),
      FIELD(premium_fen, "null if the product states none"),
      FIELD(curves, at_most(32), "with the deductibles and limits of the class"),
      FIELD(pre_existing_curves, at_most(32), "of liabilities with tiers for such diseases"),
  };
};

/// The terms of a class for a bill that meets no condition on its own facts.
contracts::Product terms_of_class(const contracts::Product& product, std::uint8_t id);

/// What the liability pays of an expense, as if no other one and no other insurer paid. It leaves
/// out the sublimits whose effect does not follow from that expense.
/// Requires: expense <= kExpenseMax.
std::uint64_t payout_of(const contracts::Product& product, const contracts::Liability& liability,
                        std::uint64_t expense);

/// The smallest of 1, 2, 5, 10, 20 ... that is not below the amount.
std::uint64_t round_step(std::uint64_t amount);

/// One for each liability that pays expenses.
std::vector<PayoutCurve> payout_curves(const contracts::Product& product);

std::vector<ClassTerms> class_terms(const contracts::Product& product);

}  // namespace baolian::node
