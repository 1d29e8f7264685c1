/// A product's file and its lists as members of a request.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "formats/input/product_file.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node::pricing {

/// The member `lists`.
Field lists_field();

/// Takes the lists from `object`, never from a file of this computer.
/// Returns: errors of input::read_product_file().
Result<input::ProductFile> read_product_upload(BytesView file, const nlohmann::json& object);

/// The uploaded lists, and the newest published versions of those that the product names by id.
/// Returns: Errc::not_found for a list that this node does not have.
Result<std::vector<contracts::UsedList>> lists_of_upload(const ApiCall& call,
                                                         input::ProductFile file);

}  // namespace baolian::node::pricing
