#include "formats/input/lists/list_reader.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "core/normalized_text.h"
#include "formats/input/table.h"
#include "formats/input/table_cells.h"

namespace baolian::input {
namespace {

constexpr std::size_t kDigitsOfDay = 8;
constexpr std::size_t kResidentNumberBytes = 18;

Error no_column_of_numbers(ListPurpose purpose) {
  return fail(Errc::bad_argument,
              fmt::format("none of the first 30 rows has a heading for the insured persons' "
                          "numbers, such as 身份证号; name the column, as in --columns {}=C",
                          meaning_of(ListColumn::number, purpose)));
}

bool is_particular(std::string_view kind) {
  return is_any(kind, {"particular", "leaving_reason", "other_number", "name", "birth", "guardian",
                       "payer", "county", "code"});
}

bool has_same_texts(const Cells& one, const Cells& other) {
  return count_filled(one) == count_filled(other) &&
         std::ranges::all_of(one, [&](const std::string& cell) {
           return cell.empty() || std::ranges::count(other, cell) > 0;
         });
}

std::string quoted_row(const SheetRow& row) {
  Cells texts = row.cells;
  std::erase(texts, "");
  std::string out = shown_cell(fmt::to_string(fmt::join(texts, " ")));
  std::ranges::replace(out, ';', ',');  // it separates the parts of a message
  return out;
}

/// It begins with a field of a form, such as "填表人：" or "单位：".
bool is_footer(const Cells& cells) {
  const auto first = std::ranges::find_if_not(cells, &std::string::empty);
  if (first == cells.end()) return false;
  const std::string text = normalized(*first);
  const std::size_t colon = text.find(':');
  const std::string_view kind = kind_of_heading(text.substr(0, colon));
  return kind == "footer" ||
         (kind == "particular" && (colon != std::string::npos || count_filled(cells) == 1));
}

/// A day, or a few characters that name a department or a page.
bool is_label(const std::string& text) {
  constexpr std::size_t kLabelBytes = 18;
  if (text.size() > kLabelBytes || has_form_of_title(text) || has_any(text, {":", "("}))
    return false;
  return names_group(text) || read_day(text).has_value();
}

/// The 5 of "合计 5人".
std::optional<std::size_t> stated_persons(const Cells& cells) {
  for (const std::string& cell : cells) {
    const std::string text = normalized(cell);
    const std::string before = text.substr(0, text.rfind("人"));
    const std::size_t begin = before.find_last_not_of("0123456789,") + 1;  // npos + 1 is 0
    std::string digits = before.substr(begin);
    std::erase(digits, ',');
    if (before != text && !digits.empty()) return std::strtoul(digits.c_str(), nullptr, 10);
  }
  return std::nullopt;
}

}  // namespace

ListReader::ListReader(Sheet sheet, ListUse use)
    : sheet_(std::move(sheet)),
      use_(std::move(use)),
      rules_(&rules_of(use_.purpose)),
      heading_(use_heading(sheet_, use_.purpose)) {}

Result<ListReader> ListReader::open(const OpenTable& open, ListUse use) {
  TRY(Sheet sheet, open_at_heading(open, use.purpose, use.choices, use.limits));
  ListReader out(std::move(sheet), std::move(use));
  out.file_ = open;
  if (out.sheet_.heading() && !out.heading_.has(ListColumn::number))
    return no_column_of_numbers(out.use_.purpose);
  out.take_title(0, {out.sheet_.title()});
  if (const std::string& title = out.sheet_.title(); out.use_.purpose == ListPurpose::deaths &&
                                                     !title.empty() &&
                                                     !starts_with_any(title, {"Sheet", "工作表"}))
    out.doubt("unknown_row", fmt::format("“{}”", shown_cell(title)));
  out.doubt_heading_notes();
  return out;
}

bool ListReader::has_number(const Cells& cells) const {
  return std::ranges::any_of(cells, [this](const std::string& cell) {
    const auto person = fhir::read_person_number(cell, use_.systems);
    return person && person->birth;
  });
}

ListRow ListReader::row_above_heading(const SheetRow& row) {
  const bool is_ignored = sheet_.chosen().of_line(row.line) == RowChoices::Choice::ignore;
  if (!is_ignored && has_number(row.cells)) {
    ++refused_;
    return {.row = row, .note = {LineCode::above_heading}};
  }
  take_title(row.line, row.cells);
  if (row.is_data && !row.is_blank()) skip(row, "above the heading");
  return {.row = row, .is_skipped = true};
}

/// Without a heading, the first row with a number shows their column. It stops if that number
/// could be anybody's.
Result<void> ListReader::find_bare_numbers(const SheetRow& row) {
  std::vector<std::size_t> found;
  for (std::size_t i = 0; i < row.cells.size(); ++i) {
    // A number with a wrong letter must not give way to that of a parent beside it.
    const std::string& cell = row.cells[i];
    const bool has_wrong_letter =
        cell.size() == kResidentNumberBytes && count_digits(cell) >= kLongNumber;
    if (has_wrong_letter || is_long_number(cell)) found.push_back(i);
  }
  const bool is_bare = count_filled(row.cells) == 1;
  const std::size_t digits = count_digits(row.cell(0));
  const bool is_mistyped = digits > kDigitsOfDay && digits + 1 >= row.cell(0).size();
  if (found.empty() && (is_bare || use_.purpose == ListPurpose::codes) && digits > 0 &&
      (is_mistyped || fhir::read_person_number(row.cell(0), use_.systems)))
    found = {0};
  if (found.empty()) {
    if (!is_bare || !kind_of_heading(row.cell(0)).empty()) unknown_heading_ = row.cells;
    return ok();
  }
  const bool has_title = found[0] < unknown_heading_.size() && !unknown_heading_[found[0]].empty();
  if (found.size() > 1 ||
      (has_title && (!is_bare || is_particular(kind_of_heading(unknown_heading_[found[0]])))))
    return no_column_of_numbers(use_.purpose);
  heading_.columns.front() = sheet_.use(meaning_of(ListColumn::number, use_.purpose), found);
  if (heading_.has(ListColumn::number)) return ok();
  return no_column_of_numbers(use_.purpose);
}

/// A title that contradicts the command counts until one that agrees, since 一车间 may stand below
/// 减员. Where a column says the same of each row, that column counts.
Says ListReader::take_title(std::size_t line, const Cells& cells) {
  Says found = 0;
  for (const std::string& cell : cells) {
    // "终止日期：" is a field of a form.
    const std::size_t colon = std::min(cell.find(':'), cell.find("："));
    const std::string_view label =
        colon == std::string::npos ? "" : kind_of_heading(cell.substr(0, colon));
    if (label.empty() || is_any(label, {"remark", "change", "status"}))
      found |= values_in_text(cell);
  }
  if (line != 0 && sheet_.chosen().of_line(line) != RowChoices::Choice::ask) {
    if (sheet_.chosen().of_line(line) == RowChoices::Choice::use) section_.reset();
    return found;
  }
  const Says contrary = (heading_.has(ListColumn::change) ? 0 : rules_->other_changes) |
                        (heading_.has(ListColumn::status) ? 0 : rules_->no);
  if (const Says said = found & contrary; said != 0) {
    section_ = {line, said};
  } else if (section_) {
    const bool is_of_change = (section_->says & rules_->other_changes) != 0;
    if ((found & (is_of_change ? rules_->changes : rules_->yes) & ~says::kStays) != 0)
      section_.reset();
  }
  return found;
}

void ListReader::skip(const SheetRow& row, std::string_view why) {
  constexpr std::size_t kTitlesQuoted = 20;
  const std::string quoted = quoted_row(row);
  const bool quotes = count_digits(quoted) < quoted.size() && titles_quoted_++ < kTitlesQuoted;
  sheet_.notes().leave_out(row.line,
                           quotes ? fmt::format("{} “{}”", why, quoted) : std::string(why));
}

void ListReader::doubt(std::string_view kind, std::string text) {
  constexpr std::size_t kDoubtsShown = 20;
  if (doubts_.size() < kDoubtsShown && std::ranges::count(doubts_, text, &ListDoubt::text) == 0)
    doubts_.push_back({std::string(kind), std::move(text)});
}

/// A text between or below persons may say something about them.
void ListReader::doubt_text_row(const SheetRow& row, bool is_total) {
  const std::string text = quoted_row(row);
  if (count_digits(text) == text.size()) return;
  const std::size_t of_section = std::exchange(rows_of_section_, 0);
  if (rows_ == 0 || sheet_.chosen().of_line(row.line) != RowChoices::Choice::ask) return;
  const Says contrary = rules_->other_changes | rules_->no;
  const bool is_neutral = (values_in_text(text) & contrary) == 0;
  if (is_neutral && is_total) {
    const std::size_t stated = stated_persons(row.cells).value_or(rows_);
    if (stated != rows_ && stated != of_section)
      doubt("other_total",
            fmt::format("{}: “{}” ≠ {}", row.line, text, of_section == 0 ? rows_ : of_section));
    return;
  }
  const std::size_t ordinal = text.find("、");
  const Says whole = value_of_cell(
      ordinal == std::string::npos ? text : text.substr(ordinal + std::size("、") - 1));
  if (!is_neutral || (!is_footer(row.cells) && !is_label(normalized(text)) &&
                      (whole & (rules_->changes | rules_->yes)) == 0))
    doubt("unknown_row", fmt::format("{}: “{}”", row.line, text));
}

/// Requires: the row has no valid number.
bool ListReader::is_skipped(const SheetRow& row) {
  // Only a total can have as many digits as a person's number.
  const bool begins_as_total = (value_of_cell(row.cell(0)) & says::kTotal) != 0;
  if (begins_as_total ? has_number(row.cells) : has_long_number(row.cells)) return false;
  const auto is_same = [&](const SheetRow& above) {
    return has_same_texts(row.cells, above.cells);
  };
  if (is_same(heading_.row) || std::ranges::any_of(sheet_.above_heading(), is_same)) {
    if (row.is_data) sheet_.notes().leave_out(row.line, "heading");
    return true;
  }
  const auto says_total = [](const std::string& cell) {
    return (values_in_text(cell) & says::kTotal) != 0;
  };
  const bool is_total = std::ranges::any_of(row.cells, says_total);
  const Says title = take_title(row.line, row.cells);
  const bool is_title = count_filled(row.cells) == 1 &&
                        !has_note_in_brackets(heading_.cell(row.cells, ListColumn::name)) &&
                        (title & (rules_->changes | rules_->other_changes | rules_->no)) != 0;
  const bool has_person = !heading_.cell(row.cells, ListColumn::number).empty() ||
                          !heading_.cell(row.cells, ListColumn::name).empty();
  if (has_person && !is_total && !is_title && !is_footer(row.cells) &&
      row.marks.from_left.size() < 2) {
    // Alone at the left, a name cannot be told from a title.
    const bool is_alone =
        count_filled(row.cells) == 1 && count_digits(row.cell(0)) * 2 < row.cell(0).size();
    if (is_alone && rows_ > 0 && sheet_.chosen().of_line(row.line) == RowChoices::Choice::ask)
      doubt("unknown_row", fmt::format("{}: “{}”", row.line, quoted_row(row)));
    return false;
  }
  doubt_text_row(row, is_total);
  if (row.is_data) skip(row, "title or note");
  return true;
}

bool ListReader::is_known(std::size_t column) const {
  // A saved choice was made for another week's cells, and any remark can refuse a consent.
  if (notes().is_ignored(column) && use_.purpose != ListPurpose::consents) return true;
  const std::string_view kind = column < heading_.kinds.size() ? heading_.kinds[column] : "";
  // What is due does not show that it was paid.
  if (kind == "due" && use_.purpose == ListPurpose::premiums)
    return heading_.has(ListColumn::amount) || heading_.has(ListColumn::status);
  return is_particular(kind) || std::ranges::count(rules_->passes, kind) > 0;
}

void ListReader::note_unread(const SheetRow& row) {
  for (std::size_t i = 0; i < row.cells.size(); ++i) {
    if (!row.cells[i].empty() && !notes().is_used(i) && !sheet_.chosen().only.contains(i))
      unread_[i].add(row.cells[i]);
    if (notes().is_ignored(i) && (value_of_cell(row.cells[i]) & values_in_text(row.cells[i]) &
                                  (rules_->other_changes | rules_->no)) != 0)
      doubt("ignored_refusal",
            fmt::format("{}: “{}”", column_letters(i), shown_cell(row.cells[i])));
  }
}

Result<ListRow> ListReader::take(SheetRow row) {
  ListRow out{.row = std::move(row)};
  out.is_confirmed = sheet_.chosen().of_line(out.row.line) == RowChoices::Choice::use;
  Cells& cells = out.row.cells;
  bool was_below_title = false;
  if (heading_.is_of_refused) {
    const std::string_view reason =
        out.row.cell(heading_.row.cells.size() + kRefusedColumns.size() - 1);
    was_below_title = reason.starts_with(LineNote{LineCode::contrary_title}.reason());
    cells.resize(heading_.row.cells.size());
  }
  if (use_.purpose == ListPurpose::codes && cells.size() == 1) {
    if (const std::size_t space = cells[0].find(' '); space != std::string::npos)
      cells = {cells[0].substr(0, space), cells[0].substr(space + 1)};
  }
  if (!out.row.fault.empty() && out.row.is_data) {
    out.note = {LineCode::unreadable, out.row.fault};
    return out;
  }
  out.is_skipped = out.row.is_blank();
  if (out.is_skipped) return out;
  if (!heading_.has(ListColumn::number) && out.row.is_data) TRY(find_bare_numbers(out.row));
  out.note = read_number(out);
  const bool is_text = out.person.empty() && is_skipped(out.row);
  const bool counts = !is_text && (!out.person.empty() || count_filled(cells) > 1);
  rows_ += counts ? 1U : 0U;
  rows_of_section_ += counts ? 1U : 0U;
  if (is_text || !out.row.is_data) return ListRow{.row = std::move(out.row), .is_skipped = true};
  if (!out.note) out.note = was_below_title ? LineNote{LineCode::contrary_title} : check_row(out);
  if (out.is_skipped) return out;
  note_unread(out.row);
  note_statement(out);
  return out;
}

Result<std::optional<ListRow>> ListReader::next_row() {
  const std::vector<SheetRow>& above = sheet_.above_heading();
  if (rows_above_ < above.size()) return std::optional(row_above_heading(above[rows_above_++]));
  if (rows_above_++ == above.size() && sheet_.heading())
    return std::optional(ListRow{.row = heading_.row, .is_skipped = true});
  TRY(std::optional<SheetRow> row, sheet_.next_unchecked());
  if (!row) {
    doubt_empty_changes();
    TRY(notes().check());
    return std::optional<ListRow>{};
  }
  TRY(ListRow out, take(*std::move(row)));
  if (!out.is_skipped) ++(out.note ? refused_ : persons_);
  return std::optional(std::move(out));
}

Result<std::optional<ListRow>> ListReader::next() {
  while (true) {
    TRY(std::optional<ListRow> row, next_row());
    if (!row || !row->is_skipped) return row;
  }
}

void ListReader::refuse(ListRow& row, LineNote why) {
  if (row.note) return;
  row.note = std::move(why);
  --persons_;
  ++refused_;
}

ListPreview ListReader::preview() const {
  // Anything besides persons and their days of death can say that they live, so a person reads it.
  const bool is_of_deaths = use_.purpose == ListPurpose::deaths;
  ListPreview out{.purpose = std::string(purpose_name(use_.purpose)),
                  .file = printable(sheet_.name()),
                  .encoding = sheet_.encoding(),
                  .persons = persons_,
                  .refused = refused_,
                  .skipped = notes().left_out(),
                  .doubts = doubts_,
                  .needs_accept = !doubts_.empty() || (is_of_deaths && titles_quoted_ > 0)};
  const auto title_of = [this](std::size_t i) { return shown_cell(heading_.row.cell(i)); };
  std::map<std::size_t, std::string_view> read;
  for (const auto& filter : sheet_.chosen().only) read[filter.first] = "rows";
  for (const ListColumn column : columns_read_for(use_.purpose)) {
    for (const std::size_t i : heading_.of(column)) read[i] = meaning_of(column, use_.purpose);
  }
  for (const auto& [i, meaning] : read) {
    std::string title = title_of(i);
    const bool is_plain =
        title.empty() || (!has_note_in_brackets(title) &&
                          is_any(kind_of_heading(title), {"number", "name", "death_day"}));
    out.needs_accept = out.needs_accept || (is_of_deaths && !is_plain);
    if (const auto& only = sheet_.chosen().only; only.contains(i))
      title += " = " + shown_cell(fmt::to_string(fmt::join(only.at(i), "/")));
    out.columns.push_back({column_letters(i), std::move(title), std::string(meaning)});
  }
  for (const auto& [i, values] : unread_) {
    UnreadColumn& column = out.unread.emplace_back(values);
    column.letter = column_letters(i);
    column.title = title_of(i);
    column.is_known = is_known(i);
    column.is_personal =
        !is_of_deaths && column.is_known &&
        (notes().is_ignored(i) || (i < heading_.kinds.size() && is_particular(heading_.kinds[i])));
    out.needs_accept = out.needs_accept || is_of_deaths || !column.is_known;
  }
  return out;
}

}  // namespace baolian::input
