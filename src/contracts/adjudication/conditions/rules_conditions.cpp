/// Rule 17: the facts of a bill select liabilities, cases and sublimits. A missing fact is never
/// guessed.
#include <algorithm>

#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/rules.h"
#include "contracts/adjudication/terms.h"
#include "contracts/calendar.h"

namespace baolian::contracts {
namespace {

constexpr std::uint16_t kFactsRule = 17;

void apply_case(DeductibleGroup& group, const GroupCase& one) {
  for (std::size_t i = 0; i < group.tiers.size(); ++i) group.tiers[i].ratio = one.ratios[i];
  for (std::size_t i = 0; i < group.pre_existing_tiers.size(); ++i) {
    group.pre_existing_tiers[i].ratio = one.pre_existing_ratios[i];
  }
  if (one.deductible) group.set_deductible(*one.deductible);
}

std::uint32_t period_of(SublimitPeriod per, std::uint32_t day) {
  if (per == SublimitPeriod::month) return civil_month(day);
  return per == SublimitPeriod::day ? day : 0;
}

bool has_an_expense(const DecisionInput& input, const AssembledBill& bill, const DateFinding& dates,
                    std::size_t index) {
  const Liability& liability = input.product.liabilities[index];
  if (liability.terms.benefit) return benefit_by_terms(input, bill, liability) > 0;
  const auto entered = entered_expense(input, liability.id);
  if (entered > 0U && entered != kExpenseToCount) return true;
  return std::ranges::any_of(charges_under(input, bill, index),
                             [&](std::size_t item) { return !dates.excludes(item); });
}

const TraceStep* facts_step(const Decision& decision) {
  const auto found = std::ranges::find(decision.trace, kFactsRule, &TraceStep::rule);
  return found == decision.trace.end() ? nullptr : &*found;
}

std::set<BillFact> missing_with(DecisionInput input, const FactValues& chosen) {
  if (!input.ruling) input.ruling.emplace();
  for (const FactValue& one : chosen) set_fact(input.ruling->entries.facts, one);
  const Product product = compared_product(input);
  const DecisionInput compared = with_product(input, product);
  return missing_facts(compared, assemble(compared));
}

}  // namespace

Truth truth_of(const Condition& when, const FactValues& facts) {
  Truth out = Truth::holds;
  for (const FactValue& listed : when) {
    const auto value = find_fact(facts, listed.fact);
    if (!value) {
      out = Truth::open;
    } else if (!std::ranges::contains(when, FactValue{listed.fact, *value})) {
      return Truth::fails;
    }
  }
  return out;
}

FactValues known_facts(const ClaimPayload& bill, std::uint8_t premium_class,
                       const FactValues& entered) {
  FactValues out = bill.context ? bill.context->facts : FactValues{};
  const bool is_paid = std::ranges::any_of(
      bill.invoices, [](const Invoice& one) { return one.basic_pool.value_or(0) > 0; });
  // A payment shows a settlement. Beside the statement that there was none, nobody knows.
  if (is_paid && std::erase(out, FactValue{BillFact::settled, FactValue::kNo}) == 0) {
    set_fact(out, {BillFact::settled, FactValue::kYes});
  }
  for (const FactValue& one : entered) set_fact(out, one);
  set_fact(out, {BillFact::basic_paid, is_paid ? FactValue::kYes : FactValue::kNo});
  set_fact(out, {BillFact::premium_class, premium_class});
  return out;
}

FactValues known_facts(const DecisionInput& input) {
  return known_facts(input.payload, input.settlement.terms.premium_class,
                     input.ruling ? input.ruling->entries.facts : FactValues{});
}

Product Product::for_bill(const FactValues& facts, std::uint32_t day) const {
  Product out = *this;
  for (Liability& one : out.liabilities) {
    one.takes_nothing |= truth_of(one.when, facts) == Truth::fails;
  }
  const auto holds = [&](const auto& one) { return truth_of(one.when, facts) == Truth::holds; };
  for (DeductibleGroup& group : out.groups) {
    const auto first = std::ranges::find_if(group.cases, holds);
    if (first == group.cases.end()) continue;
    apply_case(group, *first);
    group.applied_case = static_cast<std::uint8_t>(first - group.cases.begin() + 1);
  }
  for (Sublimit& one : out.sublimits) {
    one.applies = holds(one);
    one.period = period_of(one.per, day);
  }
  return out;
}

std::set<BillFact> missing_facts(const DecisionInput& input, const AssembledBill& bill) {
  std::set<BillFact> out;
  const Product& product = input.product;
  if (!product.has_terms_by_bill()) return out;
  Findings unused;
  const DateFinding dates = check_dates(input, bill, unused);
  if (dates.stay_excluded) return out;
  const FactValues facts = known_facts(input);
  const auto examine = [&](const Condition& when) {
    const Truth truth = truth_of(when, facts);
    for (const FactValue& one : when) {
      if (truth == Truth::open && !find_fact(facts, one.fact)) out.insert(one.fact);
    }
    return truth;
  };
  for (std::size_t l = 0; l < product.liabilities.size(); ++l) {
    const Liability& liability = product.liabilities[l];
    if (!has_an_expense(input, bill, dates, l)) continue;
    examine(liability.when);
    for (const Sublimit& one : product.sublimits) {
      if (one.limits(liability.id)) examine(one.when);
    }
    const DeductibleGroup* const group = product.find_group(liability.group);
    if (group == nullptr) continue;
    for (const GroupCase& one : group->cases) {
      if (examine(one.when) == Truth::holds) break;
    }
  }
  return out;
}

void check_facts(const DecisionInput& input, const AssembledBill& bill, Findings& findings) {
  if (!input.product.has_terms_by_bill()) return;
  const std::set<BillFact> missing = missing_facts(input, bill);
  for (const BillFact fact : missing) {
    findings.person(ReasonCode::fact_unknown, std::to_underlying(fact));
  }
  std::vector<TraceInput> inputs{{"discharged_day", input.payload.discharged_day}};
  for (const FactValue& one : known_facts(input)) {
    inputs.push_back({std::string(enum_name(one.fact)), one.value});
  }
  findings.step(kFactsRule, missing.empty() ? TraceResult::applied : TraceResult::person,
                std::move(inputs));
}

FactValues facts_of(const Decision& decision) {
  FactValues out;
  const TraceStep* const step = facts_step(decision);
  if (step == nullptr) return out;
  for (const TraceInput& one : step->inputs) {
    if (const auto fact = enum_from_name<BillFact>(one.name)) {
      set_fact(out, {*fact, static_cast<std::uint8_t>(one.value)});
    }
  }
  return out;
}

Product product_of_decision(const Product& product, const Decision& decision) {
  const auto id = class_of(decision);
  Product out = id ? product.for_class(*id) : product;
  const TraceStep* const step = facts_step(decision);
  if (step == nullptr) return out;
  const auto day = static_cast<std::uint32_t>(traced(*step, "discharged_day").value_or(0));
  return out.for_bill(facts_of(decision), day);
}

std::vector<FactValues> fact_choices(const DecisionInput& input) {
  std::vector<FactValues> out;
  if (!input.product.has_terms_by_bill()) return out;
  for (std::vector<FactValues> open(1); !open.empty();) {
    const FactValues chosen = std::move(open.back());
    open.pop_back();
    const std::set<BillFact> missing = missing_with(input, chosen);
    if (missing.empty()) {
      if (!chosen.empty()) out.push_back(chosen);
      continue;
    }
    // A value can make other facts needless, or select a liability that needs further ones.
    const BillFact fact = *missing.begin();
    for (std::size_t value = value_names(fact).size(); value-- > 0;) {
      set_fact(open.emplace_back(chosen), {fact, static_cast<std::uint8_t>(value)});
    }
  }
  return out;
}

}  // namespace baolian::contracts
