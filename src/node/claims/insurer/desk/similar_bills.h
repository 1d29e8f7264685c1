/// The other stays of the person that a bill may repeat, for its adjuster.
#pragma once

#include "node/claims/insurer/desk/desk_answers.h"
#include "node/claims/insurer/duplicates/duplicate_check.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node::desk {

/// With `opens_bills` the first few rows have the bill and what it shares with the compared one.
/// The access to each is recorded in the caller's name. Returns: the errors of the submitter.
Result<std::vector<v1::SimilarClaim>> similar_claims(const ApiCall& call,
                                                     const Comparison& comparison,
                                                     bool opens_bills);

}  // namespace baolian::node::desk
