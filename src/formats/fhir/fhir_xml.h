/// Converts FHIR resources from XML to JSON. Internal to fhir/.
#pragma once

#include <string>
#include <string_view>

#include "core/result.h"

namespace baolian::fhir {

/// Converts a whole XML document. `text` is in UTF-8, even if its declaration names another
/// encoding. The text of each number is unchanged.
/// Returns: Errc::bad_json with line and column if the text is not XML or not FHIR, or has a DTD or
/// an entity defined by one; Errc::limit_exceeded above the limits of json_tree.h.
Result<std::string> fhir_xml_to_json(std::string_view text);

}  // namespace baolian::fhir
