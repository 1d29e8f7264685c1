/// The years, months and days that a list names, and whether they fit what a command does.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "formats/input/lists/list_doubts.h"

namespace baolian::input {

struct DigitsInText {
  std::string_view digits{};
  std::string_view behind{};  ///< up to the next digit

  bool is_year() const { return digits.size() == 4 && digits.starts_with("20"); }
  bool is_short() const { return digits.size() == 1 || digits.size() == 2; }
};
std::vector<DigitsInText> digits_in(std::string_view text);

/// Notes the periods of a normalized text, and returns the rest of it. Line 0: the sheet's title.
std::string take_periods(TableNotes& notes, std::size_t line, std::string_view text,
                         std::optional<std::size_t> column = {});
/// Asks about the noted periods that do not fit.
void look_at_periods(TableNotes& notes, const LineAction& action);
/// The members `begins_by` and `lasts_until` of a request for premiums or balances, since only the
/// node knows the policies. An empty object if the list names no period.
nlohmann::json period_of_policies(const TableNotes& notes);

}  // namespace baolian::input
