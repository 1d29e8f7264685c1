/// What in a list of persons may mean something else than a command does with it. An unread cell
/// that contradicts the command needs a choice. Any other is harmless, or the user is asked.
#pragma once

#include "formats/input/lists/list_heading.h"

namespace baolian::input {

/// What a command does with a line. Cells that say the same are harmless.
struct LineAction {
  enum class Kind : std::uint8_t {
    insures,
    takes,     ///< the person, whatever days the line has
    consents,  ///< from today, the first day, to the last day
    takes_premium,
    ends,
    voids,  ///< a policy for lack of its premium or consent
    leaves_alone,
    sets_sums,
  };
  Kind kind = Kind::insures;
  std::int32_t first_day = 0;
  std::int32_t last_day = 0;
  std::int32_t history_before = 0;  ///< earlier days do not concern the command
  bool is_death = false;            ///< the reason of an end

  /// An older signature or payment may be that for another year.
  std::int32_t earliest_paper() const {
    return first_day - (kind == Kind::takes_premium ? 92 : 183);
  }

  /// A command that takes effect on one day, and concerns policies of up to a year before it.
  static LineAction on(Kind kind, std::int32_t day) { return {kind, day, day, day - 366}; }
};

TableRules list_rules(const TableChoices& choices, LineAction::Kind kind);
/// Notes which columns are used, and which the user leaves out.
void note_columns(Sheet& sheet, const ListHeading& heading, LineAction::Kind kind);
/// `options`: what the command could take an unread column for.
void look_at_unread(TableNotes& notes, std::size_t line, const Cells& cells,
                    const LineAction& action, const std::vector<ListColumn>& options = {});

/// The premium that a line states; nullopt if it has none. Its amounts, such as 应缴 and 实缴, must
/// be equal. Call it before look_at_unread().
std::optional<std::uint64_t> paid_in_line(TableNotes& notes, std::size_t line, const Cells& cells,
                                          unsigned minor_digits);

/// A cell 减员 that was merged over several rows stands only in the first when it is saved as CSV.
class EmptyChanges {
 public:
  void look_at(std::size_t line, std::string_view change);
  /// After the last line. If a list marks only leavers, an empty cell means that the person stays.
  void report(TableNotes& notes, const TableChoices& choices) const;

 private:
  bool marks_others_ = false;
  bool is_below_leaver_ = false;
  std::vector<std::size_t> lines_;
};

}  // namespace baolian::input
