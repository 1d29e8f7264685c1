/// Which column of a table has the numbers of the insured persons. Lists also have numbers of
/// policyholders, guardians, payers and contacts, none of whom is insured by the list.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "input/table_cells.h"

namespace baolian::cli {

using input::is_about_list;
using input::kTableSeparators;
using input::split_row;
using input::TableCells;

struct TableHeading {
  std::string separator;             ///< one of , ; | and tab
  std::vector<std::size_t> columns;  ///< each must have the insured person's number
  std::optional<std::size_t> width;  ///< set if other persons have columns too: a row that is
                                     ///< longer is shifted, and its columns are others'
};

/// nullopt if the row names no column of persons' numbers.
std::optional<TableHeading> read_heading(std::string_view row);

/// The cell by which an employer reports that the person leaves ("减员"); empty if there is none.
std::string leaving_mark(const std::vector<std::string>& cells);

}  // namespace baolian::cli
