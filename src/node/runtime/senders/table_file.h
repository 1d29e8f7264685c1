/// A table's file, which can be read several times: to find its sender's choices, to check it, and
/// to act on it.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "core/ids.h"
#include "formats/input/sheet.h"

namespace baolian::node {

struct TableFile {
  input::OpenTable open;
  std::function<Result<Hash>()> hash;  ///< of its present bytes

  /// Requires: `bytes` outlive the result.
  static TableFile of_bytes(std::string_view bytes, const std::string& name);
  /// "-" is standard input. What comes through a pipe is kept in memory. Returns: Errc::io_failed.
  static Result<TableFile> of_path(const std::string& path);
};

}  // namespace baolian::node
