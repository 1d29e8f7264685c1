/// Persons' numbers in files as people save them: one a line, or a table from a spreadsheet with a
/// heading and other columns. formats/input/sheet.h names the formats. Quotes, spaces, full-width
/// digits and a lower-case x are as good as the plain form.
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "formats/input/lists/list_doubts.h"
#include "formats/input/lists/person_list.h"
#include "formats/input/sheet.h"

namespace baolian::node {

inline constexpr std::string_view kRoundedNumber =
    "a spreadsheet rounded the number; give its column the format text and enter the number again";

/// What a command reads of a list, and what for.
struct ListUse {
  input::TableChoices choices{};
  input::LineAction::Kind kind = input::LineAction::Kind::takes;
  std::vector<input::ListColumn> columns{};  ///< besides the numbers
  bool has_codes = false;
};

/// The numbers of persons in the rows of a file. Under a heading only the insured persons' column
/// counts. Without one a row may have one person's number, in any cell.
class PersonFile {
 public:
  /// `systems`: genesis `person_id_systems`.
  static Result<PersonFile> open(const std::string& path, std::vector<std::string> systems,
                                 const ListUse& use = {});
  static Result<PersonFile> open(const input::PersonList::Open& opener,
                                 std::vector<std::string> systems, const ListUse& use);

  struct Line {
    std::size_t line = 0;
    std::string person;  ///< empty: refused
    /// Why the line is refused, or why it enrols nobody though it names a person.
    std::string reason;
    /// The number ends in 000, as rounded ones do, and as one in 1,100 others does.
    bool may_be_rounded = false;
    std::vector<std::string> cells;
    std::string guardian{};  ///< the text of that column, not checked
  };
  /// The next line about a person; nullopt at the end. Titles, headings, empty rows and totals are
  /// left out. Returns: as Sheet::next().
  Result<std::optional<Line>> next();
  /// For each line on which the command acts.
  void look_at(const Line& line, const input::LineAction& action) {
    input::look_at_unread(notes(), line.line, line.cells, action, options_);
  }
  input::TableNotes& notes() { return sheet_.notes(); }
  /// nullopt if the list has no such column.
  std::optional<std::string_view> cell(const Line& line, input::ListColumn column) const {
    if (heading_.of(column).empty()) return std::nullopt;
    return heading_.cell(line.cells, column);
  }

 private:
  PersonFile(input::Sheet sheet, std::vector<std::string> systems, bool has_codes)
      : sheet_(std::move(sheet)), systems_(std::move(systems)), has_codes_(has_codes) {}
  Result<std::optional<input::SheetRow>> take_row();

  input::PersonList::Open opener_;  ///< keeps the bytes of a pipe
  input::Sheet sheet_;
  std::vector<std::string> systems_;
  bool has_codes_;
  std::vector<input::ListColumn> options_;
  input::ListHeading heading_;
  std::deque<input::SheetRow> above_;  ///< refused rows above the heading
  bool has_begun_ = false;
};

}  // namespace baolian::node
