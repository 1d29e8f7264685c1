/// What the terms of a product grant for the current bills of a policy year, whatever was decided
/// and corrected on the way. It needs the expenses of the standing decisions, and opens no bill.
#pragma once

#include <cstdint>
#include <vector>

#include "contracts/adjudication/decision.h"

namespace baolian::claims {

struct YearBill {
  std::vector<contracts::InvoiceBalance> invoices;  ///< what this payer may pay of each
  std::vector<contracts::ExpenseLine> expenses;
};

/// The grant of each bill, if they are paid in this order. `product`: for the policy's class.
/// `opening`: the sums of the year before the first bill. Returns: the errors of pay_expenses().
Result<std::vector<std::uint64_t>> replay_year(const contracts::Product& product,
                                               std::uint16_t engine,
                                               contracts::Accumulators opening,
                                               const std::vector<YearBill>& bills);

}  // namespace baolian::claims
