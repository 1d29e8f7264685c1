#include "claims/year_replay.h"

namespace baolian::claims {

Result<std::vector<std::uint64_t>> replay_year(const contracts::Product& product,
                                               std::uint16_t engine,
                                               contracts::Accumulators opening,
                                               const std::vector<YearBill>& bills) {
  contracts::Accumulators sums = std::move(opening);
  std::vector<std::uint64_t> out;
  for (const YearBill& bill : bills) {
    TRY(const contracts::Decision step,
        contracts::pay_expenses(product, engine, sums, bill.invoices, bill.expenses));
    out.push_back(step.payable);
    // A step has only the sums that its bill touches.
    sums.total_paid = step.after.total_paid;
    for (const contracts::AccumulatorValue& one : step.after.values) sums.set(one.id, one.amount);
  }
  return out;
}

}  // namespace baolian::claims
