/// The routes that change a policy after its enrolment (docs/spec/policies.md).
#pragma once

#include <vector>

#include "node/runtime/api/api_route.h"

namespace baolian::node {

class DeathFetcher;

std::vector<ApiRoute> policy_end_routes();
std::vector<ApiRoute> policy_class_routes();
std::vector<ApiRoute> policy_balance_routes();
std::vector<ApiRoute> policy_officer_routes();
/// A premium that the insurer received, and the payee.
std::vector<ApiRoute> policy_money_routes(const DeathFetcher& deaths);

}  // namespace baolian::node
