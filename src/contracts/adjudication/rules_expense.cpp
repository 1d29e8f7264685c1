/// Assigns the items of an invoice to liabilities and deducts what others have already paid.
#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "contracts/adjudication/bill.h"
#include "contracts/adjudication/rules.h"
#include "core/normalized_text.h"

namespace baolian::contracts {
namespace {

/// Amounts of each invoice inside and outside of the basic-insurance catalogue. Items of unknown
/// class count as inside, because basic insurance may have paid for them.
struct ByCatalogue {
  ItemSums inside;
  ItemSums outside;

  explicit ByCatalogue(std::size_t invoices) : inside(invoices), outside(invoices) {}
  void add(const BillItem& one) {
    (one.catalogue_class == CatalogueClass::c ? outside : inside).add(one);
  }
};

/// Deducts `paid` from `amount` as far as possible, and reduces `paid` by that part.
void deduct(std::uint64_t& amount, std::uint64_t& paid) {
  const std::uint64_t part = std::min(amount, paid);
  amount -= part;
  paid -= part;
}

bool is_counted(const DateFinding& dates, const BillItem& one, std::size_t index) {
  return one.item->amount && !one.is_refused && !dates.excludes(index);
}

/// The liability that the item belongs to; end if there is none. Liabilities for which a person
/// entered an expense have priority.
std::vector<Liability>::const_iterator owner_of(const DecisionInput& input, const BillItem& one) {
  const auto& liabilities = input.product.liabilities;
  const auto find = [&](Decider decider) {
    return std::ranges::find_if(liabilities, [&](const Liability& liability) {
      return liability.decider == decider && is_computed(input, liability) &&
             is_eligible(liability, one);
    });
  };
  const auto by_person = find(Decider::person);
  return by_person != liabilities.end() ? by_person : find(Decider::engine);
}

/// Sums of items by liability. The first entry has the items without cover on their day, the last
/// one those without liability. Engine 2 counted all of these as items without liability.
std::vector<ByCatalogue> items_by_owner(const DecisionInput& input, const AssembledBill& bill,
                                        const DateFinding& dates) {
  const auto& liabilities = input.product.liabilities;
  std::vector<ByCatalogue> out(liabilities.size() + 2, ByCatalogue(input.payload.invoices.size()));
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    const BillItem& one = bill.items[i];
    if (dates.excludes(i) && input.engine >= 3) {
      out.front().add(one);
      continue;
    }
    const auto owner = is_counted(dates, one, i) ? owner_of(input, one) : liabilities.end();
    out[static_cast<std::size_t>(owner - liabilities.begin()) + 1].add(one);
  }
  return out;
}

/// The expenses of one invoice, by liability. What others paid counts first against items without
/// cover on their day, which others insure: a stay across two policies is paid as one under one.
std::vector<Expense> split_invoice(const DecisionInput& input,
                                   const std::vector<ByCatalogue>& owners, std::size_t invoice) {
  const Invoice& bill = input.payload.invoices[invoice];
  std::uint64_t basic = paid_by_funds(bill);
  const std::uint64_t left_by_basic =
      bill.total.value_or(0) - std::min(bill.total.value_or(0), basic);
  std::uint64_t earlier = left_by_basic - std::min(left_by_basic, input.invoices[invoice].balance);

  std::vector<std::uint64_t> inside;
  std::vector<std::uint64_t> outside;
  for (const ByCatalogue& one : owners) {
    // A credit may have another class than the charge that it reverses.
    std::uint64_t excess_inside = one.inside.excess_credit(invoice);
    std::uint64_t excess_outside = one.outside.excess_credit(invoice);
    inside.push_back(one.inside.sum(invoice));
    outside.push_back(one.outside.sum(invoice));
    deduct(inside.back(), excess_outside);
    deduct(outside.back(), excess_inside);
  }
  std::vector<Expense> out(owners.size() - 2);
  for (std::size_t l = 0; l < out.size(); ++l) out[l].eligible = inside[l + 1] + outside[l + 1];
  deduct(outside.front(), basic);
  for (std::uint64_t& amount : inside) deduct(amount, basic);
  for (std::uint64_t& amount : outside) deduct(amount, basic);
  std::uint64_t without_cover = inside.front() + outside.front();
  deduct(without_cover, earlier);
  for (std::size_t l = 0; l < out.size(); ++l) {
    out[l].counted = inside[l + 1] + outside[l + 1];
    deduct(out[l].counted, earlier);
  }
  return out;
}

/// The expenses of a liability by engine 1: an item may count for several liabilities.
std::vector<Expense> overlapping(const DecisionInput& input, const AssembledBill& bill,
                                 const DateFinding& dates, const Liability& liability) {
  std::vector<Expense> out(input.payload.invoices.size());
  if (liability.decider != Decider::engine) return out;
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    const BillItem& one = bill.items[i];
    if (!is_counted(dates, one, i) || !is_eligible(liability, one)) continue;
    out[one.item->invoice].eligible += *one.item->amount;
  }
  for (Expense& one : out) one.counted = one.eligible;
  return out;
}

}  // namespace

std::size_t liability_of(const DecisionInput& input, const BillItem& item) {
  return static_cast<std::size_t>(owner_of(input, item) - input.product.liabilities.begin());
}

void check_returns(const DecisionInput& input, const AssembledBill& bill, Findings& findings) {
  if (input.payload.additions.credits.empty()) return;
  Findings unused;
  const DateFinding dates = check_dates(input, bill, unused);
  if (dates.stay_excluded) return;
  // Items of one kind are paid alike, so it does not matter which of them was returned.
  const auto kind_of = [&](std::size_t i) {
    const BillItem& one = bill.items[i];
    return std::tuple(one.item->invoice, std::set(one.codes.begin(), one.codes.end()),
                      one.item->code.empty() ? normalized(one.item->name) : "",
                      owner_of(input, one) - input.product.liabilities.begin(), dates.excludes(i));
  };
  std::map<decltype(kind_of(0)), ItemSums> sums;
  std::set<std::string> charged;
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    const BillItem& one = bill.items[i];
    const BillItem unrounded = {one.item, one.catalogue_class, {}, one.is_credit};
    sums.try_emplace(kind_of(i), input.payload.invoices.size()).first->second.add(unrounded);
    if (!one.is_credit) charged.merge(codes_and_name(*one.item, one.codes));
  }
  const auto is_charged = [&](const std::string& one) { return charged.contains(one); };
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    const BillItem& one = bill.items[i];
    if (one.is_credit && std::ranges::any_of(codes_and_name(*one.item, one.codes), is_charged) &&
        sums.at(kind_of(i)).excess_credit(one.item->invoice) > 0) {
      findings.person(ReasonCode::return_unclear, i);
    }
  }
}

std::vector<std::vector<Expense>> expenses(const DecisionInput& input, const AssembledBill& bill,
                                           const DateFinding& dates) {
  if (input.engine >= 4) return expenses_after_payers(input, bill, dates);
  std::vector<std::vector<Expense>> out;
  if (input.engine < 2) {
    for (const Liability& liability : input.product.liabilities) {
      out.push_back(overlapping(input, bill, dates, liability));
    }
    return out;
  }
  const std::vector<ByCatalogue> owners = items_by_owner(input, bill, dates);
  out.resize(input.product.liabilities.size());
  for (std::size_t invoice = 0; invoice < input.payload.invoices.size(); ++invoice) {
    const std::vector<Expense> split = split_invoice(input, owners, invoice);
    for (std::size_t l = 0; l < split.size(); ++l) out[l].push_back(split[l]);
  }
  return out;
}

}  // namespace baolian::contracts
