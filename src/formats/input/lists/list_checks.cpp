// Why a row of a list is refused, whatever the command does with it.
#include <fmt/format.h>

#include <algorithm>

#include "core/normalized_text.h"
#include "formats/fhir/text_encoding.h"
#include "formats/input/lists/list_reader.h"
#include "formats/input/table_cells.h"
#include "vault/subject_keys.h"

namespace baolian::input {
namespace {

/// Says more than `reason`, the error of read_person_number(), if the cell shows the cause.
std::string cause_of_wrong_number(std::string_view cell, const std::string& reason) {
  if (const auto visible = fhir::check_visible(cell, "the number"); !visible)
    return visible.error().context;
  const std::string text = normalized(cell);
  if (ends_with_any(text, {".0", ".00"})) {
    return "a spreadsheet took the number for an amount; give its column the format text and enter "
           "the number again";
  }
  return reason;
}

std::optional<fhir::Document> document_in(std::string_view cell) {
  switch (cell.empty() ? 0 : value_of_cell(cell)) {
    case says::kHkMacaoPermit:
      return fhir::Document::hk_macao_permit;
    case says::kTaiwanPermit:
      return fhir::Document::taiwan_permit;
    case says::kBirthCertificate:
      return fhir::Document::birth_certificate;
    case says::kPassport:
      return fhir::Document::passport;
    default:
      return std::nullopt;
  }
}

std::string in_column(std::size_t column) { return "column " + column_letters(column); }

}  // namespace

Result<fhir::PersonNumber> number_in_cell(std::string_view cell,
                                          const std::vector<std::string>& systems, bool is_strict,
                                          std::optional<fhir::Document> document,
                                          std::string_view country) {
  if (is_rounded(cell)) return fail(Errc::bad_argument, "a spreadsheet rounded it");
  auto out = fhir::read_document_number(cell, document, country, systems);
  if (out && (!is_strict || out->defect.empty())) return out;
  return fail(Errc::bad_argument,
              cause_of_wrong_number(cell, out ? out->defect : out.error().context));
}

LineNote ListReader::read_number(ListRow& row) const {
  if (heading_.is_shifted(row.row.cells)) return {LineCode::shifted};
  const std::string_view text = cell(row, ListColumn::number);
  if (is_rounded(text)) return {LineCode::rounded};
  const std::string number = vault::normalize_person_id(text);
  if (count_digits(number) == 0) return {LineCode::no_number};
  row.ends_in_zeros = fhir::has_resident_form(number) && number.ends_with("000");
  auto person =
      number_in_cell(text, use_.systems, rules_->is_strict,
                     document_in(cell(row, ListColumn::document)), cell(row, ListColumn::country));
  if (!person && row.ends_in_zeros) return {LineCode::rounded};
  if (!person) return {LineCode::wrong_number, person.error().context};
  row.birth = birth_day(*person);
  row.person = std::move(person->number);
  return {};
}

LineNote ListReader::check_row(ListRow& row) {
  if (LineNote note = check_change(row.row)) return note;
  // A list of all employees marks only those who leave.
  if (rules_->ends_cover() && heading_.has(ListColumn::change) &&
      (value_of_cell(cell(row, ListColumn::change)) & rules_->changes) == 0) {
    sheet_.notes().leave_out(row.row.line, "no change");
    row.is_skipped = true;
    return {};
  }
  if (LineNote note = check_states(row.row)) return note;
  if (LineNote note = check_payment(row)) return note;
  if (row.is_confirmed) return {};
  if (section_) {
    // The title is understood, since it refuses its rows.
    std::erase_if(doubts_, [place = fmt::format("{}:", section_->line)](const ListDoubt& one) {
      return one.text.starts_with(place);
    });
    return {LineCode::contrary_title,
            section_->line == 0
                ? "the sheet's title; to read it all the same, name it with --sheet"
                : fmt::format("line {0}; if it changes nothing: --rows use={0}", section_->line)};
  }
  // 成功 and 增保 are also given names.
  const Says of_notes =
      (rules_->other_changes | rules_->no) & ~(says::kJoins | says::kPaid | says::kAgreed);
  const std::string_view name = cell(row, ListColumn::name);
  if (has_note_in_brackets(name) || (values_in_text(name) & of_notes) != 0)
    return {LineCode::note_in_name};
  return check_unread(row.row);
}

LineNote ListReader::check_change(const SheetRow& row) {
  const std::string_view text = heading_.cell(row.cells, ListColumn::change);
  if (text.empty()) {
    if (is_below_leaver_) empty_below_leaver_.push_back(row.line);
    return {};
  }
  const Says change = value_of_cell(text);
  const Says stays = says::kJoins | says::kStays | says::kNothing;
  if (use_.purpose == ListPurpose::deaths && change == says::kLeaves)
    doubt("no_death_stated", fmt::format("“{}”", shown_cell(text)));
  is_below_leaver_ = change != 0 && (change & stays) == 0;
  marks_joiners_ = marks_joiners_ || (change & stays) != 0;
  if ((change & rules_->other_changes) != 0 || (change & says::kRetires & ~rules_->changes) != 0)
    return {rules_->ends_cover() ? LineCode::other_change : LineCode::leaves};
  const bool is_known_change =
      (change & (rules_->changes | stays)) != 0 && (change & rules_->no) == 0;
  return {is_known_change ? LineCode::none : LineCode::unknown_change};
}

LineNote ListReader::check_states(const SheetRow& row) const {
  for (const std::size_t column : heading_.of(ListColumn::status)) {
    Says status = value_of_cell(row.cell(column));
    // As a state, 1 is success for one program and failure for another.
    if (notes().title(column).starts_with("是否") && is_any(row.cell(column), {"0", "1"}))
      status = row.cell(column) == "1" ? says::kYes : says::kNo;
    if ((status & rules_->yes) == 0 || (status & (rules_->no | rules_->other_changes)) != 0)
      return {LineCode::other_status, in_column(column)};
  }
  return {};
}

LineNote ListReader::check_unread(const SheetRow& row) {
  LineNote out;
  for (std::size_t i = 0; i < std::max(row.cells.size(), notes().width()); ++i) {
    if (!notes().is_unread(i)) continue;
    const std::string_view text = row.cell(i);
    const Says value = text.empty() || count_digits(text) > 0 ? 0 : value_of_cell(text);
    if (rules_->ends_cover() && !heading_.has(ListColumn::change)) {
      Marks& marks = marks_[i];
      marks.marks_leavers = marks.marks_leavers || (value & rules_->changes) != 0;
      if (text.empty() && marks.empty_line == 0) marks.empty_line = row.line;
    }
    if (out) continue;
    if ((value & rules_->other_changes) != 0) {
      out = {rules_->ends_cover() ? LineCode::other_change : LineCode::leaves, in_column(i)};
    } else if ((value & rules_->no) != 0 && (values_in_text(text) & rules_->no) != 0) {
      out = {LineCode::other_status,
             in_column(i)};  // 已撤回, but not 否, whose question is unknown
    }
  }
  return out;
}

/// An import reads these columns itself. Other commands debit no personal account.
LineNote ListReader::check_payment(ListRow& row) {
  if (use_.purpose == ListPurpose::imports) return {};
  if (heading_.has(ListColumn::source) && !row.is_confirmed &&
      value_of_cell(cell(row, ListColumn::source)) != says::kMoney)
    return {LineCode::not_in_money};
  for (const std::size_t column : heading_.of(ListColumn::amount)) {
    const std::string_view text = row.row.cell(column);
    const auto amount = read_amount(text, use_.minor_digits);
    if (!amount && count_digits(text) > 0 && has_any(text, {"-", "−", "("})) {
      sheet_.notes().doubt_line(row.row.line, "an amount that is not paid in " + in_column(column),
                                "leave out the payment that it reverses too: --rows ignore={}");
    }
    if (!amount || *amount == 0 || *amount != row.paid.value_or(*amount))
      return {LineCode::not_paid, in_column(column)};
    row.paid = *amount;
  }
  return {};
}

/// A cell 减员 that was merged over several rows stands only in the first when it is saved as CSV.
void ListReader::doubt_empty_changes() {
  TableNotes& all = sheet_.notes();
  for (const std::size_t line : empty_below_leaver_) {
    if (!marks_joiners_ || sheet_.chosen().of_line(line) == RowChoices::Choice::use) continue;
    all.doubt_line(line, "no change below a person who leaves",
                   "fill it in, or --rows ignore={}, or if they stay: --rows use={}");
  }
  for (const auto& [column, marks] : marks_) {
    if (!marks.marks_leavers || marks.empty_line == 0) continue;
    all.doubt_line(
        marks.empty_line,
        fmt::format("an empty cell in {}, which marks others as leaving", in_column(column)),
        fmt::format("--columns change={0} or ignore={0}", column_letters(column)));
  }
}

/// A note can turn the meaning of a heading: 状态（是否撤回）, 身份证号（未授权）.
void ListReader::doubt_heading_notes() {
  const std::string named = normalized(use_.choices.columns) + ",";
  for (const ListColumn column : {ListColumn::number, ListColumn::name, ListColumn::status}) {
    for (const std::size_t i : heading_.of(column)) {
      const std::string_view title = heading_.row.cell(i);
      const std::string choice =
          fmt::format("{}={},", meaning_of(column, use_.purpose), column_letters(i));
      if (!has_note_in_brackets(title) || named.find(normalized(choice)) != std::string::npos)
        continue;
      if (column == ListColumn::status ||
          (values_in_text(title) & (rules_->other_changes | rules_->no)) != 0)
        doubt("heading_note", fmt::format("{}: “{}”", column_letters(i), shown_cell(title)));
    }
  }
}

void ListReader::note_statement(const ListRow& row) {
  using enum ListPurpose;
  const bool says_no =
      row.note.code == LineCode::other_status || row.note.code == LineCode::contrary_title;
  const bool compares =
      use_.purpose == consents || use_.purpose == premiums || use_.purpose == ends;
  if (!compares || (row.note && !says_no)) return;
  const auto day = read_day(cell(row, ListColumn::to));
  const std::int32_t last_day = day ? *day : 0;
  const std::int32_t said = says_no ? -1 : last_day;
  const auto [first_line, first_said] =
      statements_.try_emplace(std::hash<std::string>{}(row.person), row.row.line, said)
          .first->second;
  if (said == first_said) return;
  for (const std::size_t line : {first_line, row.row.line})
    sheet_.notes().doubt_line(line, "different statements about one person",
                              "correct the file, or --rows ignore={}");
}

}  // namespace baolian::input
