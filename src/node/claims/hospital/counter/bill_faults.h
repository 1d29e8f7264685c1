/// What the clerk should correct before a bill is reported: all that would make an insurer ask for
/// papers, and what the bureau contradicts.
#pragma once

#include <vector>

#include "node/claims/common/counter_messages.h"
#include "node/claims/hospital/discharges/bill_gate.h"

namespace baolian::node {

/// What each invoice leaves to insurers and patient; 0 if its amounts contradict each other.
std::vector<contracts::InvoiceBalance> open_amounts(const contracts::ClaimPayload& bill);

/// The faults under any of these products. Without a product: those that every product minds.
std::vector<BillFault> find_faults(const contracts::ClaimPayload& bill,
                                   std::vector<contracts::Product> products);

BillFault bureau_fault(SettlementPart part);

}  // namespace baolian::node
