/// Converts the files that hospital programs export to one Bundle in JSON (docs/spec/bills.md,
/// section 1).
#pragma once

#include <string>
#include <string_view>

#include "core/result.h"

namespace baolian::fhir {

/// Returns a Bundle in JSON unchanged. Resources in lines (NDJSON, the format of FHIR Bulk Data)
/// become a Bundle, with unchanged bytes. XML is converted to JSON. Accepts the encodings of
/// to_utf8(). Calls of the national interface stay as they are.
/// Returns: Errc::bad_json, naming the format, for other files.
Result<std::string> read_fhir_file(std::string_view bytes);

}  // namespace baolian::fhir
