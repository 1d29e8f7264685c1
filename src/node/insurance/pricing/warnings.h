/// Why the figures of a simulation may mislead. A warning changes no figure.
#pragma once

#include <string>
#include <vector>

#include "node/insurance/pricing/bill.h"
#include "node/insurance/pricing/plan.h"

namespace baolian::node::pricing {

/// Each begins with "WARNING: ". The console translates them in simulation_warnings.tsx.
std::vector<std::string> simulation_warnings(const Plan& plan, const Bills& read);

std::string missing_fact_warning(contracts::BillFact fact);

}  // namespace baolian::node::pricing
