/// The encoding of a table that was saved as text. Chinese Excel saves CSV as GBK without a mark.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "core/result.h"

namespace baolian::input {

/// So much of a file, from its first character beyond ASCII, tells its encoding.
inline constexpr std::size_t kEncodingSampleBytes = 256 * 1024;

/// "ASCII", "UTF-8" or "GB18030", for text without a byte-order mark. Returns: Errc::bad_utf8,
/// naming --encoding, if uchardet gives another answer.
Result<std::string> encoding_of_table(std::string_view bytes, const std::string& name);

/// The whole table in UTF-8. `encoding`: as the user named it. Returns: as fhir::to_utf8().
Result<std::string> table_in_utf8(std::string_view bytes, std::string_view encoding);

}  // namespace baolian::input
