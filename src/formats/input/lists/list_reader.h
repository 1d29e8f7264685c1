/// The one reader of lists of persons (docs/spec/tables.md). It knows headings and values only from
/// synonyms.txt. What it does not know, it shows in the preview.
///
///   TRY(ListReader list, ListReader::open(open, {ListPurpose::consents, choices, systems}));
///   while (true) {
///     TRY(const std::optional<ListRow> row, list.next());
///     if (!row) break;
///   }
///   show(list.preview());
///
/// As with a Sheet, a stop comes in place of the end, so act on no row before the end.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "formats/fhir/persons/identity_documents.h"
#include "formats/input/lists/enrolment_rules.h"
#include "formats/input/lists/list_heading.h"
#include "formats/input/lists/list_preview.h"

namespace baolian::input {

struct ListUse {
  ListPurpose purpose = ListPurpose::one_person;
  TableChoices choices{};
  std::vector<std::string> systems{};  ///< genesis `person_id_systems`
  unsigned minor_digits = 2;
  TableLimits limits{};
};

struct ListRow {
  SheetRow row{};
  bool is_skipped = false;              ///< a title, heading or total, or empty
  bool is_confirmed = false;            ///< with --rows use=LINE
  LineNote note{};                      ///< why it is refused
  std::string person{};                 ///< also of a refused row, if it has a valid number
  std::optional<std::int32_t> birth{};  ///< according to the number
  bool ends_in_zeros = false;
  std::optional<std::uint64_t> paid{};  ///< in a list of premiums
};

/// The number in a cell. `is_strict`: as in PurposeRules. Returns: Errc::bad_argument.
Result<fhir::PersonNumber> number_in_cell(std::string_view cell,
                                          const std::vector<std::string>& systems, bool is_strict,
                                          std::optional<fhir::Document> document = {},
                                          std::string_view country = {});

class ListReader {
 public:
  /// Returns: as Sheet::open(); Errc::bad_argument if no column has the persons' numbers.
  static Result<ListReader> open(const OpenTable& open, ListUse use);

  /// Each row of the sheet; nullopt at the end. Returns: as Sheet::next().
  Result<std::optional<ListRow>> next_row();
  /// The same without skipped rows.
  Result<std::optional<ListRow>> next();

  std::string_view cell(const ListRow& row, ListColumn column) const {
    return heading_.cell(row.row.cells, column);
  }
  /// For a reason that only the command knows.
  void refuse(ListRow& row, LineNote why);

  const ListHeading& heading() const { return heading_; }
  const TableNotes& notes() const { return sheet_.notes(); }
  unsigned percent_read() const { return sheet_.percent_read(); }
  /// Without action and fingerprint. Requires: the last row has been read.
  ListPreview preview() const;

 private:
  /// The title that refuses the rows below it.
  struct Section {
    std::size_t line = 0;  ///< 0: the sheet's title
    Says says = 0;
  };
  /// An unread column that has a word such as 减员 in some rows, and nothing in others.
  struct Marks {
    bool marks_leavers = false;
    std::size_t empty_line = 0;
  };

  ListReader(Sheet sheet, ListUse use);
  // list_reader.cpp: which rows are about persons
  bool has_number(const Cells& cells) const;
  ListRow row_above_heading(const SheetRow& row);
  Result<void> find_bare_numbers(const SheetRow& row);
  Result<ListRow> take(SheetRow row);
  bool is_skipped(const SheetRow& row);
  Says take_title(std::size_t line, const Cells& cells);
  void skip(const SheetRow& row, std::string_view why);
  void doubt_text_row(const SheetRow& row, bool is_total);
  void doubt(std::string_view kind, std::string text);
  void doubt_heading_notes();
  void note_unread(const SheetRow& row);
  bool is_known(std::size_t column) const;
  // list_checks.cpp: why such a row is refused
  LineNote read_number(ListRow& row) const;
  LineNote check_row(ListRow& row);
  LineNote check_change(const SheetRow& row);
  LineNote check_states(const SheetRow& row) const;
  LineNote check_unread(const SheetRow& row);
  LineNote check_payment(ListRow& row);
  void doubt_empty_changes();
  void note_statement(const ListRow& row);

  OpenTable file_;  ///< may own the bytes that the sheet reads
  Sheet sheet_;
  ListUse use_;
  const PurposeRules* rules_;
  ListHeading heading_;
  std::size_t rows_above_ = 0;  ///< that were given out, with the heading
  Cells unknown_heading_;       ///< without a heading: the last row of words above the numbers
  std::optional<Section> section_;
  std::map<std::size_t, UnreadColumn> unread_;
  std::map<std::size_t, Marks> marks_;
  bool marks_joiners_ = false;
  bool is_below_leaver_ = false;
  std::vector<std::size_t> empty_below_leaver_;
  std::vector<ListDoubt> doubts_;
  std::size_t rows_ = 0;  ///< of persons, also those that are refused or left out
  std::size_t rows_of_section_ = 0;
  /// By a hash of the person: the first line, and its last day; -1 if its status says no.
  std::map<std::size_t, std::pair<std::size_t, std::int32_t>> statements_;
  std::size_t titles_quoted_ = 0;
  std::uint64_t persons_ = 0;
  std::uint64_t refused_ = 0;
};

}  // namespace baolian::input
