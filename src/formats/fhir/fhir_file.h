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

/// The line by which an export in NDJSON states its size, as messages show it. An export has one,
/// because a mark in each of its files would not show that a file is missing.
/// Bills are counted apart, so that no other file can stand in for theirs.
inline constexpr std::string_view kEndMark =
    R"({"resourceType":"Basic","id":"resources-NUMBER-bills-NUMBER"})";

enum class FileEnd : std::uint8_t {
  whole,     ///< also of every format that cannot end early without an error
  unmarked,  ///< NDJSON without exactly one end mark that counts its different resources
  cut,       ///< with fewer lines than that; or no stay follows the Patient that would begin one
};
FileEnd end_of_file(std::string_view bytes);

}  // namespace baolian::fhir
