// What each row of a sheet is: data, something that is left out, or a reason to stop.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/normalized_text.h"
#include "formats/input/row_sources.h"
#include "formats/input/table_cells.h"

namespace baolian::input {
namespace {

using RowChoice = RowChoices::Choice;
constexpr std::string_view kIgnoreOrUse = "--rows ignore={} or --rows use={}";
constexpr std::string_view kConvert = "convert the amounts to 元 and remove the unit";
constexpr std::size_t kTitlesQuoted = 20;
constexpr auto kHoldsAmount = [](const auto& used) { return used.second.holds == Holds::amount; };

/// The columns in which the row has a text of its own.
std::vector<std::size_t> own_columns(const SheetRow& row) {
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < row.cells.size(); ++i) {
    if (!row.cells[i].empty() && !std::ranges::binary_search(row.marks.from_above, i))
      out.push_back(i);
  }
  return out;
}

/// Of a person, however it is spaced. Such a row is never a title or a total.
bool has_own_number(const SheetRow& row) {
  return std::ranges::any_of(own_columns(row), [&](std::size_t column) {
    const std::string& cell = row.cells[column];
    if (longest_run_of_digits(cell) >= kLongNumber || is_rounded(cell)) return true;
    if (cell.size() < kLongNumber) return false;
    std::string text = normalized(cell);
    std::erase(text, '-');
    const bool is_uuid = text.size() >= kLongNumber &&
                         text.find_first_not_of("0123456789ABCDEF") == std::string::npos;
    return is_uuid || longest_run_of_digits(text) >= kLongNumber;
  });
}

bool is_total_row(const SheetRow& row) {
  bool says_total = false;
  bool is_first = true;
  for (const std::size_t column : own_columns(row)) {
    const std::string text = normalized(row.cells[column]);
    const Words kTotals{"合计", "总计", "小计", "共计", "总人数", "总笔数"};
    says_total = says_total || is_any(text, kTotals) ||
                 (is_first && (starts_with_any(text, kTotals) ||
                               ends_with_any(text, {"小计", "合计", "汇总"}) ||
                               is_any(text, {"TOTAL", "SUBTOTAL", "GRANDTOTAL"})));
    is_first = false;
  }
  return says_total;
}

/// How to fill in a template. It says nothing about the rows.
bool is_guidance(std::string_view text) {
  return has_any(text, {"填写", "必填", "选填", "请填", "填表说明", "格式"}) &&
         (is_instruction(text) || longest_run_of_digits(text.substr(0, 1)) > 0 ||
          text.starts_with("请")) &&
         !has_any(text, {"已", "未填"});
}

/// A note concerns any rows, a title only those below it.
bool is_note(std::string_view text) {
  return is_instruction(text) || has_any(text, {"以上", "上述", "本表"}) ||
         !(starts_with_any(text, {"以下", "下列"}) || says_example(text) ||
           ends_with_any(text, {"名单", "清单", "明细", "册", "表", "人员", "增员", "减员", "人",
                                "人)", ":", ":无"}));
}

/// Notes and the fields of a form are not quoted, because they name persons.
std::string quoted_title(const SheetRow& row) {
  const std::vector<std::size_t> own = own_columns(row);
  if (own.size() != 1) return "";
  const std::string text = normalized(row.cells[own[0]]);
  return has_any(text, {":"}) || (is_note(text) && !names_group(text)) ? "" : shown_title(text);
}

bool has_other_unit(const SheetRow& row) {
  return std::ranges::any_of(row.cells, [](const std::string& cell) {
    return names_other_unit(normalized(cell)) || has_any(cell, {"以分", "为分"});
  });
}

void doubt_unit(TableNotes& notes, std::size_t line) {
  notes.doubt_line(line, "another unit",
                   fmt::format("{}, or if they are in 元: --rows ignore={{}}", kConvert));
}

/// Without the fields of a form that only name a day, such as "终止日期：".
std::string title_in(const SheetRow& row) {
  std::string out;
  for (const std::size_t column : own_columns(row)) {
    const std::string text = normalized(row.cells[column]);
    if (!ends_with_any(text.substr(0, text.find(':')), {"止日期", "止时间"})) out += text;
  }
  return is_guidance(out) ? "" : out;
}

/// A row of a form that has only its serial number, a date or a signature.
bool is_part_of_form(const SheetRow& row) {
  constexpr std::size_t kSerialDigits = 4;
  if (has_own_number(row)) return false;
  const std::vector<std::size_t> own = own_columns(row);
  if (own.empty()) return false;
  const std::string first = normalized(row.cells[own[0]]);
  if (has_any(first, {"人:", "期:", "章:", "字:", "话:", "):"})) return true;
  return own.size() == 1 &&
         (first.size() <= kSerialDigits || read_day(first) || first.ends_with("日"));
}

/// A second table, whose columns are not those of the first.
bool is_other_heading(const SheetRow& row, const std::vector<std::string>& heading) {
  constexpr std::size_t kCellsCompared = 32;
  if (has_digit(row.cells)) return false;
  std::size_t known = 0;
  for (std::size_t i = 0; i < std::min(row.cells.size(), kCellsCompared); ++i) {
    if (!row.cells[i].empty() && std::ranges::count(heading, row.cells[i]) > 0) ++known;
  }
  return known > 1;
}

bool has_cells(const SheetRow& row, const std::vector<std::string>& cells) {
  for (std::size_t i = 0; i < std::max(row.cells.size(), cells.size()); ++i) {
    if (row.cell(i) != (i < cells.size() ? std::string_view(cells[i]) : "")) return false;
  }
  return true;
}

}  // namespace

bool Sheet::is_read(std::size_t column) const {
  return !notes_.is_ignored(column) && (notes_.used_.empty() || !notes_.is_unread(column));
}

void Sheet::judge_heading() {
  if (!heading_) return;
  const std::size_t line = heading_->line;
  if (std::ranges::any_of(unresolved_, [this](std::size_t column) { return is_read(column); })) {
    notes_.doubt_line(line, "a heading of two rows",
                      fmt::format("if an upper heading counts up to the next one: --rows "
                                  "heading={}-{}, if only the lower row counts: --rows heading={}",
                                  line - 1, line, line));
  }
  bool has_amounts = false;
  for (const auto& [column, use] : notes_.used_) {
    if (use.holds != Holds::amount) continue;
    has_amounts = true;
    if (names_other_unit(notes_.title(column))) {
      notes_.doubt_line(line, "another unit in column " + notes_.label(column), kConvert);
    }
  }
  for (const SheetRow& row : above_) {
    if (row.is_blank()) continue;
    if (row.is_data && !rules_.knows_heading)
      notes_.leave_out(row.line, "above the heading" + (rules_.is_log ? "" : quoted_title(row)));
    if (rules_.is_log || chosen_.of_line(row.line) != RowChoice::ask) continue;
    if (!rules_.knows_heading && fit_of_title(title_in(row)) == Fit::contrary)
      open_title_ = row.line;
    if (has_amounts && has_other_unit(row)) doubt_unit(notes_, row.line);
  }
}

bool Sheet::is_section_title(const SheetRow& row) {
  const std::vector<std::size_t> own = own_columns(row);
  if (own.empty()) return false;
  const std::string first = normalized(row.cells[own[0]]);
  if (longest_run_of_digits(first) == first.size()) return false;
  if (own.size() > 1 &&
      !starts_with_any(
          first,
          {"注:", "备注:", "说明:"})) {  // "二 | 作废", "作废 | 3人", "作废名单 | 3月 | 装配车间"
    const std::string& second = row.cells[own[1]];
    const bool is_count = second.ends_with("人") && longest_run_of_digits(second) > 0;
    const bool is_pair =
        own.size() == 2 && (is_count || is_any(first, {"一", "二", "三", "四", "五"}));
    const bool may_be_title = notes_.title(own[0]) == "序号" ||
                              ends_with_any(first, {"名单", "人员"}) ||
                              starts_with_any(first, {"一、", "二、", "三、"});
    if (!is_pair && (!may_be_title || says_example(first) || fit_of_title(first) == Fit::neutral))
      return false;
  }
  const std::string title = title_in(row);
  const Fit fit = fit_of_title(title);
  const auto is_same = [&](const SheetRow& above) { return has_cells(row, above.cells); };
  const bool is_repeated = std::ranges::any_of(above_, is_same);
  if (fit == Fit::contrary && !is_repeated && is_note(title) &&
      chosen_.of_line(row.line) != RowChoice::use) {
    notes_.doubt_line(
        row.line, "a note that may matter",
        "change the rows as it says and remove it, or if it changes nothing: --rows use={}");
  }
  if (is_instruction(title)) return true;
  // A name alone is a person who lacks a number.
  if (fit == Fit::neutral && !is_repeated && !title.empty() && !has_form_of_title(title) &&
      row.marks.from_left.size() < 2 && notes_.title(own[0]) != "序号") {
    return false;
  }
  const bool is_harmless = title.empty() || is_repeated || (!heading_ && !has_had_data_) ||
                           (fit == Fit::neutral &&
                            (names_group(title) || names_group(first) || is_about_list(row.cells)));
  if (fit == Fit::agrees || chosen_.of_line(row.line) == RowChoice::use) {
    open_title_ = 0;
  } else if (fit == Fit::contrary || !is_harmless) {
    open_title_ = row.line;
  }
  return true;
}

bool Sheet::is_wanted(const SheetRow& row) {
  if (chosen_.of_line(row.line) == RowChoice::use || !row.fault.empty()) return true;
  for (const auto& [column, texts] : chosen_.only) {
    if (std::ranges::count(texts, normalized(row.cell(column))) > 0 ||
        std::ranges::count(row.marks.without_value, column) > 0)
      continue;
    notes_.leave_out(row.line, "by column " + column_letters(column));
    return false;
  }
  const bool is_hidden = row.marks.is_hidden;
  // People often strike out only the name.
  const bool is_struck = std::ranges::any_of(row.marks.struck, [&](std::size_t column) {
    return is_read(column) ||
           (!notes_.is_ignored(column) &&
            (column == 0 || has_any(notes_.title(column), {"名", "人", "NAME"})));
  });
  if ((is_hidden && chosen_.hidden == RowChoice::ignore) ||
      (is_struck && chosen_.struck == RowChoice::ignore)) {
    notes_.leave_out(row.line, is_hidden ? "hidden" : "struck out");
    return false;
  }
  if (is_hidden && chosen_.hidden == RowChoice::ask) {
    notes_.doubt_line(row.line, "hidden", "--rows hidden=ignore or --rows hidden=use");
  }
  if (is_struck && chosen_.struck == RowChoice::ask) {
    notes_.doubt_line(row.line, "struck out", "--rows struck=ignore or --rows struck=use");
  }
  if (open_title_ != 0 && !is_part_of_form(row)) {
    notes_.doubt_line(
        row.line, fmt::format("below the title in line {}", open_title_),
        fmt::format("--rows ignore={{all}}, or if the title changes nothing: --rows use={}",
                    open_title_));
  }
  const auto is_example = [](const std::string& cell) {
    return has_any(cell, {"例", "ample", "AMPLE"}) && says_example(normalized(cell));
  };
  if (!rules_.is_log && (row.cell(0) == "例" || std::ranges::any_of(row.cells, is_example)))
    notes_.doubt_line(row.line, "an example", kIgnoreOrUse);
  return true;
}

void Sheet::judge_cells(const SheetRow& row) {
  for (const std::size_t column : row.marks.without_value) {
    if (!is_read(column) && (notes_.is_ignored(column) || notes_.asks(column) < Asks::state))
      continue;
    notes_.doubt_line(row.line, "a formula without a stored value",
                      "open the file in a spreadsheet program and save it, or --rows ignore={}");
  }
  for (const auto& [column, use] : notes_.used_) {
    if (use.holds == Holds::person &&
        has_any(row.cell(column), {"*", "＊", "××", "XXXX", "xxxx", "##", "●"})) {
      notes_.doubt_line(row.line, "a masked number in column " + notes_.label(column),
                        "export whole numbers, or --rows ignore={}");
    }
    if (use.holds == Holds::amount && !row.cell(column).empty() &&
        std::ranges::binary_search(row.marks.from_above, column)) {
      notes_.doubt_line(row.line, "one amount for several rows in column " + notes_.label(column),
                        "give each row its own amount, or --rows ignore={}");
    }
  }
  for (std::size_t i = 0; i < row.cells.size(); ++i) {
    if (!row.cells[i].empty() && notes_.title(i).empty()) notes_.untitled_.insert(i);
    if (!ends_with_any(notes_.title(i), {"单位", "币种", "UNIT", "CURRENCY"}) ||
        !notes_.is_unread(i))
      continue;
    const std::string text = normalized(row.cells[i]);
    if ((names_other_unit(text) ||
         is_any(text, {"万", "千", "角", "分", "FEN", "USD", "HKD", "EUR"})) &&
        std::ranges::any_of(notes_.used_, kHoldsAmount)) {
      notes_.doubt_line(row.line, "another unit in column " + notes_.label(i), kConvert);
    }
  }
}

bool Sheet::has_data(const SheetRow& row) {
  const bool is_whole = row.fault.empty() &&
                        std::ranges::none_of(row.marks.without_value, [this](std::size_t column) {
                          return is_read(column);
                        });
  if (is_whole && row.is_blank()) return false;
  const auto left_out = [&](std::string_view why) {
    notes_.leave_out(row.line, why);
    return false;
  };
  if (chosen_.of_line(row.line) == RowChoice::ignore) return left_out("as chosen");
  if (is_whole && heading_) {
    const auto is_same = [&](const std::vector<std::string>& cells) {
      return has_cells(row, cells);
    };
    if (std::ranges::any_of(heading_rows_, is_same)) return left_out("heading");
    if (is_other_heading(row, heading_rows_.back())) {
      notes_.doubt_line(
          row.line, "another heading",
          "save each table as a file of its own, or if the columns are the same: --rows ignore={}");
      return false;
    }
  }
  if (!rules_.is_log && row.fault.empty() && !has_own_number(row)) {
    if (is_total_row(row)) return left_out("total");
    if (own_columns(row).size() <= 2 && std::ranges::any_of(notes_.used_, kHoldsAmount) &&
        has_other_unit(row)) {
      doubt_unit(notes_, row.line);
      return false;
    }
    if (is_whole && !rules_.knows_heading && is_section_title(row)) {
      const bool quotes = notes_.lines_left_out_.size() < kTitlesQuoted;
      return left_out("title or note" + (quotes ? quoted_title(row) : ""));
    }
  }
  if (!is_wanted(row)) return false;
  judge_cells(row);
  has_had_data_ = has_had_data_ || has_digit(row.cells);
  return true;
}

Result<std::optional<SheetRow>> Sheet::next_unchecked() {
  if (!std::exchange(has_begun_, true)) judge_heading();
  std::optional<SheetRow> row;
  if (ahead_.empty()) {
    TRY(row, rows_->next());
  } else {
    row = std::move(ahead_.front());
    ahead_.pop_front();
  }
  if (!row) return row;
  // A short row costs its reader as much as one that is as wide as the heading.
  if (!row->is_blank()) cells_ += std::max(row->cells.size(), notes_.titles_.size());
  for (const std::string& cell : row->cells) text_bytes_ += cell.size();
  TRY(check_limits(name_, {row->line, cells_, text_bytes_}, rules_.limits));
  row->is_data = has_data(*row);
  return row;
}

Result<std::optional<SheetRow>> Sheet::next() {
  TRY(std::optional<SheetRow> row, next_unchecked());
  if (!row) TRY(notes_.check());
  return row;
}

Result<std::optional<SheetRow>> Sheet::next_data() {
  while (true) {
    TRY(std::optional<SheetRow> row, next());
    if (row && !row->is_data) continue;
    if (row && row->fault.empty()) notes_.look_at(row->line, row->cells);
    return row;
  }
}

}  // namespace baolian::input
