/// What the hospital's own risk rules find in a bill. Warnings block nothing and open no flag.
#pragma once

#include <vector>

#include "contracts/claims/payload.h"
#include "node/claims/hospital/discharges/bill_gate.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Each `code` is the id of a rule, or `possible_death`. The texts quote the bill, so they are only
/// for its sender.
std::vector<BillFault> bill_warnings(const Services& services, const contracts::ClaimPayload& bill);

}  // namespace baolian::node
