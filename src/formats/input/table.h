/// Plain text tables for a terminal. Columns are aligned even with Chinese characters, which take
/// two cells. Control characters in the data never reach the terminal.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace baolian::input {

/// Number of terminal cells of a text: 2 for wide and full-width characters (East Asian Width W and
/// F), 0 for combining marks, 1 for others.
std::size_t text_width(std::string_view utf8);

/// The text with '?' in place of control characters, characters that change the writing direction,
/// and bytes that are not UTF-8.
std::string printable(std::string_view text);
/// The same as text or attribute of HTML and SVG.
std::string markup_text(std::string_view text);

enum class Align : std::uint8_t { left, right };

/// Rows of cells below a heading. Value type.
class Table {
 public:
  struct Column {
    std::string heading;
    Align align = Align::left;
  };
  explicit Table(std::vector<Column> columns) : columns_(std::move(columns)) {}

  /// Requires: one cell for each column.
  void add_row(std::vector<std::string> cells);

  /// The table as lines with a final newline each. Cells are two spaces apart, without trailing
  /// spaces.
  std::string text() const;

 private:
  std::vector<Column> columns_;
  std::vector<std::vector<std::string>> rows_;
};

}  // namespace baolian::input
