/// Reads an adjuster's ruling on a claim from an API request.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "contracts/adjudication/bill.h"

namespace baolian::node {

/// Reads {"verdict", "reason"} and the optional entries "item_classes" [{"item", "class"}],
/// "refused_items" [{"item", "reason"}] and "expenses" [{"liability", "amount_fen"}]. Items count
/// from 0. Requires: the route declares the entries as lists of objects.
/// Returns: Errc::bad_argument with the wrong member.
Result<contracts::Ruling> read_ruling(const nlohmann::json& body);

}  // namespace baolian::node
