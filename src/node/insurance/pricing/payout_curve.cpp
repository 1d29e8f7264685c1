#include "node/insurance/pricing/payout_curve.h"

#include <algorithm>
#include <set>

#include "contracts/adjudication/payout.h"

namespace baolian::node {
namespace {

/// The curve is divided into equal steps. Its last tier begins within the first one.
constexpr std::uint64_t kCurveSteps = 5;

/// The lowest sublimit of this measure that holds for all of a curve's expense.
std::uint64_t sublimit_of_curve(const contracts::Product& product,
                                const contracts::Liability& liability,
                                contracts::SublimitMeasure measure) {
  using contracts::SublimitPeriod;
  const contracts::DeductibleGroup* const group = product.find_group(liability.group);
  const bool is_one_bill = group != nullptr && group->scope == contracts::DeductibleScope::claim;
  std::uint64_t out = UINT64_MAX;
  for (const contracts::Sublimit& one : product.sublimits) {
    const bool fits =
        is_one_bill ? one.per != SublimitPeriod::bed_day : one.per == SublimitPeriod::year;
    if (fits && one.measure == measure && one.limits(liability.id) && one.items.empty() &&
        (one.applies || one.when.empty())) {
      out = std::min(out, one.most);
    }
  }
  return out;
}

PayoutCurve curve_of(const contracts::Product& product, const contracts::Liability& liability) {
  const contracts::DeductibleGroup* const group = product.find_group(liability.group);
  const std::uint64_t limit = payout_of(product, liability, contracts::kExpenseMax);
  std::set<std::uint64_t> corners = {0};
  if (group != nullptr) {
    for (const contracts::Tier& tier : group->tiers) {
      corners.insert(std::min(tier.above, contracts::kExpenseMax));
    }
  }
  const std::uint64_t last = corners.size() > 1
                                 ? *corners.rbegin()
                                 : (limit > 0 ? limit : liability.limit) / (kCurveSteps - 1);
  const std::uint64_t step = round_step(std::min(last, contracts::kExpenseMax));
  for (std::uint64_t i = 1; i <= kCurveSteps; ++i) {
    corners.insert(std::min(i * step, contracts::kExpenseMax));
  }
  // The first expense that reaches the limit, or else the end of the curve.
  std::uint64_t low = 0;
  for (std::uint64_t high = *corners.rbegin(); low < high;) {
    const std::uint64_t middle = low + (high - low) / 2;
    if (payout_of(product, liability, middle) < limit) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  corners.insert(low);
  PayoutCurve out{liability.id, {}, limit};
  for (const std::uint64_t expense : corners) {
    out.points.push_back({expense, payout_of(product, liability, expense)});
  }
  return out;
}

std::vector<PayoutCurve> pre_existing_curves(contracts::Product product) {
  std::erase_if(product.liabilities, [&](const contracts::Liability& one) {
    const contracts::DeductibleGroup* const group = product.find_group(one.group);
    return group == nullptr || group->pre_existing_tiers.empty();
  });
  for (auto& group : product.groups) group.tiers = group.pre_existing_tiers;
  return payout_curves(product);
}

}  // namespace

contracts::Product terms_of_class(const contracts::Product& product, std::uint8_t id) {
  return product.for_class(id).for_bill({{contracts::BillFact::premium_class, id}}, 0);
}

std::uint64_t payout_of(const contracts::Product& product, const contracts::Liability& liability,
                        std::uint64_t expense) {
  const contracts::DeductibleGroup* const group = product.find_group(liability.group);
  expense =
      std::min(expense, sublimit_of_curve(product, liability, contracts::SublimitMeasure::expense));
  const std::uint64_t due =
      group == nullptr ? expense : contracts::cumulative_payout(*group, product.rounding, expense);
  return std::min({due, liability.limit, product.total_limit,
                   sublimit_of_curve(product, liability, contracts::SublimitMeasure::payout)});
}

std::uint64_t round_step(std::uint64_t amount) {
  for (std::uint64_t power = 1;; power *= 10) {
    for (const std::uint64_t step : {power, 2 * power, 5 * power}) {
      if (step >= amount) return step;
    }
  }
}

std::vector<PayoutCurve> payout_curves(const contracts::Product& product) {
  std::vector<PayoutCurve> out;
  for (const auto& one : product.liabilities) {
    if (!one.terms.benefit && !one.takes_nothing) out.push_back(curve_of(product, one));
  }
  return out;
}

std::vector<ClassTerms> class_terms(const contracts::Product& product) {
  std::vector<ClassTerms> out;
  for (const contracts::ProductClass& one : product.classes()) {
    const contracts::Product of_class = terms_of_class(product, one.id);
    out.push_back({one.id, one.name, one.age_from, one.age_to, one.premium, payout_curves(of_class),
                   pre_existing_curves(of_class)});
  }
  return out;
}

}  // namespace baolian::node
