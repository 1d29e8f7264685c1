/// What one row of an import says about its policy, without regard to the other rows.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "formats/input/lists/list_reader.h"

namespace baolian::input {

enum class LineResult : std::uint8_t { row, insured, guardian, pending, refused };
constexpr auto enum_names(LineResult) {
  return std::array<std::string_view, 5>{"row", "insured", "guardian", "pending", "refused"};
}

struct ListOptions {
  EnrolmentTerms terms{};
  std::vector<std::string> systems{};  ///< genesis `person_id_systems`
  std::uint32_t today = 0;             ///< who is under 18 on this day needs a guardian
  std::optional<std::uint32_t> from{};
  std::uint32_t to = 0;
  std::string premium_class{};  ///< of lines that name none
  TableChoices choices{};
  bool has_holder = false;
  int utc_offset_minutes = kChinaMinutes;
  TableLimits limits{};
};

struct ListLine {
  SheetRow row;
  LineResult result = LineResult::row;
  LineNote note{};
  std::string person{};  ///< also of a refused line, if it has a valid number
  bool ends_in_zeros = false;
  std::string guardian{};
  std::string payer{};                  ///< empty: the premium is paid in money
  std::optional<std::int32_t> birth{};  ///< only if the number has none
  std::string family{};
  std::uint8_t premium_class = 0;
  std::uint32_t from_day = 0;

  void refuse(LineNote why) {
    result = LineResult::refused;
    note = std::move(why);
  }
  bool is_to_enrol() const {
    return result != LineResult::row && result != LineResult::refused &&
           note.code != LineCode::repeated;
  }
};

ListLine read_list_line(ListRow row, const ListHeading& heading, const ListOptions& options);

}  // namespace baolian::input
