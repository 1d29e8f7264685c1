/// The OpenAPI 3.1 document, made from the declarations of the routes.
#pragma once

#include <vector>

#include "node/runtime/api/api.h"

namespace baolian::node {

/// For tests: if the environment has BAOLIAN_MISFITS, each answer is compared with its declaration,
/// and the differences are appended to that file.
ApiDescription describe_routes(const std::vector<ApiRoute>& routes);

}  // namespace baolian::node
