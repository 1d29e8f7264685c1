#include "contracts/adjudication/bill.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "contracts/adjudication/comparable_code.h"
#include "contracts/adjudication/payout.h"
#include "contracts/adjudication/rules.h"
#include "core/normalized_text.h"

namespace baolian::contracts {
namespace {

bool sets_unknown_class(const ItemClass& set, const std::vector<BillItem>& items) {
  return set.catalogue_class != CatalogueClass::unknown && set.item < items.size() &&
         items[set.item].catalogue_class == CatalogueClass::unknown;
}

/// Whether the lines that a supplement adds were missing. If an invoice's items would then exceed
/// its total, the bill already has the line.
bool fits_totals(const BillSupplement& supplement, const std::vector<BillItem>& items,
                 const std::vector<Invoice>& invoices) {
  ItemSums sums(invoices.size());
  for (const BillItem& one : items) sums.add(one);
  for (const Item& item : supplement.items) sums.add({&item, item.catalogue_class, {}});
  return std::ranges::all_of(supplement.items, [&](const Item& item) {
    const auto& total = invoices[item.invoice].total;
    return !total || sums.sum(item.invoice) <= *total;
  });
}

/// Applies a person's entries. They override the bill and its supplements.
void apply_entries(const DecisionInput& input, std::vector<BillItem>& items) {
  if (!input.ruling) return;
  for (const ItemClass& set : input.ruling->entries.item_classes) {
    if (set.item < items.size()) items[set.item].catalogue_class = set.catalogue_class;
  }
  for (const RefusedItem& refused : input.ruling->entries.refused_items) {
    if (refused.item < items.size()) items[refused.item].is_refused = true;
  }
}

/// Engines 1 and 2: the first charge with the same codes as the credit.
std::vector<const BillItem*> first_charge(const std::vector<const BillItem*>& charges) {
  return {charges.begin(), charges.begin() + (charges.empty() ? 0 : 1)};
}

/// The charges that the credit can belong to. It is not more than what was charged, so smaller
/// charges count only if it is more than each of them.
std::vector<const BillItem*> large_enough(std::vector<const BillItem*> charges,
                                          const BillItem& credit) {
  const auto is_small = [&](const BillItem* charge) {
    return charge->item->amount.value_or(0) < credit.item->amount.value_or(0);
  };
  if (!std::ranges::all_of(charges, is_small)) std::erase_if(charges, is_small);
  return charges;
}

/// Matches each credit with the charges that have the same codes, or without codes the same name.
/// If a person refused the charges, the credit is refused too. A credit of unknown class has the
/// class of the charges. If they have several classes, its class stays unknown.
void settle_credits(std::uint16_t engine, std::vector<BillItem>& items) {
  // A bill can have thousands of items with thousands of codes, so they are not compared in pairs.
  const auto key_of = [engine](const BillItem& one) {
    const bool is_by_name = engine >= 3 && one.item->code.empty();
    std::tuple key(one.item->invoice, one.codes, is_by_name ? normalized(one.item->name) : "");
    std::ranges::sort(std::get<1>(key));
    return key;
  };
  const bool has_credits =
      std::ranges::any_of(items, [](const BillItem& one) { return one.is_credit; });
  std::map<decltype(key_of(items.front())), std::vector<const BillItem*>> charges_of;
  for (const BillItem& one : items) {
    if (has_credits && !one.is_credit) charges_of[key_of(one)].push_back(&one);
  }
  for (BillItem& credit : items) {
    if (!credit.is_credit) continue;
    const auto same = charges_of.find(key_of(credit));
    if (same == charges_of.end()) continue;
    const std::vector<const BillItem*> charges =
        engine < 3 ? first_charge(same->second) : large_enough(same->second, credit);
    if (charges.empty()) continue;
    const auto all = [&](auto holds) { return std::ranges::all_of(charges, holds); };
    const CatalogueClass charged = charges.front()->catalogue_class;
    credit.is_refused =
        credit.is_refused || all([](const BillItem* one) { return one->is_refused; });
    if (credit.catalogue_class == CatalogueClass::unknown &&
        all([&](const BillItem* one) { return one->catalogue_class == charged; })) {
      credit.catalogue_class = charged;
    }
  }
}

/// Hospitals round each line and the total by themselves. A difference of at most half a minor unit
/// for each line, or the product's tolerance, belongs to the largest charge of the invoice.
void settle_rounding(std::vector<BillItem>& items, const std::vector<Invoice>& invoices,
                     std::uint64_t tolerance) {
  ItemSums sums(invoices.size());
  std::vector<std::int64_t> lines(invoices.size(), 0);
  std::vector<BillItem*> largest(invoices.size(), nullptr);
  for (BillItem& one : items) {
    const std::size_t invoice = one.item->invoice;
    sums.add(one);
    ++lines[invoice];
    BillItem*& charge = largest[invoice];
    if (!one.is_credit && one.item->amount &&
        (charge == nullptr || *one.item->amount > *charge->item->amount)) {
      charge = &one;
    }
  }
  for (std::size_t i = 0; i < invoices.size(); ++i) {
    const std::uint64_t total = invoices[i].total.value_or(0);
    if (total == 0 || total > kExpenseMax || !sums.is_computable(i) || largest[i] == nullptr)
      continue;
    const auto left = static_cast<std::int64_t>(total) - static_cast<std::int64_t>(sums.sum(i));
    const std::int64_t difference = left < 0 ? -left : left;
    const bool is_small =
        2 * difference <= lines[i] + 1 || static_cast<std::uint64_t>(difference) <= tolerance;
    const bool is_rounding = is_small && sums.excess_credit(i) == 0;
    const auto amount = static_cast<std::int64_t>(*largest[i]->item->amount);
    if (is_rounding && amount + left > 0) largest[i]->rounding = left;
  }
}

bool is_usable(const BillSupplement& supplement, const std::vector<BillItem>& items,
               const std::vector<Invoice>& invoices) {
  if (items.size() + supplement.items.size() > kItemsMax) return false;
  for (std::size_t i = 0; i < supplement.item_classes.size(); ++i) {
    const ItemClass& set = supplement.item_classes[i];
    if (!sets_unknown_class(set, items)) return false;
    // Classes are sorted by item, so equal items are adjacent.
    if (i > 0 && supplement.item_classes[i - 1].item >= set.item) return false;
  }
  const bool is_whole = std::ranges::all_of(supplement.items, [&](const Item& item) {
    return item.invoice < invoices.size() && item.amount.has_value();
  });
  return is_whole && fits_totals(supplement, items, invoices);
}

}  // namespace

std::uint64_t Accumulators::value(std::uint16_t id) const {
  const auto found = std::ranges::lower_bound(values, id, {}, &AccumulatorValue::id);
  return found != values.end() && found->id == id ? found->amount : 0;
}

bool Accumulators::has(std::uint16_t id) const {
  return std::ranges::binary_search(values, id, {}, &AccumulatorValue::id);
}

void Accumulators::set(std::uint16_t id, std::uint64_t amount) {
  const auto at = std::ranges::lower_bound(values, id, {}, &AccumulatorValue::id);
  if (at != values.end() && at->id == id) {
    at->amount = amount;
  } else {
    values.insert(at, {id, amount});
  }
}

void ItemSums::add(const BillItem& one) {
  std::uint64_t& sum = (one.is_credit ? credited_ : charged_)[one.item->invoice];
  const std::uint64_t amount = std::min(one.item->amount.value_or(0), kExpenseMax + 1);
  sum = add_limited(sum, amount + static_cast<std::uint64_t>(one.rounding));
}

bool ItemSums::is_computable(std::size_t invoice) const {
  return charged_[invoice] <= kExpenseMax && credited_[invoice] <= kExpenseMax;
}

std::uint64_t ItemSums::sum(std::size_t invoice) const {
  return charged_[invoice] - std::min(charged_[invoice], credited_[invoice]);
}

std::uint64_t ItemSums::excess_credit(std::size_t invoice) const {
  return credited_[invoice] - std::min(charged_[invoice], credited_[invoice]);
}

std::vector<CodedValue> compared_codes(std::uint16_t engine, const std::string& system,
                                       const std::string& code,
                                       const std::vector<FurtherCode>& further, std::size_t index) {
  if (engine < 2) return {{system, code}};
  std::vector<CodedValue> out;
  const auto add = [&](const std::string& of_system, const std::string& text) {
    const auto codes = engine < 3 ? std::vector{normalized(text)} : comparable_codes(text);
    for (const std::string& one : codes) out.push_back({normalized(of_system), one});
  };
  add(system, code);
  const auto before = [](const FurtherCode& one, std::size_t wanted) { return one.index < wanted; };
  for (auto one = std::lower_bound(further.begin(), further.end(), index, before);
       one != further.end() && one->index == index; ++one) {
    add(one->system, one->code);
  }
  return out;
}

std::set<std::string> codes_and_name(const Item& item, const std::vector<CodedValue>& codes) {
  std::set<std::string> out = {normalized(item.name)};
  for (const CodedValue& one : codes) out.insert(one.code);
  out.erase("");
  return out;
}

AssembledBill assemble(const DecisionInput& input) {
  AssembledBill out;
  const std::vector<Item>& items = input.payload.items;
  const BillAdditions& additions = input.payload.additions;
  const auto add = [&](const Item& item, std::size_t index) {
    const bool is_credit = additions.is_credit(index);
    out.items.push_back(
        {&item, item.catalogue_class,
         compared_codes(input.engine, item.system, item.code, additions.item_codes, index),
         is_credit});
  };
  out.items.reserve(items.size());
  for (std::size_t i = 0; i < items.size(); ++i) add(items[i], i);
  for (std::size_t i = 0; i < input.supplements.size(); ++i) {
    const BillSupplement& supplement = input.supplements[i];
    const auto index = static_cast<std::uint32_t>(i);
    if (supplement.item_classes.empty() && supplement.items.empty()) {
      out.to_read.push_back(index);
    } else if (!is_usable(supplement, out.items, input.payload.invoices)) {
      out.unusable.push_back(index);
    } else {
      for (const ItemClass& set : supplement.item_classes) {
        out.items[set.item].catalogue_class = set.catalogue_class;
      }
      // Further codes and credits refer only to the payload's own items.
      for (const Item& item : supplement.items) add(item, SIZE_MAX);
    }
  }
  apply_entries(input, out.items);
  settle_credits(input.engine, out.items);
  if (input.engine >= 3) {
    settle_rounding(out.items, input.payload.invoices, input.product.settlement.items_tolerance);
  }
  return out;
}

}  // namespace baolian::contracts
