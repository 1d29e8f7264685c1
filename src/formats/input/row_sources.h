/// The two kinds of files behind a Sheet. `name` stands for the file in errors.
#pragma once

#include <cstdio>
#include <memory>
#include <string>
#include <vector>

#include "formats/input/sheet.h"

namespace baolian::input {

inline constexpr std::size_t kRowBytesMax = 64 * 1024;
inline constexpr std::size_t kSheetColumnsMax = 1'024;

struct TableSize {
  std::size_t lines = 0;
  std::size_t cells = 0;
  std::size_t text_bytes = 0;
};
/// Returns: Errc::limit_exceeded.
Result<void> check_limits(const std::string& name, const TableSize& size,
                          const TableLimits& limits);

struct CloseFile {
  void operator()(std::FILE* file) const {
    if (file != stdin) std::fclose(file);
  }
};
using OpenFile = std::unique_ptr<std::FILE, CloseFile>;

/// Appends the file's next bytes; false at its end. Returns: Errc::io_failed.
Result<bool> read_piece(std::FILE* file, const std::string& name, std::string& out);

/// `begin`: the first piece of the file. `size`: of the whole file; 0 if it is not known.
std::unique_ptr<RowSource> text_rows(OpenFile file, std::string begin, std::size_t size,
                                     std::string name, const TableRules& rules);

struct WorkbookSheet {
  std::string title;
  std::unique_ptr<RowSource> rows;
  bool is_hidden = false;
};
/// At least one is visible. Returns: Errc::bad_argument, Errc::limit_exceeded.
Result<std::vector<WorkbookSheet>> workbook_sheets(std::string bytes, std::string name,
                                                   const TableRules& rules);

}  // namespace baolian::input
