/// Writes a workbook (.xlsx). A text stays a text, so that no spreadsheet program rounds a long
/// number or runs a formula.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <variant>
#include <vector>

#include "core/result.h"

namespace baolian::input {

/// A number with which people calculate: 123456 with 2 digits is 1,234.56.
struct Figure {
  std::int64_t scaled = 0;
  unsigned digits = 0;
  bool is_percent = false;  ///< 0.5 is shown as 50.00%
};
using WrittenCell = std::variant<std::string, Figure>;

class WorkbookWriter {
 public:
  virtual ~WorkbookWriter() = default;
  /// An empty title gives the usual one.
  virtual void begin_sheet(std::string title, std::vector<std::string> heading) = 0;
  /// A full sheet is continued in the next one, below the same heading. Requires: a sheet.
  virtual void add(const std::vector<WrittenCell>& cells) = 0;
};

/// The bytes of a workbook with the sheets that `fill` adds. Write them with files::replace_file(),
/// so that only the owner can read them. Returns: the error of `fill`; Errc::io_failed.
Result<std::string> make_workbook(const std::function<Result<void>(WorkbookWriter&)>& fill);

/// The same for one sheet of texts.
using AddRow = std::function<void(const std::vector<std::string>& cells)>;
Result<std::string> make_workbook(const std::vector<std::string>& heading,
                                  const std::function<Result<void>(const AddRow&)>& fill);

}  // namespace baolian::input
