/// Messages for the spellings of tools/cli/removed_names.txt.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baolian::cli {

/// The text of that file.
std::string_view removed_names_table();

/// What to write instead, if these arguments have a removed spelling.
std::optional<std::string> advice_on_removed_name(const std::vector<std::string_view>& arguments);

}  // namespace baolian::cli
