/// JSON files that people write, edit and pass on: genesis, profiles, evidence.
#pragma once

#include <string>
#include <string_view>

#include "core/result.h"

namespace baolian::node {

/// Converts a JSON file from any encoding that fhir::to_utf8() accepts to UTF-8. Checks only the
/// syntax. Returns: Errc::bad_json with line, column and the unexpected character.
Result<std::string> json_file_text(std::string_view bytes);

}  // namespace baolian::node
