/// Finds a pattern of the catalogue in a message. web/src/ui/patterns.ts does that for pages.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

namespace baolian::messages {

struct Detail {
  std::string_view name;  ///< with its type, as in "height:number"
  std::string_view value;
};

struct Match {
  std::size_t position = 0;  ///< of the pattern's first words
  std::size_t size = 0;      ///< of these words
  std::vector<Detail> details;
};

/// In `pattern`, {name} is a value and … skips words. Neither goes past the end of a line, and a
/// value has no semicolon. A value at the start begins with its clause.
std::optional<Match> find_pattern(std::string_view pattern, std::string_view message);

}  // namespace baolian::messages
