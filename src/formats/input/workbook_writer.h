/// Writes a workbook (.xlsx) in which every cell is text, so that no spreadsheet program rounds a
/// number or runs a formula.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "core/result.h"

namespace baolian::input {

/// Takes one row. A full sheet is continued in the next one, below the same heading.
using AddRow = std::function<void(const std::vector<std::string>& cells)>;

/// The bytes of a workbook with the rows that `fill` adds. Write them with files::replace_file(),
/// so that only the owner can read them. Returns: the error of `fill`; Errc::io_failed.
Result<std::string> make_workbook(const std::vector<std::string>& heading,
                                  const std::function<Result<void>(const AddRow&)>& fill);

}  // namespace baolian::input
