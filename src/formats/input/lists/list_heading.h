/// What the columns of a list of persons mean. Lists also have numbers of policyholders, guardians,
/// payers and contacts, none of whom is insured by the list.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "formats/input/lists/list_purposes.h"
#include "formats/input/sheet.h"

namespace baolian::input {

using Cells = std::vector<std::string>;

/// The columns that a file of refused lines has behind the list's own.
inline constexpr std::array<std::string_view, 3> kRefusedColumns{"行号", "原因", "reason"};

struct ListHeading {
  /// By ListColumn. Only guardians, amounts and states can have several.
  std::array<std::vector<std::size_t>, kListColumnNames.size()> columns{};
  /// Set if other persons have columns too: a row that is longer is shifted, and its columns are
  /// others'.
  std::optional<std::size_t> width{};
  SheetRow row{};                         ///< line 0: the list has none
  std::vector<std::string_view> kinds{};  ///< of each column, as kind_of_heading()
  bool is_of_refused = false;             ///< kRefusedColumns follow those of `row`

  const std::vector<std::size_t>& of(ListColumn column) const {
    return columns.at(static_cast<std::size_t>(column));
  }
  bool has(ListColumn column) const { return !of(column).empty(); }
  /// The first cell of these columns that is not empty; for a guardian or payer, that has a digit.
  std::string_view cell(const Cells& cells, ListColumn column) const;
  bool is_shifted(const Cells& cells) const;
};

/// Opens the list at its heading: the first row with a synonym of `number`.
Result<Sheet> open_at_heading(const OpenTable& open, ListPurpose purpose,
                              const TableChoices& choices, const TableLimits& limits);
/// Notes the columns that are read, and doubts two with one meaning.
ListHeading use_heading(Sheet& sheet, ListPurpose purpose);

std::size_t count_filled(const Cells& cells);
std::size_t count_digits(std::string_view text);
/// Whether the cell may be meant as a person's number.
bool is_long_number(std::string_view cell);
bool has_long_number(const Cells& cells);
/// One in 1,100 genuine numbers ends in 000. If many more of a list do, they were rounded.
constexpr bool are_rounded(std::size_t ending_in_zeros, std::size_t persons) {
  return ending_in_zeros * 100 > persons;
}

}  // namespace baolian::input
