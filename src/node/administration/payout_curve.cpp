#include "node/administration/payout_curve.h"

#include <algorithm>
#include <set>

#include "contracts/adjudication/payout.h"

namespace baolian::node {
namespace {

/// The curve is divided into equal steps. Its last tier begins within the first one.
constexpr std::uint64_t kCurveSteps = 5;

/// The smallest of 1, 2, 5, 10, 20 ... that is not below the amount.
std::uint64_t round_step(std::uint64_t amount) {
  for (std::uint64_t power = 1;; power *= 10) {
    for (const std::uint64_t step : {power, 2 * power, 5 * power}) {
      if (step >= amount) return step;
    }
  }
}

PayoutCurve curve_of(const contracts::Product& product, const contracts::Liability& liability) {
  const contracts::DeductibleGroup* const group = product.find_group(liability.group);
  const std::uint64_t limit = std::min(liability.limit, product.total_limit);
  const auto payout = [&](std::uint64_t expense) {
    return std::min(limit, group == nullptr
                               ? expense
                               : contracts::cumulative_payout(*group, product.rounding, expense));
  };
  std::set<std::uint64_t> corners = {0};
  if (group != nullptr) {
    for (const contracts::Tier& tier : group->tiers) {
      corners.insert(std::min(tier.above, contracts::kExpenseMax));
    }
  }
  const std::uint64_t last = corners.size() > 1 ? *corners.rbegin() : limit / (kCurveSteps - 1);
  const std::uint64_t step = round_step(std::min(last, contracts::kExpenseMax));
  for (std::uint64_t i = 1; i <= kCurveSteps; ++i) {
    corners.insert(std::min(i * step, contracts::kExpenseMax));
  }
  // The first expense that reaches the limit, or else the end of the curve.
  std::uint64_t low = 0;
  for (std::uint64_t high = *corners.rbegin(); low < high;) {
    const std::uint64_t middle = low + (high - low) / 2;
    if (payout(middle) < limit) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  corners.insert(low);
  PayoutCurve out{liability.id, {}};
  for (const std::uint64_t expense : corners) out.points.push_back({expense, payout(expense)});
  return out;
}

}  // namespace

std::vector<PayoutCurve> payout_curves(const contracts::Product& product) {
  std::vector<PayoutCurve> out;
  for (const auto& liability : product.liabilities) out.push_back(curve_of(product, liability));
  return out;
}

}  // namespace baolian::node
