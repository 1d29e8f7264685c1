#include "claims/self_pay.h"

#include <algorithm>
#include <map>

namespace baolian::claims {
namespace {

/// The new item has the codes and the sign of the one from which it is taken.
void split_off_self_pay(contracts::ClaimPayload& bill, std::uint16_t index) {
  const auto added = static_cast<std::uint16_t>(bill.items.size());
  contracts::Item part = bill.items[index];
  part.amount = std::min(part.amount.value_or(0), part.self_pay.value_or(0));
  part.catalogue_class = contracts::CatalogueClass::c;
  std::optional<std::uint64_t>& rest = bill.items[index].amount;
  rest = rest.value_or(0) - part.amount.value_or(0);
  bill.items.push_back(std::move(part));
  std::vector<contracts::FurtherCode>& codes = bill.additions.item_codes;
  const auto first = std::ranges::lower_bound(codes, index, {}, &contracts::FurtherCode::index);
  const auto last = std::ranges::upper_bound(codes, index, {}, &contracts::FurtherCode::index);
  for (const contracts::FurtherCode& one : std::vector(first, last)) {
    codes.push_back({added, one.system, one.code});
  }
  std::vector<std::uint16_t>& credits = bill.additions.credits;
  if (std::ranges::binary_search(credits, index)) credits.push_back(added);
}

bool is_named_by(const contracts::RulingEntries& entries, std::uint16_t item) {
  return std::ranges::count(entries.item_classes, item, &contracts::ItemClass::item) > 0 ||
         std::ranges::count(entries.refused_items, item, &contracts::RefusedItem::item) > 0;
}

std::map<std::uint16_t, std::uint64_t> expense_of_liabilities(const contracts::Decision& decision) {
  std::map<std::uint16_t, std::uint64_t> out;
  for (const contracts::ExpenseLine& line : contracts::expense_lines(decision)) {
    if (line.invoice != contracts::kNoInvoice) out[line.liability] += line.amount;
  }
  return out;
}

}  // namespace

std::vector<std::uint16_t> self_pay_items(const contracts::ClaimPayload& bill) {
  std::vector<std::uint16_t> out;
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    const contracts::Item& item = bill.items[i];
    if (item.catalogue_class != contracts::CatalogueClass::c && item.self_pay.value_or(0) > 0 &&
        item.amount.value_or(0) > 0) {
      out.push_back(static_cast<std::uint16_t>(i));
    }
  }
  return out;
}

std::vector<std::string> problem_texts(const contracts::ClaimPayload& bill) {
  std::vector<std::string> out;
  out.reserve(bill.problems.size());
  for (const contracts::Problem& one : bill.problems) out.push_back(contracts::problem_text(one));
  const auto count = std::ranges::count_if(self_pay_items(bill), [&](std::uint16_t item) {
    return bill.items[item].catalogue_class != contracts::CatalogueClass::unknown;
  });
  if (count > 0) out.push_back("self_pay_part " + std::to_string(count));
  return out;
}

std::optional<contracts::Decision> decision_with_self_pay(const contracts::DecisionInput& input,
                                                          const contracts::Decision& as_sent) {
  std::vector<std::uint16_t> items = self_pay_items(input.payload);
  if (input.ruling) {
    const contracts::RulingEntries& entries = input.ruling->entries;
    std::erase_if(items, [&](std::uint16_t item) { return is_named_by(entries, item); });
  }
  if (items.empty()) return std::nullopt;
  contracts::ClaimPayload bill = input.payload;
  for (const std::uint16_t item : items) split_off_self_pay(bill, item);
  // The lines of supplements are numbered on from the bill's last item.
  std::vector<contracts::BillSupplement> supplements = input.supplements;
  for (contracts::BillSupplement& supplement : supplements) {
    for (contracts::ItemClass& one : supplement.item_classes) {
      if (one.item < input.payload.items.size()) continue;
      one.item = static_cast<std::uint16_t>(one.item + items.size());
    }
  }
  contracts::Decision out = contracts::decide(
      {input.product, input.policy, input.accumulators, bill, std::move(supplements),
       input.invoices, input.map, input.ruling, input.engine, input.settlement});
  const auto differs = [&](const contracts::AccumulatorValue& one) {
    return out.after.value(one.id) != as_sent.after.value(one.id);
  };
  const bool is_same = out.outcome == as_sent.outcome && out.payable == as_sent.payable &&
                       std::ranges::none_of(out.after.values, differs) &&
                       std::ranges::none_of(as_sent.after.values, differs);
  return is_same ? std::nullopt : std::optional(std::move(out));
}

std::vector<contracts::RecognizedExpense> expenses_to_enter(const contracts::Decision& as_sent,
                                                            const contracts::Decision& wanted) {
  std::map<std::uint16_t, std::uint64_t> amounts = expense_of_liabilities(wanted);
  for (const auto& [liability, amount] : expense_of_liabilities(as_sent)) {
    if (amounts[liability] == amount) amounts.erase(liability);
  }
  std::vector<contracts::RecognizedExpense> out;
  out.reserve(amounts.size());
  for (const auto& [liability, amount] : amounts) out.push_back({liability, amount});
  return out;
}

}  // namespace baolian::claims
