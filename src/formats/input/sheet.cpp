#include "formats/input/sheet.h"

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>
#include <cctype>
#include <utility>

#include "core/normalized_text.h"
#include "formats/fhir/text_encoding.h"
#include "formats/input/row_sources.h"
#include "formats/input/table_cells.h"

namespace baolian::input {
namespace {

constexpr std::size_t kWorkbookBytesMax = 512 * 1024 * 1024;

/// Programs also give such files the ending .xls. Empty for all others.
std::string_view other_format(std::string_view bytes) {
  const std::string begin = normalized(bytes.substr(0, 2'048));
  if (begin.starts_with('<') && has_any(begin, {"<WORKBOOK", "EXCEL.SHEET\"?>"}))
    return "a spreadsheet in XML 2003";
  if ((begin.starts_with('<') && has_any(begin, {"<HTML", "<TABLE", "<!DOCTYPEHTML", "<META"})) ||
      begin.starts_with("MIME-VERSION:")) {
    return "a web page";
  }
  if (bytes.starts_with("%PDF")) return "a PDF document";
  return bytes.starts_with("\x1F\x8B") || bytes.starts_with("Rar!") ? "a compressed archive" : "";
}

/// Counting lines is far quicker than reading them, so a text above the limit is refused at once.
Result<void> check_size_of_text(std::FILE* file, std::string piece, std::size_t size,
                                const std::string& name, const TableLimits& limits) {
  TRY(check_limits(name, {.text_bytes = size}, limits));
  const bool is_utf16 = piece.starts_with("\xFF\xFE") || piece.starts_with("\xFE\xFF");
  if (size <= limits.lines) return ok();
  const long begin = std::ftell(file);
  const char end = piece.contains('\n') ? '\n' : '\r';
  std::size_t lines = 0;
  while (!piece.empty()) {
    for (std::size_t at = piece.find(end); at != std::string::npos; at = piece.find(end, at + 1)) {
      if (!is_utf16 || piece[at ^ 1U] == '\0') ++lines;
    }
    TRY(check_limits(name, {.lines = lines}, limits));
    piece.clear();
    TRY(read_piece(file, name, piece));
  }
  if (std::fseek(file, begin, SEEK_SET) != 0) return fail(Errc::io_failed, "cannot read " + name);
  return ok();
}

/// For each cell: N for a person's number, 9 for other digits, A for words, or a space.
std::string shape_of_row(const SheetRow& row) {
  std::string out;
  for (const std::string& cell : row.cells) {
    const std::size_t digits = longest_run_of_digits(cell);
    const bool is_number = (digits >= kLongNumber && digits + 1 >= cell.size()) || is_rounded(cell);
    out += is_number ? 'N' : digits > 0 ? '9' : cell.empty() ? ' ' : 'A';
  }
  return out;
}

/// For each column the upper heading that reaches it, if each one counts up to the next.
std::vector<std::size_t> upper_columns(const SheetRow& upper, std::size_t width) {
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < width; ++i) {
    const auto& merged = upper.marks.from_left;
    const bool goes_on =
        i > 0 && upper.cell(i).empty() && (merged.empty() || std::ranges::binary_search(merged, i));
    out.push_back(goes_on ? out.back() : i);
  }
  return out;
}

/// Whether the two rows are one heading, and not a title or a form above it, or data below it.
bool are_one_heading(const SheetRow& upper, const SheetRow& lower, bool is_upper_known) {
  if (upper.is_blank() || lower.is_blank() || !lower.fault.empty()) return false;
  const auto is_filled = [](const std::string& cell) { return !cell.empty(); };
  if (is_upper_known) {
    if (std::ranges::any_of(lower.cells, [](const auto& cell) {
          return longest_run_of_digits(normalized(cell)) > 1;
        }))
      return false;
    if (!lower.marks.from_above.empty()) return true;
    for (std::size_t i = 1; i < lower.cells.size() && lower.cells[0].empty(); ++i) {
      if (upper.cell(i).empty() && is_filled(lower.cells[i]) && is_filled(lower.cells[i - 1]))
        return true;
    }
    return false;
  }
  if (!lower.marks.from_above.empty()) return true;
  const auto is_field = [](const std::string& cell) {
    return has_any(cell, {":", "："}) || longest_run_of_digits(cell) > 1;
  };
  if (std::ranges::any_of(upper.cells, is_field)) return false;
  const std::vector<std::size_t> groups = upper_columns(upper, lower.cells.size());
  const bool is_title = std::ranges::count_if(upper.cells, is_filled) == 1;
  for (std::size_t i = 0; i < lower.cells.size(); ++i) {
    if (upper.cell(groups[i]).empty() || (is_title && groups[i] == 0 && groups.back() == 0))
      continue;
    if (lower.cells[i].empty() ? groups[i] == i
                               : std::ranges::count(lower.cells, lower.cells[i]) > 1)
      return true;
    const std::string group = normalized(upper.cell(groups[i]));
    if (groups[i] != i && names_party(group) && !ends_with_any(group, {"单", "表", "册", "明细"}))
      return true;
  }
  return false;
}

Result<std::vector<WorkbookSheet>> sheets_in_file(OpenFile file, std::size_t size,
                                                  const std::string& name,
                                                  const TableRules& rules) {
  std::string bytes;
  TRY(bool has_more, read_piece(file.get(), name, bytes));
  if (bytes.starts_with("\xD0\xCF\x11\xE0")) {
    return fail(Errc::bad_utf8, name +
                                    " is a workbook of Excel 97 to 2003 (.xls), or has a password; "
                                    "open it and save it as CSV or .xlsx, without a password");
  }
  if (!bytes.starts_with("PK\x03\x04")) {
    if (const std::string_view format = other_format(bytes); !format.empty()) {
      return fail(Errc::bad_utf8,
                  fmt::format("{} is {}; open it and save it as CSV or .xlsx", name, format));
    }
    TRY(check_size_of_text(file.get(), bytes, size, name, rules.limits));
    std::vector<WorkbookSheet> one;
    one.push_back({"", text_rows(std::move(file), std::move(bytes), size, name, rules)});
    return one;
  }
  if (size <= kWorkbookBytesMax) bytes.reserve(size + 2 * kRowBytesMax);
  while (has_more) {
    if (std::max(size, bytes.size()) > kWorkbookBytesMax) {
      return fail(Errc::limit_exceeded, name + " is larger than 512 MiB; save it as CSV");
    }
    TRY(has_more, read_piece(file.get(), name, bytes));
  }
  return workbook_sheets(std::move(bytes), name, rules);
}

/// A number counts before a title, since messages name sheets by their numbers.
Result<std::optional<std::size_t>> named_sheet(const std::vector<WorkbookSheet>& sheets,
                                               const std::string& wanted, const std::string& name) {
  std::optional<std::size_t> out;
  if (wanted.empty()) return out;
  for (std::size_t i = 0; i < sheets.size(); ++i) {
    if (wanted == std::to_string(i + 1)) return std::optional(i);
    if (same_normalized(wanted, sheets[i].title)) out = i;
  }
  if (out) return out;
  return fail(Errc::bad_argument,
              fmt::format("{} has no such sheet; give a title, or a number from 1 to {}", name,
                          sheets.size()));
}

}  // namespace

Result<void> check_limits(const std::string& name, const TableSize& size,
                          const TableLimits& limits) {
  const auto above = [&](std::size_t most, std::string_view what) {
    return fail(Errc::limit_exceeded,
                fmt::format("{} has more than {} {}; {}", name, most, what, limits.advice));
  };
  if (size.lines > limits.lines) return above(limits.lines, "lines");
  if (size.cells > limits.cells) return above(limits.cells, "cells");
  if (size.text_bytes > limits.text_bytes) return above(limits.text_bytes, "bytes of text");
  return ok();
}

bool SheetRow::is_blank() const {
  const auto is_content = [](char c) {
    const auto byte = static_cast<unsigned char>(c);
    return byte >= 0x80 || std::isalnum(byte) != 0;
  };
  return std::ranges::none_of(
      cells, [&](const std::string& one) { return std::ranges::any_of(one, is_content); });
}

Result<Sheet> Sheet::open(const std::string& path, const IsHeading& is_heading,
                          const TableRules& rules) {
  std::FILE* const file = path == "-" ? stdin : std::fopen(path.c_str(), "rb");
  if (file == nullptr) return fail(Errc::io_failed, "cannot open " + path);
  struct stat status {};
  const bool has_size = ::fstat(::fileno(file), &status) == 0 && S_ISREG(status.st_mode);
  return of_file(file, has_size ? static_cast<std::size_t>(status.st_size) : 0,
                 path == "-" ? "standard input" : path, is_heading, rules);
}

Result<Sheet> Sheet::of_bytes(std::string_view bytes, const std::string& name,
                              const IsHeading& is_heading, const TableRules& rules) {
  if (bytes.empty()) bytes = "\n";
  std::FILE* const file = ::fmemopen(const_cast<char*>(bytes.data()), bytes.size(), "rb");
  if (file == nullptr) return fail(Errc::io_failed, "cannot read " + name);
  return of_file(file, bytes.size(), name, is_heading, rules);
}

Result<Sheet> Sheet::of_file(std::FILE* file, std::size_t size, const std::string& name,
                             const IsHeading& is_heading, const TableRules& rules) {
  OpenFile opened(file);
  if (!rules.choices.encoding.empty()) TRY(fhir::check_encoding(rules.choices.encoding));
  TRY(std::vector<NamedColumn> named, read_named_columns(rules.choices.columns, rules.meanings));
  TRY(std::vector<WorkbookSheet> sheets, sheets_in_file(std::move(opened), size, name, rules));
  TRY(Sheet out, best_of(sheets, name, is_heading, rules));
  if (out.chosen_.heading.first != 0 && !out.heading_) {
    return fail(Errc::bad_argument, fmt::format("{}: the heading must be one of its first {} rows",
                                                name, kRowsAboveHeading));
  }
  out.name_ = name;
  out.rules_ = rules;
  out.named_ = std::move(named);
  out.join_heading();
  TableNotes& notes = out.notes_;
  if (out.heading_) notes.set_titles(out.heading_->cells);
  for (const NamedColumn& one : out.named_) {
    if (one.meaning == "ignore" && one.column) notes.ignore(*one.column);
  }
  for (const auto& filter : out.chosen_.only) notes.filters_.insert(filter.first);
  return out;
}

Result<Sheet> Sheet::best_of(std::vector<WorkbookSheet>& sheets, const std::string& name,
                             const IsHeading& is_heading, const TableRules& rules) {
  TRY(const RowChoices chosen, RowChoices::read(rules.choices.rows));
  TRY(const std::optional<std::size_t> named, named_sheet(sheets, rules.choices.sheet, name));
  const auto label = [&](std::size_t i) {
    return fmt::format("sheet {}{}", i + 1, shown_title(sheets[i].title));
  };
  // A sheet with a heading and rows counts before one with a heading, and that before any other.
  enum Rank : std::uint8_t { not_read, empty, without_heading, with_heading, with_rows };
  std::vector<Rank> ranks(sheets.size(), not_read);
  std::vector<std::vector<std::string>> shapes(sheets.size());
  Sheet out;
  std::size_t best = 0;
  for (std::size_t i = 0; i < sheets.size(); ++i) {
    if (named ? i != *named : sheets[i].is_hidden) continue;
    Sheet sheet;
    sheet.chosen_ = chosen;
    sheet.rows_ = std::move(sheets[i].rows);
    TRY(sheet.find_heading(is_heading));
    for (const SheetRow& row : sheet.ahead_) shapes[i].push_back(shape_of_row(row));
    ranks[i] = sheet.ahead_.empty() ? empty : without_heading;
    if (sheet.heading_) ranks[i] = sheet.ahead_.empty() ? with_heading : with_rows;
    if (out.rows_ && ranks[i] <= ranks[best]) continue;
    best = i;
    out = std::move(sheet);
  }
  std::vector<std::string>& doubts = out.notes_.sheet_doubts_;
  for (std::size_t i = 0; i < sheets.size(); ++i) {
    if (i == best || ranks[i] == empty) continue;
    out.notes_.sheets_left_out_.push_back(label(i) + (sheets[i].is_hidden ? " (hidden)" : ""));
    if (ranks[i] != with_rows && !out.is_continued_by(shapes[i])) continue;
    doubts.push_back(fmt::format(
        "{} and {}: both have such a table (read one at a time: --sheet {} or --sheet {})",
        label(best), label(i), best + 1, i + 1));
  }
  if (!named) out.title_ = sheets[best].title;
  if (!rules.is_log && !rules.knows_heading &&
      fit_of_title(normalized(out.title_)) == Fit::contrary) {
    doubts.push_back(
        fmt::format("{}: its title says something else (to read it all the same: --sheet {})",
                    label(best), best + 1));
  }
  return out;
}

bool Sheet::is_continued_by(const std::vector<std::string>& shapes) const {
  const std::string own = ahead_.empty() ? "" : shape_of_row(ahead_.back());
  return std::ranges::any_of(shapes, [&](const std::string& shape) {
    return has_any(shape, {"N"}) || (shape == own && shape.size() > 1 && has_any(shape, {"9"}));
  });
}

Result<void> Sheet::find_heading(const IsHeading& is_heading) {
  const std::size_t named = chosen_.heading.last;
  while (ahead_.size() < kRowsAboveHeading) {
    TRY(std::optional<SheetRow> row, rows_->next());
    if (!row) break;
    const auto is_it = [&](const std::vector<std::string>& cells) {
      return named == 0 ? is_heading(cells) : row->line == named;
    };
    if (!heading_ && row->fault.empty() && rows_->take_heading(*row, is_it)) {
      heading_ = std::move(row);
      above_.assign(ahead_.begin(), ahead_.end());
      ahead_.clear();
      continue;
    }
    ahead_.push_back(*std::move(row));
    if (heading_) break;
  }
  return ok();
}

void Sheet::join_heading() {
  if (!heading_) return;
  SheetRow& lower = *heading_;
  heading_rows_ = {lower.cells};
  const bool is_named = chosen_.heading.first != 0;
  if (is_named ? chosen_.heading.first == lower.line || above_.empty()
               : rules_.is_log && lower.marks.from_above.empty())
    return;
  if (!is_named && !ahead_.empty() &&
      are_one_heading(lower, ahead_.front(), /*is_upper_known=*/true)) {
    above_.push_back(std::exchange(lower, std::move(ahead_.front())));
    ahead_.pop_front();
    if (rules_.knows_heading) return join_known_headings(/*is_one_heading=*/true);
  } else if (rules_.knows_heading) {
    return join_known_headings(is_named);
  } else if (!is_named &&
             (above_.empty() || !are_one_heading(above_.back(), lower, /*is_upper_known=*/false))) {
    return;
  }
  SheetRow& upper = above_.back();
  upper.is_data = false;
  heading_rows_ = {upper.cells, lower.cells};
  lower.cells.resize(std::max(lower.cells.size(), upper.cells.size()));
  const std::vector<std::size_t> groups = upper_columns(upper, lower.cells.size());
  for (std::size_t i = 0; i < lower.cells.size(); ++i) {
    std::string& title = lower.cells[i];
    const std::string group(upper.cell(groups[i]));
    if (title.empty() || title == group) {
      title = upper.cell(i);
    } else if (std::ranges::count(heading_rows_[1], title) +
                       std::ranges::count(upper.cells, title) >
                   1 ||
               names_party(normalized(group)) || names_status(normalized(group))) {
      title.insert(0, group);
      // Only merged cells say how far an upper heading reaches.
      if (!is_named && upper.marks.from_left.empty()) unresolved_.push_back(i);
    }
  }
}

void Sheet::join_known_headings(bool is_one_heading) {
  if (above_.empty()) return;
  SheetRow& upper = above_.back();
  std::vector<std::string>& titles = heading_->cells;
  const std::vector<std::string> lower = titles;
  if (!upper.is_blank()) titles.resize(std::max(titles.size(), upper.cells.size()));
  const std::vector<std::size_t> groups = upper_columns(upper, titles.size());
  for (std::size_t i = 0; i < titles.size(); ++i) {
    const std::string joined = std::string(upper.cell(groups[i])) + titles[i];
    if (titles[i].empty()) {
      if (is_one_heading || rules_.knows_heading(upper.cell(i))) titles[i] = upper.cell(i);
    } else if (joined != titles[i] && rules_.knows_heading(joined)) {
      titles[i] = joined;
      is_one_heading = true;
    }
  }
  while (titles.size() > lower.size() && titles.back().empty()) titles.pop_back();
  if (!is_one_heading) return;
  upper.is_data = false;
  heading_rows_ = {upper.cells, lower};
}

std::vector<std::size_t> Sheet::use(std::string_view meaning, std::vector<std::size_t> found,
                                    Holds holds) {
  bool is_named = false;
  for (const NamedColumn& one : named_) {
    if (one.column) std::erase(found, *one.column);
    if (one.meaning != meaning) continue;
    if (!one.column) notes_.ignored_.insert(found.begin(), found.end());
    if (!std::exchange(is_named, true) || !one.column) found.clear();
    if (one.column) found.push_back(*one.column);
  }
  for (const std::size_t column : found) {
    notes_.use(column, meaning, holds);
    if (is_named) std::erase(unresolved_, column);
  }
  return found;
}

}  // namespace baolian::input
