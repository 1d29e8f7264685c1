/// Engine 4: deducts public funds and earlier payers from the items that they paid for. Products,
/// bill and days of cover are known to all, so every insurer computes the same.
#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "contracts/adjudication/payout.h"
#include "contracts/adjudication/rules.h"

namespace baolian::contracts {
namespace {

/// Where the day of an item lies. With other cover bases than item_date all items are `covered`.
enum class Period : std::uint8_t { before_cover, covered, after_cover };

/// Items of one invoice that every payer treats alike.
struct ItemGroup {
  Period period = Period::covered;
  std::size_t liability = 0;     ///< its index; the number of liabilities: none
  bool is_outside = false;       ///< class C. An item of unknown class counts as inside
  std::vector<bool> covered_by;  ///< for each earlier payer

  auto key() const { return std::tie(period, liability, is_outside, covered_by); }
  bool operator<(const ItemGroup& other) const { return key() < other.key(); }
};

/// Sums by group; negative while a return has not been set off.
using Amounts = std::map<ItemGroup, std::int64_t>;

/// Whether a payer covers each item of the bill, by its product and its days of cover.
std::vector<bool> items_covered_by(const EarlierPayer& payer, const DecisionInput& input,
                                   const AssembledBill& bill) {
  std::vector<bool> out(bill.items.size(), true);
  if (!payer.product) return out;
  DecisionInput published{*payer.product, payer.policy, {}, input.payload, {}, {}, input.map, {}};
  published.settlement.terms = payer.terms;
  const Product product = compared_product(published);
  const DecisionInput theirs = with_product(published, product);
  Findings unused;
  const DateFinding dates = check_dates(theirs, bill, unused);
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    const auto takes = [&](const Liability& one) { return is_eligible(one, bill.items[i]); };
    out[i] = !dates.stay_excluded && !dates.excludes(i) &&
             std::ranges::any_of(product.liabilities, takes);
  }
  return out;
}

std::vector<Amounts> group_items(const DecisionInput& input, const AssembledBill& bill,
                                 const DateFinding& dates, bool do_all_refuse = false) {
  std::vector<std::vector<bool>> covered;
  for (const EarlierPayer& payer : input.settlement.earlier) {
    covered.push_back(items_covered_by(payer, input, bill));
  }
  std::vector<Amounts> out(input.payload.invoices.size());
  Findings unused;
  const std::vector<std::int64_t> excess = excess_of_items(input, bill, dates, unused);
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    const BillItem& one = bill.items[i];
    ItemGroup group;
    if (dates.excludes(i)) {
      const bool is_after =
          one.item->day.value_or(input.payload.discharged_day) > input.policy.to_day;
      group.period = is_after ? Period::after_cover : Period::before_cover;
    }
    group.liability = !dates.excludes(i) && !one.is_refused ? liability_of(input, one)
                                                            : input.product.liabilities.size();
    group.is_outside = one.catalogue_class == CatalogueClass::c;
    for (const std::vector<bool>& of_payer : covered)
      group.covered_by.push_back(of_payer[i] && !(do_all_refuse && one.is_refused));
    out[one.item->invoice][group] += one.signed_amount() - excess[i];
    if (excess[i] == 0) continue;
    group.liability = input.product.liabilities.size();
    out[one.item->invoice][group] += excess[i];
  }
  return out;
}

/// Deducts a payment from the groups, in ascending order of `place`.
template <typename Place>
void deduct_in_order(Amounts& amounts, std::int64_t paid, const Place& place) {
  std::vector<Amounts::value_type*> groups;
  for (auto& one : amounts) groups.push_back(&one);
  std::ranges::stable_sort(groups, {}, [&](const auto* one) { return place(one->first); });
  for (auto* const one : groups) {
    const std::int64_t part = std::clamp<std::int64_t>(one->second, 0, paid);
    one->second -= part;
    paid -= part;
  }
}

auto place_for_funds(const ItemGroup& one) {
  return std::tuple(one.is_outside, one.liability, one.covered_by);
}

/// A return stays in its period as far as possible, or the policies of both periods would ignore
/// it. There it reduces items of its liability and class, then others of the liability, then the
/// rest.
void set_off_returns(Amounts& amounts) {
  for (auto& [group, amount] : amounts) {
    if (amount >= 0) continue;
    const ItemGroup& returned = group;
    deduct_in_order(amounts, -std::exchange(amount, 0), [&](const ItemGroup& one) {
      const bool is_other = one.liability != returned.liability || one.period != returned.period;
      return std::tuple(one.period != returned.period, one.period, is_other,
                        !is_other && one.is_outside != returned.is_outside, place_for_funds(one));
    });
  }
}

/// Shares the public funds among the periods in proportion to their items, first those inside the
/// catalogue. No product plays a part and running sums are rounded, so the policies of a stay
/// together deduct the funds exactly once.
std::map<Period, std::int64_t> funds_by_period(const Amounts& items, std::uint64_t funds) {
  Amounts sums;
  for (const auto& [group, amount] : items) sums[{group.period, 0, group.is_outside, {}}] += amount;
  set_off_returns(sums);
  std::map<Period, std::int64_t> out;
  for (const bool is_outside : {false, true}) {
    std::uint64_t whole = 0;
    for (const auto& [group, amount] : sums) {
      if (group.is_outside == is_outside) whole += static_cast<std::uint64_t>(amount);
    }
    const std::uint64_t paid = std::min(funds, whole);
    funds -= paid;
    WideAmount so_far = 0;
    for (const auto& [group, amount] : sums) {
      if (group.is_outside != is_outside || amount == 0) continue;
      const WideAmount before = paid * so_far / whole;
      so_far += static_cast<std::uint64_t>(amount);
      out[group.period] += static_cast<std::int64_t>(paid * so_far / whole - before);
    }
  }
  return out;
}

/// Whether the items belong to a policy for other days of the stay, such as last year's, that paid
/// after this payer. It has deducted the payer's payout from them last. So must this policy, or
/// each would deduct it from the other's days.
bool is_counted_by_other_policy(const DecisionInput& input, const ItemGroup& group,
                                std::size_t payer) {
  if (group.period == Period::covered) return false;
  for (std::size_t i = payer + 1; i < group.covered_by.size(); ++i) {
    const EarlierPayer& other = input.settlement.earlier[i];
    if (group.covered_by[i] && other.product &&
        other.product->cover_basis == CoverBasis::item_date &&
        (other.policy.to_day < input.policy.from_day ||
         other.policy.from_day > input.policy.to_day)) {
      return true;
    }
  }
  return false;
}

/// The items of an invoice after returns, and what public funds and earlier payers left of them.
struct InvoiceItems {
  Amounts billed;
  Amounts left;
};

InvoiceItems deduct_payments(const DecisionInput& input, std::size_t invoice, Amounts amounts) {
  const auto shares = funds_by_period(amounts, paid_by_funds(input.payload.invoices[invoice]));
  set_off_returns(amounts);
  InvoiceItems out{amounts, amounts};
  for (const auto& share : shares) {
    deduct_in_order(out.left, share.second, [&](const ItemGroup& one) {
      return std::tuple(one.period != share.first, place_for_funds(one));
    });
  }
  const std::size_t none = input.product.liabilities.size();
  for (std::size_t payer = 0; payer < input.settlement.earlier.size(); ++payer) {
    const auto paid = static_cast<std::int64_t>(paid_by(input.settlement.earlier[payer], invoice));
    deduct_in_order(out.left, paid, [&](const ItemGroup& one) {
      return std::tuple(!one.covered_by[payer], is_counted_by_other_policy(input, one, payer),
                        one.liability != none, one.liability, one.is_outside, one.covered_by);
    });
  }
  return out;
}

}  // namespace

std::vector<std::vector<Expense>> expenses_after_payers(const DecisionInput& input,
                                                        const AssembledBill& bill,
                                                        const DateFinding& dates) {
  const std::size_t none = input.product.liabilities.size();
  const std::vector<Amounts> invoices = group_items(input, bill, dates);
  std::vector<std::vector<Expense>> out(none, std::vector<Expense>(invoices.size()));
  for (std::size_t invoice = 0; invoice < invoices.size(); ++invoice) {
    const InvoiceItems items = deduct_payments(input, invoice, invoices[invoice]);
    for (const auto& [group, amount] : items.billed) {
      if (group.liability == none) continue;
      Expense& expense = out[group.liability][invoice];
      expense.eligible += static_cast<std::uint64_t>(amount);
      expense.counted += static_cast<std::uint64_t>(items.left.at(group));
    }
  }
  return out;
}

std::vector<RecognizedExpense> expenses_if_all_refuse(const DecisionInput& published) {
  if (!published.ruling || published.ruling->entries.refused_items.empty()) return {};
  const Product product = compared_product(published);
  const DecisionInput input = with_product(published, product);
  const AssembledBill bill = assemble(input);
  if (!amounts_computable(input, bill)) return {};
  Findings unused;
  const DateFinding dates = check_dates(input, bill, unused);
  if (dates.stay_excluded) return {};
  const auto by_liability = [&](bool do_all_refuse) {
    std::vector<std::uint64_t> sums(product.liabilities.size() + 1);
    const std::vector<Amounts> invoices = group_items(input, bill, dates, do_all_refuse);
    for (std::size_t i = 0; i < invoices.size(); ++i) {
      const InvoiceItems items = deduct_payments(input, i, invoices[i]);
      for (const auto& [group, amount] : items.left)
        sums[group.liability] += static_cast<std::uint64_t>(amount);
    }
    return sums;
  };
  const std::vector<std::uint64_t> counted = by_liability(false);
  const std::vector<std::uint64_t> lowest = by_liability(true);
  std::vector<RecognizedExpense> out;
  for (std::size_t l = 0; l < product.liabilities.size(); ++l) {
    const std::uint16_t id = product.liabilities[l].id;
    if (lowest[l] < counted[l] && !entered_expense(input, id)) out.push_back({id, lowest[l]});
  }
  return out;
}

std::vector<LeftByDays> left_by_days(const DecisionInput& input, const AssembledBill& bill,
                                     const DateFinding& dates) {
  const std::vector<Amounts> invoices = group_items(input, bill, dates);
  std::vector<LeftByDays> out(invoices.size());
  for (std::size_t invoice = 0; invoice < invoices.size(); ++invoice) {
    const InvoiceItems items = deduct_payments(input, invoice, invoices[invoice]);
    for (const auto& [group, amount] : items.left) {
      (group.period == Period::covered ? out[invoice].with_cover : out[invoice].without_cover) +=
          static_cast<std::uint64_t>(amount);
    }
  }
  return out;
}

std::uint64_t paid_by(const EarlierPayer& payer, std::size_t invoice) {
  return invoice < payer.payouts.size() ? std::min(payer.payouts[invoice], kExpenseMax) : 0;
}

}  // namespace baolian::contracts
