/// Checks the members of product format 4.
#include <algorithm>

#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/payout.h"

namespace baolian::contracts {
namespace {

Error bad_term(const std::string& place, const std::string& what) {
  return fail(Errc::bad_argument, "product: " + place + ": " + what);
}

std::vector<std::uint8_t> values_of(const Product& product, BillFact fact) {
  std::vector<std::uint8_t> out;
  if (fact == BillFact::premium_class) {
    for (const ProductClass& one : product.classes()) out.push_back(one.id);
  }
  while (out.size() < value_names(fact).size())
    out.push_back(static_cast<std::uint8_t>(out.size()));
  return out;
}

Result<void> check_condition(const Product& product, const Condition& when,
                             const std::string& place) {
  for (const FactValue& one : when) {
    if (std::ranges::contains(values_of(product, one.fact), one.value)) continue;
    return bad_term(place, "when names the " + std::string(enum_name(one.fact)) + " " +
                               value_text(one) + ", which does not exist");
  }
  return ok();
}

/// Whether `earlier` holds for every bill for which `later` holds.
bool hides(const Product& product, const Condition& earlier, const Condition& later) {
  return std::ranges::all_of(earlier, [&](const FactValue& named) {
    return std::ranges::all_of(values_of(product, named.fact), [&](std::uint8_t value) {
      const FactValues facts{{named.fact, value}};
      return truth_of(later, facts) == Truth::fails || truth_of(earlier, facts) != Truth::fails;
    });
  });
}

Result<void> check_case(const DeductibleGroup& group, const GroupCase& one,
                        const std::string& place) {
  if (one.when.empty()) return bad_term(place, "when names no fact");
  if (one.ratios.size() != group.tiers.size()) {
    return bad_term(place, "ratios needs one ratio for each of the group's tiers");
  }
  if (one.pre_existing_ratios.size() != group.pre_existing_tiers.size()) {
    return bad_term(place, "pre_existing_ratios needs one ratio for each of pre_existing_tiers");
  }
  for (const auto* ratios : {&one.ratios, &one.pre_existing_ratios}) {
    if (std::ranges::any_of(*ratios,
                            [](std::uint32_t ratio) { return ratio > kPartsPerMillion; })) {
      return bad_term(place, "a ratio is above 1");
    }
  }
  if (!one.deductible) return ok();
  for (const auto* tiers : {&group.tiers, &group.pre_existing_tiers}) {
    if (*one.deductible >= (tiers->size() > 1 ? (*tiers)[1].above : kExpenseMax)) {
      return bad_term(place, "its deductible must be below the expense of the second tier");
    }
  }
  return ok();
}

Result<void> check_family(const Product& product, const DeductibleGroup& group,
                          const std::string& place) {
  if (group.tiers.size() > 1 || !group.pre_existing_tiers.empty()) {
    return bad_term(place, "the scope family allows one tier, and no pre_existing_tiers");
  }
  const auto changes_it = [&](const ProductClass& one) {
    return std::ranges::contains(one.deductibles, group.id, &ClassAmount::id);
  };
  if (std::ranges::any_of(product.policies.classes, changes_it) ||
      std::ranges::any_of(group.cases,
                          [](const auto& one) { return one.deductible.has_value(); })) {
    return bad_term(place, "no class or case may change the deductible of a family");
  }
  return ok();
}

Result<void> check_cases(const Product& product, const DeductibleGroup& group) {
  const std::string name = "deductible group " + std::to_string(group.id);
  if (group.scope == DeductibleScope::family) TRY(check_family(product, group, name));
  for (std::size_t i = 0; i < group.cases.size(); ++i) {
    const std::string place = name + ", case " + std::to_string(i + 1);
    TRY(check_condition(product, group.cases[i].when, place));
    TRY(check_case(group, group.cases[i], place));
    for (std::size_t before = 0; before < i; ++before) {
      if (!hides(product, group.cases[before].when, group.cases[i].when)) continue;
      return bad_term(place, "it never applies, because case " + std::to_string(before + 1) +
                                 " holds for the same bills");
    }
  }
  return ok();
}

Result<void> check_measure(const Sublimit& one, const std::string& place) {
  const bool is_bed_day = one.per == SublimitPeriod::bed_day;
  const bool is_short = is_bed_day || one.per == SublimitPeriod::bill;
  if (one.measure == SublimitMeasure::payout && is_bed_day) {
    return bad_term(place, "payout goes with per bill, day, month or year");
  }
  if (one.measure == SublimitMeasure::bills && is_short) {
    return bad_term(place, "bills goes with per day, month or year");
  }
  if (one.measure == SublimitMeasure::expense && !is_short) {
    return bad_term(place, "expense goes with per bill or bed_day");
  }
  if (one.measure != SublimitMeasure::expense && !one.items.empty()) {
    return bad_term(place, "items goes only with expense");
  }
  if (one.most == 0 || one.most > kExpenseMax) return bad_term(place, "its limit must be above 0");
  return ok();
}

Result<void> check_sublimit(const Product& product, const Sublimit& one, const std::string& place) {
  if (one.liabilities.empty()) return bad_term(place, "it names no liability");
  for (const std::uint16_t id : one.liabilities) {
    const Liability* const liability = product.find_liability(id);
    const std::string name = "liability " + std::to_string(id);
    if (liability == nullptr) return bad_term(place, "there is no " + name);
    if (liability->terms.benefit) return bad_term(place, name + " pays a benefit, not expenses");
  }
  TRY(check_measure(one, place));
  return check_condition(product, one.when, place);
}

}  // namespace

Result<void> check_conditional_terms(const Product& product) {
  for (const DeductibleGroup& group : product.groups) TRY(check_cases(product, group));
  for (const Liability& one : product.liabilities) {
    TRY(check_condition(product, one.when, "liability " + std::to_string(one.id)));
  }
  for (std::size_t i = 0; i < product.sublimits.size(); ++i) {
    TRY(check_sublimit(product, product.sublimits[i], "sublimit " + std::to_string(i + 1)));
  }
  return ok();
}

}  // namespace baolian::contracts
