#include "cli/runtime/removed_names.h"

#include <regex>

namespace baolian::cli {

std::optional<std::string> advice_on_removed_name(const std::vector<std::string_view>& arguments) {
  std::string line = " ";
  for (const std::string_view one : arguments) {
    line.append(one.substr(0, one.find('='))).append(" ");
  }
  const auto has = [&](const std::string& words) { return line.contains(" " + words + " "); };
  const std::string table(removed_names_table());
  const std::regex row(R"(\n([a-z -]+) \| (without )?(--\S+) \| (.+))");
  for (std::sregex_iterator one(table.begin(), table.end(), row), end; one != end; ++one) {
    const std::smatch& cells = *one;
    const bool is_required = cells[2].matched;
    if (!has(cells[1]) || has(cells[3]) == is_required) continue;
    return cells.str(3) + (is_required ? " is now required. " : " no longer exists. ") +
           cells.str(4);
  }
  return std::nullopt;
}

}  // namespace baolian::cli
