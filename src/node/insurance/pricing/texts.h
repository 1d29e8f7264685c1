/// Splits the texts of options and cells.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace baolian::node::pricing {

/// At least one part. Parts may be empty.
inline std::vector<std::string> parts_of(std::string_view text, std::string_view separators) {
  std::vector<std::string> out;
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::size_t end = std::min(text.find_first_of(separators, begin), text.size());
    out.emplace_back(text.substr(begin, end - begin));
    begin = end + 1;
  }
  return out;
}

}  // namespace baolian::node::pricing
