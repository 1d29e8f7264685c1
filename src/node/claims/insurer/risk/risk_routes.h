/// The handlers of risk_api.h.
#pragma once

#include <string>
#include <vector>

#include "node/runtime/api/api_route.h"

namespace baolian::node {

class StaffChecker;

struct RulesVersion;
namespace v1 {
struct RulesSummary;
}

std::vector<ApiRoute> flag_routes(StaffChecker& checker);
std::vector<ApiRoute> risk_rule_routes();
ApiRoute risk_report_route();

v1::RulesSummary summary_of_rules(const RulesVersion& version);
/// The name that an administrator gave the member, or else the first digits of the id.
std::string member_name_or_digits(const Services& services, const MemberId& member);

}  // namespace baolian::node
