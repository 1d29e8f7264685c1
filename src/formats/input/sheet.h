/// The one reader of tables as people save them: text with commas, semicolons, tabs or bars
/// (table_text.h has the encodings), or a workbook (.xlsx). The content tells which, not the name.
/// Each sheet, column and row is used, or named as left out, or stops the command.
///
///   TRY(Sheet sheet, Sheet::open(path, is_heading, {.choices = choices, .meanings = {"total"}}));
///   sheet.notes().use(column, "total", Holds::amount);
///   while (true) {
///     TRY(const std::optional<SheetRow> row, sheet.next_data());
///     if (!row) break;
///   }
///   print(sheet.notes().summary());
///
/// Doubts come as one error in place of the end, so act on no row before the end.
/// Memory: a few rows; of a workbook also the compressed file and the texts that its cells share.
#pragma once

#include <cstdint>
#include <cstdio>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/result.h"
#include "formats/input/table_notes.h"

namespace baolian::input {

/// What only a workbook says about a row. The numbers are columns.
struct RowMarks {
  bool is_hidden = false;
  std::vector<std::size_t> struck{};
  std::vector<std::size_t> without_value{};  ///< formulas
  std::vector<std::size_t> from_above{};     ///< merged: the text is that of a row above
  std::vector<std::size_t> from_left{};      ///< merged: empty, the text stands further left
};

struct SheetRow {
  std::size_t line = 0;  ///< from 1, as an editor or a spreadsheet program shows it
  /// UTF-8, without quotes and spaces around them. A workbook's numbers have at most 15 digits
  /// ("1234.56", "9.9999919901231E+17"); its other values are "2027-01-01", "2027-01-01 10:30:00",
  /// "10:30:00", "TRUE" and "FALSE".
  std::vector<std::string> cells{};
  std::string fault{};  ///< why the row cannot be read, such as a missing quotation mark
  std::string text{};   ///< of a log: the row as the file has it; a workbook's cells with commas
  bool is_data = true;  ///< not empty, a heading, a title, a total or left out by the user
  RowMarks marks{};

  /// Empty for a column that the row does not have.
  std::string_view cell(std::size_t column) const {
    return column < cells.size() ? std::string_view(cells[column]) : std::string_view();
  }
  bool is_blank() const;  ///< it has no letter and no digit
};

/// Asked about the first rows of each sheet until it accepts one; only while the sheet is opened.
using IsHeading = std::function<bool(const std::vector<std::string>& cells)>;

/// Besides, a row has at most 1,024 cells and 64 KiB; that of a log 1 MiB.
struct TableLimits {
  std::size_t lines = 30'000'000;
  std::size_t cells = 1'000'000'000;
  std::size_t text_bytes = std::size_t{4} << 30;
  std::string_view advice = "divide it";
};

struct TableRules {
  TableChoices choices{};
  std::vector<std::string_view> meanings{};  ///< that `choices.columns` may name
  TableLimits limits{};
  /// A program wrote it line by line. It has no titles of sections, totals or examples; a line that
  /// is too long is a row with a fault; NUL is padding; cells keep their inner spaces.
  bool is_log = false;
  /// Set for a list of persons. Two rows of a heading are joined where that gives a known one, and
  /// the caller judges titles.
  std::function<bool(std::string_view heading)> knows_heading{};
};

/// Where rows come from: text_rows.cpp or workbook_rows.cpp.
class RowSource {
 public:
  virtual ~RowSource() = default;
  virtual Result<std::optional<SheetRow>> next() = 0;
  /// Whether the newest row is the heading. In a text it then determines the separator.
  virtual bool take_heading(SheetRow& row, const IsHeading& is_heading) {
    return is_heading(row.cells);
  }
  virtual std::string encoding() const { return "xlsx"; }
  virtual unsigned percent_read() const = 0;
};

struct WorkbookSheet;

class Sheet {
 public:
  static constexpr std::size_t kRowsAboveHeading = 30;
  using IsHeading = input::IsHeading;

  /// "-" is standard input. Returns: Errc::io_failed; Errc::bad_utf8 for a file that is no table,
  /// such as an .xls workbook; Errc::bad_argument for wrong choices; Errc::limit_exceeded. Each
  /// error names the file and a way out.
  static Result<Sheet> open(const std::string& path, const IsHeading& is_heading,
                            const TableRules& rules = {});
  /// The same for a file's content. Requires: `bytes` outlive the sheet.
  static Result<Sheet> of_bytes(std::string_view bytes, const std::string& name,
                                const IsHeading& is_heading, const TableRules& rules = {});

  /// nullopt: none was found. next() then gives all rows of the first sheet, and a text's rows are
  /// split at every separator. A heading of two rows is joined: "被保险人身份证号".
  const std::optional<SheetRow>& heading() const { return heading_; }
  const std::vector<SheetRow>& above_heading() const { return above_; }
  /// The columns of a meaning: those that the user names, or else those of `found` that the user
  /// neither leaves out nor takes for something else. Notes them as used.
  std::vector<std::size_t> use(std::string_view meaning, std::vector<std::size_t> found,
                               Holds holds = Holds::text);
  const std::string& name() const { return name_; }
  /// Of a workbook's sheet that the user did not choose.
  const std::string& title() const { return title_; }
  /// Final only after the last row.
  std::string encoding() const { return rows_->encoding(); }
  const RowChoices& chosen() const { return chosen_; }
  TableNotes& notes() { return notes_; }
  const TableNotes& notes() const { return notes_; }

  /// The next row below the heading, also one without data; nullopt at the end. The caller gives
  /// the rows on which it acts to TableNotes::look_at(). Returns: as open(); at the end as
  /// TableNotes::check().
  Result<std::optional<SheetRow>> next();
  /// The same, but the caller calls TableNotes::check() at the end.
  Result<std::optional<SheetRow>> next_unchecked();
  /// The next row with data or a fault, after TableNotes::look_at(). Returns: as next().
  Result<std::optional<SheetRow>> next_data();
  unsigned percent_read() const { return rows_->percent_read(); }  ///< 0 if it is not known

 private:
  // sheet.cpp: which sheet, and its heading
  static Result<Sheet> of_file(std::FILE* file, std::size_t size, const std::string& name,
                               const IsHeading& is_heading, const TableRules& rules);
  static Result<Sheet> best_of(std::vector<WorkbookSheet>& sheets, const std::string& name,
                               const IsHeading& is_heading, const TableRules& rules);
  Result<void> find_heading(const IsHeading& is_heading);
  void join_heading();
  void join_known_headings(bool is_one_heading);
  bool is_continued_by(const std::vector<std::string>& shapes) const;
  // sheet_rows.cpp: what each row is
  void judge_heading();
  bool has_data(const SheetRow& row);
  bool is_section_title(const SheetRow& row);
  bool is_wanted(const SheetRow& row);
  void judge_cells(const SheetRow& row);
  bool is_read(std::size_t column) const;

  std::string name_;
  std::string title_;
  TableRules rules_;
  std::vector<NamedColumn> named_;
  RowChoices chosen_;
  std::unique_ptr<RowSource> rows_;
  std::optional<SheetRow> heading_;
  std::vector<SheetRow> above_;
  std::vector<std::vector<std::string>> heading_rows_;  ///< as the file has them
  std::vector<std::size_t> unresolved_;  ///< columns whose upper heading is not certain
  std::deque<SheetRow> ahead_;           ///< read in search of a heading
  TableNotes notes_;
  bool has_begun_ = false;
  bool has_had_data_ = false;
  std::size_t open_title_ = 0;  ///< the line of a title that is a doubt if data follows
  std::size_t cells_ = 0;
  std::size_t text_bytes_ = 0;
};

/// Opens one file, as often as it is called.
using OpenTable = std::function<Result<Sheet>(const IsHeading&, const TableRules&)>;

inline constexpr int kChinaMinutes = 480;
/// Days since 1970-01-01, negative before it, from 2027-01-01, 2027/1/1, 2027.1.1, 2027年1月1日,
/// 20270101 or a spreadsheet's day number (46388). A time behind it counts only if it has a zone:
/// the day is then that at `utc_offset_minutes`. Returns:
/// Errc::bad_argument, also for 2/1/2027, which has two meanings. The error lacks the text.
Result<std::int32_t> read_day(std::string_view cell, int utc_offset_minutes = kChinaMinutes);
/// The context of that error for a year at the end.
inline constexpr std::string_view kTwoMeanings =
    "a day with the year last can have two meanings; write it as 2027-01-31";
/// Whether the cell names this day in one of its readings, also with a year of two digits.
bool may_mean_day(std::string_view cell, std::int32_t day, int utc_offset_minutes = kChinaMinutes);
/// The same, or a time less than a day from that day's beginning: programs write a birthday as its
/// midnight, in the zone of that year. China had summer time from 1986 to 1991.
bool fits_birthday(std::string_view cell, std::int32_t day, int utc_offset_minutes = kChinaMinutes);
/// Minor units from "1,234.50", "¥100" or "100元". Returns: Errc::bad_amount, without the text.
Result<std::uint64_t> read_amount(std::string_view cell, unsigned minor_digits);
/// "4.40301E+17": a spreadsheet program took a long number for an amount and lost its last digits.
bool is_rounded(std::string_view cell);

}  // namespace baolian::input
