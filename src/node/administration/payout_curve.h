/// What a liability pays for an expense, as the corners of a line.
#pragma once

#include <vector>

#include "contracts/adjudication/product.h"

namespace baolian::node {

struct CurvePoint {
  std::uint64_t expense_fen = 0;
  std::uint64_t payout_fen = 0;

  FIELDS(CurvePoint){
      FIELD(expense_fen, "of the policy year, or of a claim if the deductible is by claim"),
      FIELD(payout_fen, "after deductible, tiers and limits"),
  };
};

struct PayoutCurve {
  std::uint16_t liability = 0;
  std::vector<CurvePoint> points;

  FIELDS(PayoutCurve){
      FIELD(liability, "its number"),
      FIELD(points, at_most(32), "ascending; the line between two of them is straight"),
  };
};

/// One for each liability, as if no other one and no other insurer paid.
std::vector<PayoutCurve> payout_curves(const contracts::Product& product);

}  // namespace baolian::node
