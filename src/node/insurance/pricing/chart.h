/// The picture of a simulation.
#pragma once

#include <string>

#include "contracts/adjudication/explain.h"
#include "node/insurance/pricing/plan.h"
#include "node/insurance/pricing/report.h"

namespace baolian::node::pricing {

/// An SVG file with up to two diagrams: the payout by expense, and the payout ratio of each design,
/// or its payouts if no premium is known. Requires: the report of this plan, for one product.
std::string chart_svg(const Plan& plan, const Report& report, contracts::Language language);

}  // namespace baolian::node::pricing
