/// The routes behind the screens of administrators, and those of products and enrolment.
#pragma once

#include <vector>

#include "node/runtime/api/api_route.h"

namespace baolian::node {

std::vector<ApiRoute> product_terms_routes();
std::vector<ApiRoute> insured_routes();
/// `governance`: the result of governance_routes().
std::vector<ApiRoute> administrator_routes(const std::vector<ApiRoute>& governance);

}  // namespace baolian::node
