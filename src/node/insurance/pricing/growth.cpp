#include "node/insurance/pricing/growth.h"

#include <algorithm>
#include <vector>

#include "contracts/adjudication/rules.h"

namespace baolian::node::pricing {
namespace {

/// The items of one invoice, before and after the growth. Sums are limited by add_limited().
struct GrownItems {
  std::uint64_t charged = 0;
  std::uint64_t credited = 0;
  std::uint64_t charged_after = 0;
  std::uint64_t credited_after = 0;
};

void grow_invoice(contracts::Invoice& invoice, const GrownItems& items, std::uint64_t factor_ppm) {
  if (invoice.total.value_or(0) == 0 || *invoice.total > contracts::kExpenseMax) return;
  const std::uint64_t before = *invoice.total;
  const bool adds_up =
      items.charged == before + items.credited && items.charged_after >= items.credited_after;
  const std::uint64_t after =
      adds_up ? items.charged_after - items.credited_after : scaled(before, factor_ppm, kMillion);
  invoice.total = after;
  // Rounding the running sum keeps the sum of the parts.
  std::uint64_t sum = 0;
  for (auto* const part : {&invoice.basic_pool, &invoice.serious_illness, &invoice.aid,
                           &invoice.other_funds, &invoice.account, &invoice.cash, &invoice.rest}) {
    if (!*part) continue;
    const std::uint64_t earlier = scaled(sum, after, before);
    sum = contracts::add_limited(sum, std::min(**part, contracts::kExpenseMax + 1));
    *part = scaled(sum, after, before) - earlier;
  }
}

}  // namespace

std::uint64_t scaled(std::uint64_t amount, std::uint64_t times, std::uint64_t per) {
  const contracts::WideAmount out = (contracts::WideAmount{amount} * times + per / 2) / per;
  return out > contracts::kExpenseMax ? contracts::kExpenseMax + 1
                                      : static_cast<std::uint64_t>(out);
}

void grow(contracts::ClaimPayload& bill, std::uint64_t factor_ppm) {
  if (factor_ppm == kMillion) return;
  std::vector<GrownItems> invoices(bill.invoices.size());
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    contracts::Item& item = bill.items[i];
    if (item.self_pay) item.self_pay = scaled(*item.self_pay, factor_ppm, kMillion);
    if (!item.amount) continue;
    const bool is_credit = bill.additions.is_credit(i);
    GrownItems& sums = invoices[item.invoice];
    std::uint64_t& before = is_credit ? sums.credited : sums.charged;
    std::uint64_t& after = is_credit ? sums.credited_after : sums.charged_after;
    before = contracts::add_limited(before, std::min(*item.amount, contracts::kExpenseMax + 1));
    item.amount = scaled(*item.amount, factor_ppm, kMillion);
    after = contracts::add_limited(after, *item.amount);
  }
  for (std::size_t i = 0; i < invoices.size(); ++i) {
    grow_invoice(bill.invoices[i], invoices[i], factor_ppm);
  }
}

}  // namespace baolian::node::pricing
