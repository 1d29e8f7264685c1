#include "node/claims/years/bill_terms.h"

#include <algorithm>

#include "claims/cover_years.h"
#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/terms.h"

namespace baolian::node {

BillTerms::BillTerms(const contracts::Product& product, std::uint8_t premium_class) {
  contracts::Product own = product.for_class(premium_class);
  own.provenance.clear();  // most of a product's bytes
  of_class_ = std::make_shared<const contracts::Product>(std::move(own));
}

std::shared_ptr<const contracts::Product> BillTerms::of(const contracts::Decision& decision) {
  if (!of_class_->has_terms_by_bill()) return of_class_;
  const bool has_periods = std::ranges::any_of(of_class_->sublimits, [](const auto& one) {
    return one.per == contracts::SublimitPeriod::day || one.per == contracts::SublimitPeriod::month;
  });
  const std::uint32_t day = has_periods ? claims::order_by_trace(decision, {}).discharged_day : 0;
  Shared& out = known_[{contracts::facts_of(decision), day}];
  if (!out) {
    out = std::make_shared<const contracts::Product>(
        contracts::product_of_decision(*of_class_, decision));
  }
  return out;
}

}  // namespace baolian::node
