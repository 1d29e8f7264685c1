/// What became of the sheets, columns and rows of a table: used, left out, or in doubt. A doubt
/// stops the command. Messages quote no cell, since cells are personal data.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "formats/input/table_choices.h"
#include "formats/input/table_words.h"

namespace baolian::input {

enum class Holds : std::uint8_t {
  text,
  amount,  ///< stops for a unit other than 元, and for one cell that is merged over several rows
  person,  ///< stops for a masked number
};

class TableNotes {
 public:
  void set_titles(const std::vector<std::string>& titles);
  /// Call it for each column that is read, before the first row.
  void use(std::size_t column, std::string_view meaning, Holds holds = Holds::text);
  void ignore(std::size_t column) { ignored_.insert(column); }
  bool is_ignored(std::size_t column) const { return ignored_.contains(column); }
  bool is_used(std::size_t column) const { return used_.contains(column); }
  std::string_view meaning(std::size_t column) const {
    return is_used(column) ? std::string_view(used_.at(column).meaning) : "";
  }
  /// Neither used nor left out by the user.
  bool is_unread(std::size_t column) const;
  std::string_view title(std::size_t column) const;     ///< normalized
  std::size_t width() const { return titles_.size(); }  ///< of the heading
  Asks asks(std::size_t column) const;

  /// Doubts the unread columns that look like a status and do not say yes in this row.
  void look_at(std::size_t line, const std::vector<std::string>& cells);
  /// The same for one cell that the caller has judged. `text`: normalized.
  void note_status(std::size_t line, std::size_t column, std::string_view text, Fit fit);
  /// "column D 备注 has `what` in line 3". `meanings`: for what the user may take the column.
  void doubt_column(std::size_t line, std::size_t column, std::string_view what,
                    const std::vector<std::string_view>& meanings = {});
  /// "lines 3, 5-9: `what` (`ways`)". Lines with the same `what` are named together. In `ways`,
  /// "ignore={}" and "use={}" get these lines, and "{all}" is the range from the first to the last.
  void doubt_line(std::size_t line, std::string_view what, std::string_view ways);
  /// "lines 3, 5-9 (`why`)"
  void leave_out(std::size_t line, std::string_view why);

  /// Returns: Errc::bad_argument with every doubt and the ways on.
  Result<void> check() const;
  /// Sheets and rows, such as "sheet 2 说明" and "lines 3, 5-9 (hidden)".
  std::vector<std::string> left_out() const;
  /// A line about the columns and one with left_out(); empty if there is nothing to say.
  std::string summary() const;

 private:
  friend class Sheet;
  struct Lines {
    std::vector<LineRange> ranges{};  ///< the first ones
    std::size_t more = 0;
    std::size_t last = 0;
    std::string ways{};

    void add(std::size_t line);
    std::string joined(std::string_view between) const;
    std::string text() const;
  };
  struct Use {
    std::string meaning;
    Holds holds;
  };
  struct ColumnDoubt {
    std::size_t line;
    std::string what;
    std::string uses;
  };
  struct Status {
    std::string yes{};  ///< the first word that agrees
    std::size_t empty_line = 0;
  };
  std::string label(std::size_t column) const;

  std::vector<std::string> titles_;
  std::vector<std::string> texts_;  ///< the titles, normalized
  std::vector<Asks> asks_;
  std::map<std::size_t, Use> used_;
  std::set<std::size_t> ignored_;
  std::set<std::size_t> filters_;
  std::set<std::size_t> untitled_;  ///< that have cells
  std::map<std::size_t, Status> states_;
  std::map<std::size_t, ColumnDoubt> column_doubts_;
  std::map<std::string, Lines, std::less<>> line_doubts_;
  std::map<std::string, Lines, std::less<>> lines_left_out_;
  std::vector<std::string> sheet_doubts_;
  std::vector<std::string> sheets_left_out_;
};

}  // namespace baolian::input
