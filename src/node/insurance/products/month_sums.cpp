#include "node/insurance/products/month_sums.h"

#include <algorithm>
#include <map>
#include <span>

#include "contracts/products/products.h"
#include "contracts/state_keys.h"

namespace baolian::node {
namespace {

struct PayoutTally {
  contracts::BalanceOpening sum;      ///< a negative amount wraps around
  std::map<Commitment, int> unknown;  ///< how often each decision without openings is in the sum
  /// Claims that began to pay. The chain's count includes payouts of 0, which hide no other one.
  std::uint64_t paying = 0;

  void count(const contracts::ProductEntry& entry, const OpenPayout& open) {
    const bool pays = count(entry.added, 1, open);
    const bool paid_before = count(entry.taken, -1, open);
    if (pays && !paid_before) ++paying;
  }

  /// Returns: whether the payout is known to be above 0.
  bool count(const Commitment& decision, int sign, const OpenPayout& open) {
    if (decision.is_zero()) return false;
    const auto payout = open(decision);
    if (!payout) {
      if ((unknown[decision] += sign) == 0) unknown.erase(decision);
    } else if (sign > 0) {
      sum = {sum.amount + payout->amount, crypto::add(sum.blinding, payout->blinding)};
    } else {
      sum = {sum.amount - payout->amount, crypto::subtract(sum.blinding, payout->blinding)};
    }
    return payout && payout->amount > 0;
  }
};

/// The report of the first of these months that can be opened together.
Result<std::optional<contracts::MonthReport>> report_of_months(
    const ledger::StateReader& state, const ProductId& product,
    std::span<const contracts::ProductPayouts> months, const OpenPayout& open) {
  PayoutTally tally;
  GroupElement committed;
  std::uint64_t payouts = 0;
  for (const auto& month : months) {
    const auto count = [&](const ledger::KeyValue& row) {
      const auto entry = decode<contracts::ProductEntry>(row.value);
      if (entry) tally.count(*entry, open);
    };
    ledger::for_each_row(state, contracts::keys::product_entries(product, month.month), count);
    TRY(committed, crypto::add(committed, month.sum));
    payouts += month.payouts;
    const bool is_negative = static_cast<std::int64_t>(tally.sum.amount) < 0;
    const bool has_few = std::min(payouts, tally.paying) < contracts::kFigureMin;
    if (has_few || !tally.unknown.empty() || is_negative) continue;
    if (!claims::opens(committed, tally.sum)) {
      return fail(Errc::bad_commitment, "the decisions here do not open the sum");
    }
    return std::optional(contracts::MonthReport{month.month, tally.sum.amount, tally.sum.blinding});
  }
  if (payouts >= contracts::kFigureMin && !tally.unknown.empty()) {
    return fail(Errc::not_found, "local/ lacks " + std::to_string(tally.unknown.size()) +
                                     " of the decisions in the sum");
  }
  return std::optional<contracts::MonthReport>();
}

}  // namespace

Result<std::optional<contracts::MonthReport>> next_month_report(const ledger::StateReader& state,
                                                                const ProductId& product,
                                                                std::uint16_t last,
                                                                const OpenPayout& open) {
  const auto months = contracts::unopened_months(state, product, last);
  auto out = report_of_months(state, product, months, open);
  // Months that lack an opening are passed over. They are opened when it is back.
  for (std::size_t first = 1; !out && first < months.size(); ++first) {
    auto later = report_of_months(state, product, std::span(months).subspan(first), open);
    if (!later) continue;
    if (!*later) break;
    (*later)->first_month = months[first].month;
    return later;
  }
  return out;
}

}  // namespace baolian::node
