/// Checks the values that a person entered for a bill, and finds the expense of a liability.
#include <algorithm>
#include <set>

#include "contracts/adjudication/rules.h"

namespace baolian::contracts {
namespace {

Result<void> check_item(std::size_t count, std::uint16_t item) {
  if (item < count) return ok();
  return fail(Errc::bad_argument, "the bill has no item " + std::to_string(item + 1) +
                                      "; counted from 1, its last one is " + std::to_string(count));
}

/// A refused return is not deducted, so refusing it alone would pay what the patient got back.
Result<void> check_refused_returns(const AssembledBill& bill, const RulingEntries& entries) {
  struct Charge {
    std::set<std::string> marks;
    std::uint64_t left = 0;
  };
  std::vector<Charge> charges;
  for (const BillItem& one : bill.items) {
    if (one.is_refused && !one.is_credit)
      charges.push_back({codes_and_name(*one.item, one.codes), one.item->amount.value_or(0)});
  }
  for (const RefusedItem& refused : entries.refused_items) {
    const BillItem& credit = bill.items[refused.item];
    if (!credit.is_credit) continue;
    const auto marks = codes_and_name(*credit.item, credit.codes);
    const auto is_shared = [&](const std::string& mark) { return marks.contains(mark); };
    std::uint64_t left = credit.item->amount.value_or(0);
    for (Charge& charge : charges) {
      if (std::ranges::none_of(charge.marks, is_shared)) continue;
      const std::uint64_t part = std::min(left, charge.left);
      left -= part;
      charge.left -= part;
    }
    if (left == 0) continue;
    return fail(Errc::bad_argument,
                "a returned item cannot be refused without its charge, because that raises the "
                "payout: item " +
                    std::to_string(refused.item + 1));
  }
  return ok();
}

/// The items that count for liabilities without an entered expense.
std::uint64_t counted_by_engine(const DecisionInput& as_published) {
  const Product product = compared_product(as_published);
  const DecisionInput input = with_product(as_published, product);
  const AssembledBill bill = assemble(input);
  Findings findings;
  const DateFinding dates = check_dates(input, bill, findings);
  if (dates.stay_excluded) return 0;
  const auto by_liability = expenses(input, bill, dates);
  std::uint64_t out = 0;
  for (std::size_t l = 0; l < by_liability.size(); ++l) {
    const Liability& liability = input.product.liabilities[l];
    if (!is_computed(input, liability) || entered_expense(input, liability.id)) continue;
    for (const Expense& one : by_liability[l]) out = add_limited(out, one.eligible);
  }
  return out;
}

/// Such a ruling may rest on more days of cover. The engine cuts its benefit to the terms.
bool may_be_carried(const DecisionInput& input) {
  const SettlementFacts& facts = input.settlement;
  return input.engine >= 5 && facts.standing && !facts.is_corrected && facts.grant &&
         facts.grant->cause.kind != CauseKind::review;
}

bool depends_on(const Product& product, BillFact fact) {
  const auto names_it = [&](const auto& term) { return find_fact(term.when, fact).has_value(); };
  const auto has_case = [&](const DeductibleGroup& one) {
    return std::ranges::any_of(one.cases, names_it);
  };
  return std::ranges::any_of(product.liabilities, names_it) ||
         std::ranges::any_of(product.sublimits, names_it) ||
         std::ranges::any_of(product.groups, has_case);
}

Result<void> check_entered_facts(const DecisionInput& published) {
  TRY(check_stated_facts(published.ruling->entries.facts));
  if (published.ruling->verdict != ReviewDecision::accept) return ok();
  for (const FactValue& one : published.ruling->entries.facts) {
    if (depends_on(published.product, one.fact)) continue;
    return fail(Errc::bad_argument,
                "no term of the product depends on the fact " + std::string(enum_name(one.fact)));
  }
  const Product product = compared_product(published);
  const DecisionInput input = with_product(published, product);
  const std::set<BillFact> missing = missing_facts(input, assemble(input));
  if (missing.empty()) return ok();
  return fail(Errc::bad_argument,
              "the terms depend on a fact that the bill does not state. Enter " +
                  std::string(enum_name(*missing.begin())));
}

Result<void> check_expenses(const DecisionInput& input) {
  const std::uint64_t billed = billed_total(input.payload);
  std::uint64_t entered = 0;
  std::uint16_t before = 0;
  const Product product = compared_product(input);
  for (const RecognizedExpense& one : input.ruling->entries.expenses) {
    const Liability* const liability = product.find_liability(one.liability);
    if (liability == nullptr) {
      return fail(Errc::bad_argument,
                  "the product has no liability " + std::to_string(one.liability));
    }
    if (one.liability == before) {
      return fail(Errc::bad_argument,
                  "two expenses are entered for liability " + std::to_string(one.liability));
    }
    before = one.liability;
    const std::string name = "liability " + std::to_string(one.liability);
    if (liability->limit == 0) return fail(Errc::bad_argument, "the policy's class has no " + name);
    if (liability->terms.benefit) {
      if (may_be_carried(input)) continue;
      const DecisionInput compared = with_product(input, product);
      if (one.amount <= benefit_by_terms(compared, assemble(compared), *liability)) continue;
      return fail(Errc::bad_argument, "the benefit entered for " + name +
                                          " is more than its terms give for the days and "
                                          "diagnoses of this bill");
    }
    entered = add_limited(entered, std::min(one.amount, kExpenseMax + 1));
  }
  if (entered > billed) {
    return fail(Errc::bad_argument, "the expenses entered are more than the whole bill");
  }
  if (entered == 0 || !amounts_computable(input, assemble(input))) return ok();
  if (add_limited(entered, counted_by_engine(input)) <= billed) return ok();
  return fail(Errc::bad_argument,
              "the expenses entered include items that also count for other liabilities: together "
              "they are more than the whole bill. Enter less, refuse these items, or enter the "
              "expenses of the other liabilities too");
}

}  // namespace

Result<void> check_ruling(const DecisionInput& input) {
  if (!input.ruling) return ok();
  const RulingEntries& entries = input.ruling->entries;
  if (input.ruling->verdict != ReviewDecision::accept && entries != RulingEntries{}) {
    return fail(Errc::bad_argument,
                "facts, classes, expenses and refused items go with the verdict accept only");
  }
  const AssembledBill bill = assemble(input);
  const std::size_t count = bill.items.size();
  for (std::size_t i = 0; i < entries.item_classes.size(); ++i) {
    TRY(check_item(count, entries.item_classes[i].item));
    if (i > 0 && entries.item_classes[i].item == entries.item_classes[i - 1].item) {
      return fail(Errc::bad_argument, "item " + std::to_string(entries.item_classes[i].item + 1) +
                                          " is given two classes");
    }
  }
  for (const RefusedItem& refused : entries.refused_items) TRY(check_item(count, refused.item));
  TRY(check_refused_returns(bill, entries));
  TRY(check_entered_facts(input));
  return check_expenses(input);
}

std::optional<std::uint64_t> entered_expense(const DecisionInput& input, std::uint16_t liability) {
  if (!input.ruling) return std::nullopt;
  for (const RecognizedExpense& one : input.ruling->entries.expenses) {
    if (one.liability == liability) return one.amount;
  }
  return std::nullopt;
}

bool is_computed(const DecisionInput& input, const Liability& liability) {
  if (liability.limit == 0) return false;  // the policy's class does not have it
  return liability.decider == Decider::engine || entered_expense(input, liability.id).has_value();
}

}  // namespace baolian::contracts
