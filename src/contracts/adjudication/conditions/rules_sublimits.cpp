/// Sublimits. Rule 18 cuts expenses; those of payouts and bills are further limits of rule 4.
#include <algorithm>
#include <map>
#include <ranges>

#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/rules.h"

namespace baolian::contracts {
namespace {

constexpr std::uint16_t kExpenseRule = 18;

std::uint16_t number_of(const Product& product, const Sublimit& one) {
  return static_cast<std::uint16_t>(&one - product.sublimits.data() + 1);
}

bool counts_grants(const Sublimit& one) {
  return one.applies && one.measure != SublimitMeasure::expense;
}

/// What the bills before this one have used in its period.
std::uint64_t used_in_period(const Sublimit& one, std::uint16_t number, const Accumulators& sums) {
  const std::uint16_t id = sublimit_accumulator(number);
  if (sums.has(id))
    return sums.value(period_accumulator(number)) == one.period ? sums.value(id) : 0;
  if (!one.follows_from_payouts()) return 0;
  std::uint64_t out = 0;
  for (const std::uint16_t liability : one.liabilities) {
    out = add_limited(out, std::min(sums.value(liability_accumulator(liability)), kExpenseMax));
  }
  return out;
}

/// The items whose expense the sublimit limits: those of class C, then the others, each from the
/// last item of the highest invoice. `owners`: liability_of() each item.
std::vector<std::size_t> limited_items(const DecisionInput& input, const AssembledBill& bill,
                                       const DateFinding& dates,
                                       const std::vector<std::size_t>& owners,
                                       const Sublimit& sublimit) {
  std::vector<std::size_t> out;
  for (std::size_t i = bill.items.size(); i-- > 0;) {
    const BillItem& one = bill.items[i];
    const std::size_t index = owners[i];
    if (dates.excludes(i) || one.is_refused || index == input.product.liabilities.size()) continue;
    const std::uint16_t id = input.product.liabilities[index].id;
    if (sublimit.limits(id) &&
        entered_expense(input, id).value_or(kExpenseToCount) == kExpenseToCount &&
        (sublimit.items.empty() || has_code_in(sublimit.items, one.codes))) {
      out.push_back(i);
    }
  }
  const std::vector<std::size_t> order = invoice_order(input.payload);
  std::ranges::stable_sort(out, std::greater(), [&](std::size_t i) {
    return std::pair(bill.items[i].catalogue_class == CatalogueClass::c,
                     std::ranges::find(order, bill.items[i].item->invoice));
  });
  return out;
}

/// Moves what the items have above `most` into `excess`, in their order. Returns: how much.
///
/// No cut takes what a return or discount takes too, or the bill would count more than `most`. So
/// it leaves at least 0 of each invoice's liability, of each class in that, and of each code.
std::int64_t cut_items(const AssembledBill& bill, const std::vector<std::size_t>& owners,
                       const std::vector<std::size_t>& items, std::int64_t most,
                       std::vector<std::int64_t>& excess) {
  struct OfClass {
    std::int64_t left = 0;
    std::map<std::vector<CodedValue>, std::int64_t> codes;
  };
  struct OfLiability {
    std::int64_t left = 0;
    std::map<bool, OfClass> classes;
  };
  std::map<std::pair<std::size_t, std::size_t>, OfLiability> liabilities;
  const auto sums_of = [&](std::size_t i) {
    const BillItem& one = bill.items[i];
    OfLiability& whole = liabilities[{one.item->invoice, owners[i]}];
    OfClass& part = whole.classes[one.catalogue_class == CatalogueClass::c];
    return std::array{&whole.left, &part.left, &part.codes[one.codes]};
  };
  const auto left_of = [&](std::size_t i) { return bill.items[i].signed_amount() - excess[i]; };
  std::int64_t all = 0;
  for (const std::size_t i : items) {
    all += left_of(i);
    for (std::int64_t* const sum : sums_of(i)) *sum += left_of(i);
  }
  if (all <= most) return 0;
  std::int64_t rest = all - most;
  for (const std::size_t i : items) {
    const auto sums = sums_of(i);
    const std::int64_t part = std::min({rest, left_of(i), *sums[0], *sums[1], *sums[2]});
    if (part <= 0) continue;
    for (std::int64_t* const sum : sums) *sum -= part;
    excess[i] += part;
    rest -= part;
  }
  return all - most;
}

}  // namespace

std::vector<std::int64_t> excess_of_items(const DecisionInput& input, const AssembledBill& bill,
                                          const DateFinding& dates, Findings& findings) {
  std::vector<std::int64_t> out(bill.items.size(), 0);
  std::vector<std::size_t> owners;
  for (const Sublimit& one : input.product.sublimits) {
    if (!one.applies || one.measure != SublimitMeasure::expense) continue;
    while (owners.size() < bill.items.size())
      owners.push_back(liability_of(input, bill.items[owners.size()]));
    const std::uint64_t units = one.per == SublimitPeriod::bed_day ? bed_days(input) : 1;
    const auto most =
        static_cast<std::int64_t>(std::min<WideAmount>(WideAmount{one.most} * units, kExpenseMax));
    const std::int64_t cut =
        cut_items(bill, owners, limited_items(input, bill, dates, owners, one), most, out);
    if (cut == 0) continue;
    findings.step(kExpenseRule, TraceResult::applied,
                  {{"sublimit", number_of(input.product, one)}, {"most", most}, {"cut", cut}});
  }
  return out;
}

void add_sublimit_sums(const Product& product, const Accumulators& sums, Accumulators& before) {
  for (const Sublimit& one : product.sublimits) {
    if (!counts_grants(one) || one.per == SublimitPeriod::bill) continue;
    const std::uint16_t number = number_of(product, one);
    before.set(sublimit_accumulator(number), used_in_period(one, number, sums));
    if (one.per != SublimitPeriod::year) before.set(period_accumulator(number), one.period);
  }
}

SublimitRoom GrantSublimits::room(std::uint16_t liability, const Accumulators& sums) const {
  SublimitRoom out;
  for (const Sublimit& one : product_.sublimits) {
    if (!counts_grants(one) || !one.limits(liability)) continue;
    const std::uint16_t number = number_of(product_, one);
    const std::uint16_t id = sublimit_accumulator(number);
    const std::uint64_t used = (one.per == SublimitPeriod::bill ? of_bill_ : sums).value(id);
    const std::uint64_t left = one.most - std::min(used, one.most);
    if (one.measure == SublimitMeasure::bills && (left > 0 || of_bill_.has(id))) continue;
    if (left < out.left) out = {number, left};
  }
  return out;
}

void GrantSublimits::count(std::uint16_t liability, std::uint64_t paid, Accumulators& sums) {
  if (paid == 0) return;
  for (const Sublimit& one : product_.sublimits) {
    if (!counts_grants(one) || !one.limits(liability)) continue;
    const std::uint16_t id = sublimit_accumulator(number_of(product_, one));
    const std::uint64_t bills = of_bill_.has(id) ? 0 : 1;
    of_bill_.set(id, of_bill_.value(id) + paid);
    if (one.per == SublimitPeriod::bill) continue;
    sums.set(id, sums.value(id) + (one.measure == SublimitMeasure::bills ? bills : paid));
  }
}

std::vector<SublimitCut> sublimit_cuts(const Decision& decision) {
  std::map<std::uint16_t, std::uint64_t> cuts;
  for (const TraceStep& step : decision.trace) {
    if (const auto number = traced(step, "sublimit")) {
      cuts[static_cast<std::uint16_t>(*number)] += traced(step, "cut").value_or(0);
    }
  }
  std::vector<SublimitCut> out;
  out.reserve(cuts.size());
  for (const auto& [number, amount] : cuts) out.push_back({number, amount});
  return out;
}

}  // namespace baolian::contracts
