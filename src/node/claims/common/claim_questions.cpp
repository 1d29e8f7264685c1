#include "node/claims/common/claim_questions.h"

#include <algorithm>
#include <deque>
#include <ranges>
#include <set>
#include <string>
#include <tuple>

#include "contracts/adjudication/bill.h"
#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/terms.h"

namespace baolian::node::desk {
namespace {

using contracts::AssembledBill;
using contracts::BillItem;
using contracts::CatalogueClass;
using contracts::DecisionInput;
using contracts::Liability;
using contracts::ReasonCode;

/// More items without a class are one question.
constexpr std::size_t kClassQuestionsMax = 4;

/// A bill with its product's codes in the form that the rules compare.
struct Compared {
  explicit Compared(const DecisionInput& published)
      : product(contracts::compared_product(published)),
        input(contracts::with_product(published, product)),
        bill(contracts::assemble(input)) {}
  Compared(const Compared&) = delete;
  Compared& operator=(const Compared&) = delete;

  const contracts::Product product;
  const DecisionInput input;
  const AssembledBill bill;
};

std::vector<std::uint16_t> items_that_may_belong(const Liability& liability,
                                                 const AssembledBill& bill) {
  std::vector<std::uint16_t> out;
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    contracts::BillItem one = bill.items[i];
    if (one.catalogue_class == CatalogueClass::unknown) one.catalogue_class = CatalogueClass::c;
    if (contracts::is_eligible(liability, one)) out.push_back(static_cast<std::uint16_t>(i));
  }
  return out;
}

/// Sorts the entries and keeps the first one of each number.
template <typename Entry>
void keep_first(std::vector<Entry>& entries, std::uint16_t Entry::*number) {
  std::stable_sort(entries.begin(), entries.end(),
                   [&](const Entry& a, const Entry& b) { return a.*number < b.*number; });
  const auto is_same = [&](const Entry& a, const Entry& b) { return a.*number == b.*number; };
  entries.erase(std::unique(entries.begin(), entries.end(), is_same), entries.end());
}

/// The charges that a return may reverse, the likeliest first.
std::vector<std::size_t> charges_of(std::size_t index, const AssembledBill& bill,
                                    const std::vector<std::set<std::string>>& marks) {
  std::set<std::tuple<bool, bool, bool, std::size_t>> ranked;
  const BillItem& credit = bill.items[index];
  const auto is_shared = [&](const std::string& mark) { return marks[index].contains(mark); };
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    const BillItem& one = bill.items[i];
    if (one.is_credit || std::ranges::none_of(marks[i], is_shared)) continue;
    ranked.emplace(one.codes != credit.codes, one.item->name != credit.item->name,
                   one.item->invoice != credit.item->invoice, i);
  }
  std::vector<std::size_t> out;
  for (const auto& one : ranked) out.push_back(std::get<std::size_t>(one));
  return out;
}

/// The engine counts a return only within its invoice, liability and cover. In this bill each
/// unclear return has those of its charges. `lines` owns the new items.
AssembledBill with_returns_at_charges(const Compared& compared,
                                      std::deque<contracts::Item>& lines) {
  const AssembledBill& bill = compared.bill;
  contracts::Findings found;
  contracts::check_returns(compared.input, bill, found);
  if (found.persons.empty()) return bill;
  std::set<std::size_t> unclear;
  for (const auto& doubt : found.persons) unclear.insert(doubt.detail);
  std::vector<std::uint64_t> left;
  std::vector<std::set<std::string>> marks;
  std::vector<std::size_t> returns;
  for (const BillItem& one : bill.items) {
    if (one.is_credit && !one.is_refused) returns.push_back(left.size());
    left.push_back(one.item->amount.value_or(0));
    marks.push_back(contracts::codes_and_name(*one.item, one.codes));
  }
  const auto credit_like = [&](BillItem one, std::uint64_t amount) {
    lines.emplace_back(*one.item).amount = amount;
    one.item = &lines.back();
    one.is_credit = true;
    one.rounding = 0;
    return one;
  };
  // Clear returns stay where they are, and use up their charges first.
  std::stable_partition(returns.begin(), returns.end(),
                        [&](std::size_t i) { return !unclear.contains(i); });
  AssembledBill out = bill;
  for (const std::size_t credit : returns) {
    const bool moves = unclear.contains(credit);
    for (const std::size_t charge : charges_of(credit, bill, marks)) {
      const std::uint64_t part = std::min(left[credit], left[charge]);
      left[credit] -= part;
      left[charge] -= part;
      if (moves && part > 0) out.items.push_back(credit_like(bill.items[charge], part));
    }
    if (moves) out.items[credit] = credit_like(bill.items[credit], left[credit]);
  }
  return out;
}

/// The liability that takes the item; 0: none.
std::uint16_t owner_of(const Compared& compared, const BillItem& one) {
  for (const auto decider : {contracts::Decider::person, contracts::Decider::engine}) {
    for (const Liability& liability : compared.product.liabilities) {
      const bool counts =
          liability.decider == decider && contracts::is_computed(compared.input, liability);
      if (counts && !one.is_refused && contracts::is_eligible(liability, one)) return liability.id;
    }
  }
  return 0;
}

/// Each liability's items, and what other payers left of them.
std::vector<contracts::Expense> expense_by_liability(const DecisionInput& input,
                                                     const AssembledBill& bill) {
  contracts::Findings unused;
  const auto dates = contracts::check_dates(input, bill, unused);
  std::vector<contracts::Expense> out;
  for (const auto& invoices : contracts::expenses(input, bill, dates)) {
    contracts::Expense& sum = out.emplace_back();
    for (const contracts::Expense& one : invoices) {
      sum.eligible = contracts::add_limited(sum.eligible, one.eligible);
      sum.counted = contracts::add_limited(sum.counted, one.counted);
    }
  }
  return out;
}

/// Computes the expenses from `first` on. If the bill has an unclear return, it adds those of all
/// liabilities: the return also lowers its own invoice, and the engine would cut the items of that
/// invoice to what remains. An entered expense can be paid from any invoice.
void count_expenses(DecisionInput input, std::size_t first, contracts::Ruling& ruling) {
  input.ruling = ruling;
  if (!contracts::check_ruling(input)) return;
  for (auto& one : input.ruling->entries.expenses | std::views::drop(first))
    one.amount = contracts::kExpenseToCount;
  const Compared compared(input);
  if (!contracts::amounts_computable(compared.input, compared.bill)) return;
  std::deque<contracts::Item> lines;
  const auto as_billed = expense_by_liability(compared.input, compared.bill);
  const AssembledBill moved = with_returns_at_charges(compared, lines);
  const auto net = expense_by_liability(compared.input, moved);
  auto& entered = ruling.entries.expenses;
  for (const Liability& one : compared.product.liabilities) {
    const bool has_expense = net[one.id - 1U].counted + as_billed[one.id - 1U].counted > 0;
    if (!lines.empty() && has_expense && !contracts::entered_expense(input, one.id))
      entered.push_back({one.id, 0});
  }
  std::uint64_t items = 0;
  for (const contracts::Expense& one : net) items += one.eligible;
  std::uint64_t discount = items - std::min(items, contracts::billed_total(input.payload));
  for (std::size_t i = first; i < entered.size(); ++i) {
    const Liability& liability = *compared.product.find_liability(entered[i].liability);
    if (liability.terms.benefit) {
      entered[i].amount = contracts::benefit_by_terms(compared.input, compared.bill, liability);
      continue;
    }
    const std::uint64_t counted = net[entered[i].liability - 1U].counted;
    const std::uint64_t part = std::min(counted, discount);
    entered[i].amount = counted - part;
    discount -= part;
  }
}

}  // namespace

std::vector<contracts::DecisionReason> all_doubts(const DecisionInput& input) {
  const Compared compared(input);
  if (!contracts::amounts_computable(compared.input, compared.bill)) return {};
  contracts::Findings found;
  contracts::check_amounts(compared.input, compared.bill, found);
  contracts::check_codes(compared.input, compared.bill, found);
  contracts::check_enrolment(compared.input, found);
  contracts::check_returns(compared.input, compared.bill, found);
  contracts::check_policy_terms(compared.input, compared.bill, found);
  contracts::check_facts(compared.input, compared.bill, found);
  found.papers.insert(found.papers.end(), found.persons.begin(), found.persons.end());
  return found.papers;
}

std::vector<Question> questions_about(const DecisionInput& input) {
  const Compared compared(input);
  std::vector<Question> out;
  const auto doubts = all_doubts(input);
  const auto unknown = static_cast<std::size_t>(
      std::ranges::count(doubts, ReasonCode::class_unknown, &contracts::DecisionReason::code));
  for (const auto& doubt : doubts) {
    if (doubt.code != ReasonCode::class_unknown) continue;
    if (out.empty() || unknown <= kClassQuestionsMax) {
      out.push_back({Topic::item_class, {Choice::a, Choice::b, Choice::c}});
    }
    std::vector<Choice>& choices = out.back().choices;
    if (!compared.bill.items[doubt.detail].is_credit && choices.back() != Choice::refuse)
      choices.push_back(Choice::refuse);
    out.back().items.push_back(static_cast<std::uint16_t>(doubt.detail));
  }
  for (const auto& doubt : doubts) {
    if (doubt.code != ReasonCode::liability_by_person) continue;
    const Liability& liability = *compared.product.find_liability(doubt.detail);
    if (liability.terms.benefit) {
      out.push_back({Topic::liability, {Choice::belongs, Choice::accept}, {}, liability.id});
      continue;
    }
    out.push_back({Topic::liability,
                   {Choice::belongs, Choice::accept, Choice::refuse},
                   items_that_may_belong(liability, compared.bill),
                   liability.id});
  }
  if (!input.settlement.terms.is_pre_existing && contracts::needs_history(input)) {
    out.push_back({Topic::history, {Choice::no, Choice::yes}});
  }
  if (out.empty()) out.emplace_back();
  return out;
}

contracts::Ruling with_answers(const DecisionInput& input, contracts::Ruling entered,
                               const std::vector<Question>& questions,
                               const std::vector<Choice>& answers) {
  contracts::RulingEntries& entries = entered.entries;
  // An expense that was entered before must not pay what the answer excludes.
  for (std::size_t i = 0; i < questions.size(); ++i) {
    if (questions[i].topic != Topic::liability) continue;
    if (answers[i] != Choice::accept && answers[i] != Choice::refuse) continue;
    std::erase_if(entries.expenses,
                  [&](const auto& one) { return one.liability == questions[i].liability; });
  }
  const bool is_history_entered = entered.is_pre_existing.has_value();
  const std::size_t own_expenses = entries.expenses.size();
  const AssembledBill bill = contracts::assemble(input);
  for (std::size_t i = 0; i < questions.size(); ++i) {
    const Question& question = questions[i];
    if (question.topic == Topic::history && answers[i] != Choice::open && !is_history_entered) {
      entered.is_pre_existing = answers[i] == Choice::yes;
    }
    const auto item_class = enum_from_name<CatalogueClass>(enum_name(answers[i]));
    for (const std::uint16_t item : question.items) {
      if (item_class) entries.item_classes.push_back({item, *item_class});
      // A return follows its charge.
      if (answers[i] == Choice::refuse && !bill.items[item].is_credit)
        entries.refused_items.push_back({item, "不予赔付"});
    }
    const bool is_entered = std::ranges::count(entries.expenses, question.liability,
                                               &contracts::RecognizedExpense::liability) > 0;
    if (answers[i] == Choice::belongs && !is_entered)
      entries.expenses.push_back({question.liability, 0});
  }
  keep_first(entries.item_classes, &contracts::ItemClass::item);
  keep_first(entries.refused_items, &contracts::RefusedItem::item);
  count_expenses(input, own_expenses, entered);
  std::sort(entries.expenses.begin(), entries.expenses.end());
  return entered;
}

std::vector<std::uint16_t> liabilities_of_items(const DecisionInput& input) {
  const Compared compared(input);
  std::vector<std::uint16_t> out;
  for (const contracts::BillItem& one : compared.bill.items) out.push_back(owner_of(compared, one));
  return out;
}

}  // namespace baolian::node::desk
