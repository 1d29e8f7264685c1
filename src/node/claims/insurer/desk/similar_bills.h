/// The other stays of the person that a bill may repeat, as JSON for its adjuster.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "node/claims/insurer/duplicates/duplicate_check.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node::desk {

/// With `opens_bills` the first few rows have the bill and what it shares with the compared one.
/// The access to each is recorded in the caller's name. Returns: the errors of the submitter.
Result<nlohmann::json> similar_bills_json(const ApiCall& call, const Comparison& comparison,
                                          bool opens_bills);

}  // namespace baolian::node::desk
