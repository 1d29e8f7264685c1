#include "formats/input/table_cells.h"

#include <algorithm>

#include "core/normalized_text.h"
#include "core/text.h"
#include "formats/input/table.h"
#include "formats/input/table_words.h"

namespace baolian::input {

std::string bare_cell(std::string_view cell) {
  constexpr std::string_view kAround = " \t\"'=";  // ="4403…" and '4403… keep a number a text
  return std::string(trimmed(cell, kAround));
}

void replace_all(std::string& text, std::string_view from, std::string_view to) {
  for (std::size_t at = text.find(from); at != std::string::npos;
       at = text.find(from, at + to.size())) {
    text.replace(at, from.size(), to);
  }
}

std::size_t longest_run_of_digits(std::string_view text) {
  std::size_t out = 0;
  std::size_t run = 0;
  for (const char c : text) {
    run = c >= '0' && c <= '9' ? run + 1 : 0;
    out = std::max(out, run);
  }
  return out;
}

bool has_digit(const std::vector<std::string>& cells) {
  return std::ranges::any_of(
      cells, [](const std::string& cell) { return longest_run_of_digits(normalized(cell)) > 0; });
}

std::string shown_title(std::string_view title) {
  constexpr std::size_t kShownBytes = 90;
  if (title.empty() || longest_run_of_digits(title) >= kLongNumber) return {};
  std::string out = " " + printable(title.substr(0, kShownBytes));
  std::ranges::replace(out, ';', ',');  // it separates the parts of a message
  return out;
}

TableCells split_row(std::string_view row, std::string_view separators) {
  TableCells out;
  std::string cell;
  bool was_quoted = false;
  for (std::size_t i = 0; i < row.size(); ++i) {
    const char c = row[i];
    if (out.is_open) {
      const bool is_doubled = c == '"' && i + 1 < row.size() && row[i + 1] == '"';
      if (is_doubled) ++i;
      if (c != '"' || is_doubled) {
        cell.push_back(c);
      } else {
        out.is_open = false;
        was_quoted = true;
      }
    } else if (separators.contains(c)) {
      out.cells.push_back(bare_cell(cell));
      cell.clear();
      was_quoted = false;
    } else if (c == '"' && !was_quoted && cell.find_first_not_of(' ') == std::string::npos) {
      out.is_open = true;
    } else {
      out.has_loose_text = out.has_loose_text || (was_quoted && c != ' ');
      cell.push_back(c);
    }
  }
  out.cells.push_back(bare_cell(cell));
  return out;
}

bool is_about_list(const std::vector<std::string>& cells) {
  const Words kWords{"合计", "总计", "小计",   "共计",  "总人数",  "填表",
                     "制表", "审核", "经办人", "TOTAL", "SUBTOTAL"};
  bool is_first = true;
  for (const std::string& cell : cells) {
    const std::string text = normalized(cell);
    if (text.empty()) continue;
    if (is_first ? starts_with_any(text, kWords) : is_any(text, kWords)) return true;
    is_first = false;
  }
  return false;
}

}  // namespace baolian::input
