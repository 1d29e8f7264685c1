/// Rows of tables that programs and spreadsheets save as text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace baolian::input {

/// The cells of a row. A quoted cell may contain separators and line breaks.
struct TableCells {
  std::vector<std::string> cells;
  bool is_open = false;         ///< the last quotation mark has no partner yet
  bool has_loose_text = false;  ///< behind a closing quotation mark, so one is missing elsewhere
};

/// Without the spaces, quotes and signs with which a cell keeps a number a text.
std::string bare_cell(std::string_view cell);
void replace_all(std::string& text, std::string_view from, std::string_view to);

inline constexpr std::size_t kLongNumber = 15;  ///< more digits than a telephone number has
std::size_t longest_run_of_digits(std::string_view text);
bool has_digit(const std::vector<std::string>& cells);
/// A space and the title of a column or sheet, for messages; empty if it may be personal data.
std::string shown_title(std::string_view title);

constexpr std::string_view kTableSeparators = ",;\t|";
TableCells split_row(std::string_view row, std::string_view separators);

/// "合计", "小计", "填表人" and the like: a row that is about the list, not about a person.
bool is_about_list(const std::vector<std::string>& cells);

}  // namespace baolian::input
