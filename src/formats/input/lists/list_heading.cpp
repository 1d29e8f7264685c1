#include "formats/input/lists/list_heading.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>

#include "core/normalized_text.h"
#include "formats/input/table_cells.h"
#include "vault/subject_keys.h"

namespace baolian::input {
namespace {

bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// "2026-12-01 - 2027-11-30" has as many digits as a number may have.
std::string without_dates(std::string_view cell) {
  std::string out;
  std::size_t at = 0;
  const auto digits = [&] {
    const std::size_t begin = at;
    while (at < cell.size() && is_digit(cell[at])) ++at;
    return at - begin;
  };
  const auto is_between = [&] {
    constexpr std::string_view kBetween = "-/.";
    return at < cell.size() && kBetween.contains(cell[at++]);
  };
  while (at < cell.size()) {
    const std::size_t begin = at;
    if (!is_digit(cell[at])) {
      out.push_back(cell[at++]);
      continue;
    }
    const std::size_t year = digits();
    const std::size_t behind_year = at;
    const auto is_part = [](std::size_t count) { return count == 1 || count == 2; };
    const bool begins = year == 4 && !out.ends_with('-');  // not "999999-1988-06-15-0011"
    if (begins && is_between() && is_part(digits()) && is_between() && is_part(digits()) &&
        (at == cell.size() || cell[at] != '-')) {
      out.push_back(' ');
      continue;
    }
    at = behind_year;
    out += cell.substr(begin, at - begin);
  }
  return out;
}

/// A column by which the user chooses rows is no longer judged as a status.
std::vector<std::size_t> columns_with_meaning(const ListHeading& heading, ListColumn column,
                                              const PurposeRules& rules, const RowChoices& chosen) {
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < heading.kinds.size(); ++i) {
    const std::string_view kind = heading.kinds[i];
    const bool has_it = kind == kListColumnNames.at(static_cast<std::size_t>(column)) ||
                        std::ranges::count(rules.reads_as, std::pair(kind, column)) > 0;
    if (has_it && (column != ListColumn::status || !chosen.only.contains(i))) out.push_back(i);
  }
  return out;
}

/// Father and mother are guardians. Each amount and each status must fit.
bool may_have_several(ListColumn column) {
  return column == ListColumn::guardian || column == ListColumn::amount ||
         column == ListColumn::status;
}

void doubt_several(TableNotes& notes, std::size_t line, std::string_view meaning,
                   const std::vector<std::size_t>& columns) {
  std::vector<std::string> ways;
  ways.reserve(columns.size());
  for (const std::size_t one : columns)
    ways.push_back(fmt::format("{}={}", meaning, column_letters(one)));
  notes.doubt_line(line, fmt::format("two columns with one meaning, {}", meaning),
                   fmt::format("--columns {}", fmt::join(ways, " or ")));
}

}  // namespace

Result<Sheet> open_at_heading(const OpenTable& open, ListPurpose purpose,
                              const TableChoices& choices, const TableLimits& limits) {
  const std::string_view of_numbers = meaning_of(ListColumn::number, purpose);
  TableRules rules{
      .choices = choices,
      .meanings = {kListColumnNames.begin(), kListColumnNames.end()},
      .limits = limits,
      .knows_heading = [](std::string_view title) { return !kind_of_heading(title).empty(); }};
  rules.meanings.front() = of_numbers;
  TRY(const auto named, read_named_columns(choices.columns, rules.meanings));
  const auto numbers =
      std::ranges::find(named.rbegin(), named.rend(), of_numbers, &NamedColumn::meaning);
  const std::size_t column =
      numbers == named.rend() ? SIZE_MAX : numbers->column.value_or(SIZE_MAX);
  const auto is_heading = [&](const Cells& cells) {
    if (has_long_number(cells)) return false;
    if (column == SIZE_MAX) return std::ranges::count(cells, "number", kind_of_heading) > 0;
    // The heading may be unknown: the first row with a word in that column and in another one.
    return column < cells.size() && !cells[column].empty() &&
           count_digits(normalized(cells[column])) == 0 &&
           (count_filled(cells) > 1 || !kind_of_heading(cells[column]).empty());
  };
  bool has_begun = false;
  return open(
      [&](const Cells& cells) {
        has_begun = has_begun || (column < cells.size() && is_long_number(cells[column]));
        return !has_begun && is_heading(cells);
      },
      rules);
}

ListHeading use_heading(Sheet& sheet, ListPurpose purpose) {
  ListHeading out{.row = sheet.heading().value_or(SheetRow())};
  Cells& titles = out.row.cells;
  const std::size_t own = titles.size() - std::min(titles.size(), kRefusedColumns.size());
  out.is_of_refused = std::ranges::equal(std::span(titles).subspan(own), kRefusedColumns);
  if (out.is_of_refused) titles.resize(own);
  for (const std::string& title : titles) {
    const std::string_view kind = out.kinds.emplace_back(kind_of_heading(title));
    if (is_any(kind, {"guardian", "payer", "other_number"})) out.width = titles.size();
  }
  TableNotes& notes = sheet.notes();
  for (const ListColumn column : columns_read_for(purpose)) {
    const std::string_view meaning = meaning_of(column, purpose);
    std::vector<std::size_t> found =
        columns_with_meaning(out, column, rules_of(purpose), sheet.chosen());
    // A guardian's number can have columns with the same headings.
    if ((column == ListColumn::document || column == ListColumn::country) && found.size() > 1 &&
        out.has(ListColumn::number)) {
      const std::size_t number = out.of(ListColumn::number).front();
      found = {std::ranges::min(
          found, {}, [&](std::size_t i) { return std::max(i, number) - std::min(i, number); })};
    }
    // The node compares a premium with the product's, so only a heading's unit stops it.
    const bool is_amount =
        column > ListColumn::liability ||
        (column == ListColumn::amount && std::ranges::any_of(found, [&](std::size_t i) {
           return names_other_unit(notes.title(i));
         }));
    found = sheet.use(meaning, found, is_amount ? Holds::amount : Holds::text);
    if (found.size() > 1 && !may_have_several(column))
      doubt_several(notes, out.row.line, meaning, found);
    out.columns.at(static_cast<std::size_t>(column)) = std::move(found);
  }
  return out;
}

std::string_view ListHeading::cell(const Cells& cells, ListColumn column) const {
  const bool is_of_other = column == ListColumn::guardian || column == ListColumn::payer;
  for (const std::size_t i : of(column)) {
    if (i >= cells.size() || cells[i].empty()) continue;
    if (!is_of_other || count_digits(normalized(cells[i])) > 0) return cells[i];
  }
  return {};
}

bool ListHeading::is_shifted(const Cells& cells) const {
  for (std::size_t i = width.value_or(cells.size()); i < cells.size(); ++i) {
    if (!cells[i].empty()) return true;
  }
  return false;
}

std::size_t count_filled(const Cells& cells) {
  return cells.size() - static_cast<std::size_t>(std::ranges::count(cells, std::string()));
}

std::size_t count_digits(std::string_view text) {
  return static_cast<std::size_t>(std::ranges::count_if(text, is_digit));
}

bool is_long_number(std::string_view cell) {
  return is_rounded(cell) ||
         longest_run_of_digits(vault::normalize_person_id(without_dates(cell))) >= kLongNumber;
}

bool has_long_number(const Cells& cells) { return std::ranges::any_of(cells, is_long_number); }

}  // namespace baolian::input
