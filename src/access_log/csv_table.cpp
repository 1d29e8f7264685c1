#include "access_log/csv_table.h"

#include "access_log/formats.h"
#include "core/normalized_text.h"
#include "input/table_cells.h"

namespace baolian::access_log {
namespace {

constexpr int kRowsWithTitles = 30;
constexpr std::size_t kLinesOfRowMax = 50;

std::size_t end_of_line(std::string_view text, std::size_t from) {
  while (from < text.size() && text[from] != '\n' && text[from] != '\r') ++from;
  return from;
}

std::size_t after_line_end(std::string_view text, std::size_t end) {
  return std::min(text.size(), end + (text.substr(end).starts_with("\r\n") ? 2 : 1));
}

}  // namespace

std::string heading_form(std::string_view cell) {
  std::string out = normalized(cell);
  out.resize(std::min(out.size(), out.find('(')));
  std::erase_if(out, [](char c) { return c == '_' || c == '-' || c == '*' || c == '#'; });
  return out;
}

CsvTable::CsvTable(std::string_view text, const Headings& headings) {
  CsvTable trial = *this;
  for (const char separator : input::kTableSeparators) {
    trial.rest_ = text;
    trial.line_ = 1;
    trial.separator_ = separator;
    for (int row = 0; row < kRowsWithTitles && !trial.rest_.empty(); ++row) {
      trial.heading_ = trial.take_row();
      if (trial.heading_.text.size() > kLineBytesMax) break;
      trial.columns_.clear();
      std::vector<std::string> forms;
      for (const std::string& one : trial.heading_.cells) forms.push_back(heading_form(one));
      for (const auto& [meaning, words] : headings) {
        for (const std::string& word : words) {
          for (std::size_t i = 0; i < forms.size(); ++i) {
            if (forms[i] == word) trial.columns_[meaning].push_back(i);
          }
        }
      }
      if (trial.columns_.size() > columns_.size()) *this = trial;
    }
  }
}

CsvTable::Row CsvTable::take_row() {
  const auto split = [this](std::size_t end) {
    return input::split_row(rest_.substr(0, std::min<std::size_t>(end, kLineBytesMax)),
                            {&separator_, 1});
  };
  const std::size_t first_end = end_of_line(rest_, 0);
  std::size_t end = first_end;
  std::size_t lines = 1;
  input::TableCells found = split(end);
  for (; found.is_open && end < rest_.size() && lines < kLinesOfRowMax; ++lines) {
    end = end_of_line(rest_, after_line_end(rest_, end));
    found = split(end);
  }
  Row out;
  const auto is_whole_row = [this](std::size_t from) {
    const std::string_view line = rest_.substr(from, end_of_line(rest_, from) - from);
    return columns_.size() > 2 &&
           std::ranges::count(line, separator_) + 1 == std::ssize(heading_.cells);
  };
  const bool joins_rows =
      lines > 1 && is_whole_row(0) && is_whole_row(after_line_end(rest_, first_end));
  // A stray mark must not swallow the rows below it.
  if (found.is_open || joins_rows || (lines > 1 && found.has_loose_text)) {
    out.defect = "a quotation mark has no partner";
    end = first_end;
    lines = 1;
  }
  out.line = line_;
  out.text = rest_.substr(0, end);
  out.cells = std::move(found.cells);
  for (std::string& one : out.cells) std::erase(one, '\0');  // pads columns of fixed width
  line_ += lines;
  rest_.remove_prefix(after_line_end(rest_, end));
  return out;
}

std::optional<CsvTable::Row> CsvTable::next() {
  while (!rest_.empty()) {
    Row row = take_row();
    if (without_leading(row.text, " \t,;|\"-+=\x1A").empty() || row.cells == heading_.cells)
      continue;
    while (row.cells.size() > heading_.cells.size() && row.cells.back().empty())
      row.cells.pop_back();
    if (row.cells.size() > heading_.cells.size() && row.defect.empty()) {
      row.defect = "it has more cells than the heading; put texts in quotation marks";
    }
    return row;
  }
  return std::nullopt;
}

std::string_view CsvTable::cell(const Row& row, std::string_view meaning) const {
  const auto column = columns_.find(meaning);
  if (column == columns_.end()) return {};
  for (const std::size_t i : column->second) {
    if (i >= row.cells.size()) continue;
    const std::string_view text = row.cells[i];
    if (!is_one_of(text, {"", "NULL", "null", "(null)", "\\N", "N/A", "#N/A", "-"})) return text;
  }
  return {};
}

}  // namespace baolian::access_log
