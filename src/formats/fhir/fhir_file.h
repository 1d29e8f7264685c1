/// Converts the files that hospital programs export to one Bundle in JSON (docs/spec/bills.md,
/// section 1).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/result.h"

namespace baolian::fhir {

/// Returns a Bundle in JSON unchanged. Resources in lines (NDJSON, the format of FHIR Bulk Data)
/// become a Bundle, with unchanged bytes. XML is converted to JSON. Accepts the encodings of
/// to_utf8(). Calls of the national interface stay as they are.
/// Returns: Errc::bad_json, naming the format, for other files.
Result<std::string> read_fhir_file(std::string_view bytes);

/// The last line by which an export in NDJSON shows that it has finished.
inline constexpr std::string_view kEndMark = R"({"resourceType":"Basic","id":"end-of-file"})";

enum class FileEnd : std::uint8_t {
  whole,     ///< also of every format that cannot end early without an error
  unmarked,  ///< NDJSON without kEndMark
  cut,       ///< its stays begin with their Patient, and no stay follows the last Patient
};
FileEnd end_of_file(std::string_view bytes);

}  // namespace baolian::fhir
