/// Reads a file that a user has named.
#pragma once

#include <string>

#include "core/result.h"

namespace baolian {

/// The whole file or pipe. A file above the limit is refused before it is read. Each error names
/// the path. Returns: Errc::io_failed; Errc::limit_exceeded with size and limit.
Result<std::string> read_text_file(const std::string& path, std::size_t bytes_max);

}  // namespace baolian
