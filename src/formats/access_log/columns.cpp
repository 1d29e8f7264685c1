#include "formats/access_log/columns.h"

#include "core/normalized_text.h"
#include "formats/access_log/formats.h"
#include "formats/input/table_cells.h"
#include "formats/input/table_words.h"

namespace baolian::access_log {
namespace {

/// A workbook is sent and kept as CSV, which must give the same cells again.
std::string csv_of_cells(const std::vector<std::string>& cells) {
  std::string out;
  for (std::string cell : cells) {
    const char* const mark = cell.find_first_of(",;|\t\"\r\n<[{") == std::string::npos ? "" : "\"";
    input::replace_all(cell, "\"", "\"\"");
    out.append(mark).append(cell).append(mark).push_back(',');
  }
  if (!out.empty()) out.pop_back();
  return out;
}

}  // namespace

std::string heading_form(std::string_view cell) {
  std::string out = normalized(cell);
  out.resize(std::min(out.size(), out.find('(')));
  std::erase_if(out, [](char c) { return c == '_' || c == '-' || c == '*' || c == '#'; });
  return out;
}

bool is_empty_cell(std::string_view cell) {
  return is_one_of(cell, {"", "NULL", "null", "(null)", "\\N", "N/A", "#N/A", "-"});
}

void Columns::find(const std::vector<std::string>& cells, const Headings& headings) {
  for (const std::string& one : cells) forms_.push_back(heading_form(one));
  for (const auto& [meaning, words] : headings) {
    for (const std::string& word : words) {
      for (std::size_t i = 0; i < forms_.size(); ++i) {
        if (forms_[i] == word) columns_[meaning].push_back(i);
      }
    }
  }
}

Result<Columns> Columns::open(std::string_view bytes, const Headings& headings,
                              const input::TableChoices& choices, const Check& check,
                              std::size_t lines_max) {
  if (!is_workbook(bytes)) {
    for (const char* end : {"\n", "\r"})
      TRY(check_line_count(count_of(bytes, end, lines_max), lines_max));
  }
  input::TableRules rules{.choices = choices,
                          .limits = {.lines = lines_max, .text_bytes = kFileBytesMax},
                          .is_log = true};
  rules.choices.encoding = "UTF-8";  // text_of_file() has converted it
  if (is_workbook(bytes)) {
    // All rows stay in memory, and a small workbook can repeat one long text in each.
    rules.limits.lines = std::min(lines_max, 70'000 + bytes.size() / 10);
    rules.limits.text_bytes = std::min(kFileBytesMax, 16 * (kLineBytesMax + bytes.size()));
    if (rules.limits.lines < lines_max) rules.limits.advice = "save it as CSV";
  }
  for (const auto& [meaning, words] : headings) rules.meanings.emplace_back(meaning);
  TRY(const auto named, input::read_named_columns(choices.columns, rules.meanings));
  Columns best;
  const auto is_heading = [&](const std::vector<std::string>& cells) {
    Columns trial;
    trial.find(cells, headings);
    for (const input::NamedColumn& one : named) {
      if (one.column && *one.column < cells.size() && !cells[*one.column].empty())
        trial.columns_[one.meaning] = {*one.column};
    }
    if (trial.columns_.size() > best.columns_.size()) best.columns_ = trial.columns_;
    return check(trial).has_value();
  };
  Columns out;
  TRY(out.sheet_, input::Sheet::of_bytes(bytes, "the table", is_heading, rules));
  if (!out.sheet_.heading()) {
    TRY(check(best));
    return fail(Errc::bad_argument, "no row is the heading; name its line: --rows heading=N");
  }
  out.heading_ = *out.sheet_.heading();
  out.is_workbook_ = is_workbook(bytes);
  if (out.is_workbook_) out.heading_.text = csv_of_cells(out.heading_.cells);
  out.find(out.heading().cells, headings);
  for (const auto& [meaning, words] : headings) {
    std::vector<std::size_t>& columns = out.columns_[meaning];
    columns = out.sheet_.use(meaning, columns);
    if (!columns.empty() && columns.front() >= out.forms_.size())
      return fail(Errc::bad_argument, "the table has no such column for " + meaning);
  }
  TRY(check(out));
  for (std::size_t i = 0; i < out.forms_.size(); ++i) {
    if (out.sheet_.notes().is_unread(i) && input::names_status(out.forms_[i]))
      out.states_.push_back(i);
  }
  return out;
}

const std::vector<std::size_t>& Columns::of(std::string_view meaning) const {
  static const std::vector<std::size_t> kNone;
  const auto found = columns_.find(meaning);
  return found == columns_.end() ? kNone : found->second;
}

std::size_t Columns::filled(const input::SheetRow& row, std::string_view meaning) const {
  for (const std::size_t column : of(meaning)) {
    if (!is_empty_cell(row.cell(column))) return column;
  }
  return SIZE_MAX;
}

std::string Columns::patient_id(const input::SheetRow& row, std::size_t column) const {
  std::string id = normalized(row.cell(column));
  return is_digits(id) && is_id_range(form(column)) ? PatientId{id, form(column)}.text() : id;
}

Result<std::optional<input::SheetRow>> Columns::next() {
  while (true) {
    TRY(auto row, sheet_.next());
    if (row && !row->is_data) continue;
    if (!row || !is_workbook_) return row;
    if (row->cells.size() > forms_.size())
      sheet_.notes().leave_out(row->line, "only the cells beside the table");
    row->cells.resize(forms_.size());
    row->text = csv_of_cells(row->cells);
    return row;
  }
}

void Columns::doubt_failures(const input::SheetRow& row,
                             const std::vector<std::string_view>& meanings) {
  for (const std::size_t column : states_) {
    if (names_failure(normalized(row.cell(column))))
      sheet_.notes().doubt_column(row.line, column, "a word for a failure", meanings);
  }
}

std::vector<std::string> Columns::left_out() const {
  std::vector<std::string> out = sheet_.notes().left_out();
  for (std::size_t i = 0; i < forms_.size(); ++i) {
    if (forms_[i].empty() || !(sheet_.notes().is_unread(i) || sheet_.notes().is_ignored(i)))
      continue;
    out.emplace_back("column ")
        .append(input::column_letters(i))
        .append(" ")
        .append(heading().cells[i]);
  }
  return out;
}

}  // namespace baolian::access_log
