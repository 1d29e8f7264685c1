/// Persons' numbers in files as people save them: one a line, or a table from a spreadsheet with a
/// heading and other columns. input/sheet.h names the formats. Quotes, spaces, full-width
/// digits and a lower-case x are as good as the plain form.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/client.h"
#include "input/lists/list_doubts.h"
#include "input/lists/person_list.h"
#include "input/sheet.h"

namespace baolian::cli {

/// For a list that is read twice: what comes through a pipe is kept in memory.
Result<input::PersonList::Open> opener_of(const std::string& path);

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

/// Prints what was used and left out. Returns: as TableNotes::check().
Result<void> report_table(const input::TableNotes& notes);

/// Shows the questions about a list to a person at a terminal, and adds a yes to `choices`.
/// Returns: `stop` itself if it is no question or nobody can be asked.
Result<void> ask_about_list(const Context& context, const std::string& path, const Error& stop,
                            input::TableChoices& choices);
/// Repeats `run` after a yes.
template <typename Run>
auto with_question(const Context& context, const std::string& path, input::TableChoices& choices,
                   const Run& run) -> decltype(run()) {
  auto out = run();
  if (out) return out;
  TRY(ask_about_list(context, path, out.error(), choices));
  return run();
}
/// The same for a command whose options have `file` and `choices`.
template <typename Answer, typename Options>
auto asking(Answer (*command)(Context&, const Options&)) {
  return [command](Context& context, Options& options) {
    return with_question(context, options.file, options.choices,
                         [&] { return command(context, options); });
  };
}

/// How this chain numbers persons, from the profile's genesis.
Result<std::vector<std::string>> person_systems(const Context& context);

/// Every person whom a file enrols; Errc::bad_argument names the first bad lines and takes none.
Result<std::vector<std::string>> persons_to_enrol(
    PersonFile& file, const std::string& path,
    const std::function<void(const PersonFile::Line&)>& watch = {});
/// The normalized number of a person who is named by an option, which the error names.
Result<std::string> check_person(const std::vector<std::string>& systems, const std::string& number,
                                 const std::string& option);
/// The one person that `number` or the file names.
Result<std::string> read_one_person(const Context& context, const std::string& number,
                                    const std::string& path);
/// Lines of a person's number and a one-time code, by normalized number. Errc::bad_argument names
/// the line of a typing error.
Result<std::map<std::string, std::string>> read_codes(const Context& context,
                                                      const std::string& path);
/// The one code in a file.
Result<std::string> read_one_code(const std::string& path);

}  // namespace baolian::cli
