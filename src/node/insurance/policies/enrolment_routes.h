/// The routes of an insurer's enrolled policies. POST /v1/policies is in
/// insurance/policies/enrolment.cpp.
#pragma once

#include <string_view>
#include <vector>

#include "contracts/state.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node {

/// The name of its phase, or "ended" if its cover was ended early.
std::string_view shown_policy_state(const contracts::PolicyState& policy);

/// GET /v1/policies and one policy.
std::vector<ApiRoute> policy_list_routes();
/// An uploaded list.
std::vector<ApiRoute> policy_import_routes();
std::vector<ApiRoute> list_check_routes();

}  // namespace baolian::node
