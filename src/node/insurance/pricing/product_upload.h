/// A product's file and its lists as members of a request.
#pragma once

#include "formats/input/product_file.h"
#include "node/insurance/pricing/uploaded_file.h"

namespace baolian::node::pricing {

/// Returns: Errc::bad_argument if the member is missing or not base64.
Result<Bytes> uploaded_bytes(const std::optional<std::string_view>& file_base64);

/// Takes the lists from the request, never from a file of this computer.
/// Returns: errors of input::read_product_file().
Result<input::ProductFile> read_product_upload(BytesView file,
                                               const std::vector<v1::UploadedFile>& lists);

/// The uploaded lists, and the newest published versions of those that the product names by id.
/// Returns: Errc::not_found for a list that this node does not have.
Result<std::vector<contracts::UsedList>> lists_of_upload(const ApiCall& call,
                                                         input::ProductFile file);

}  // namespace baolian::node::pricing
