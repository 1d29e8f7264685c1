/// Cells that only stand for a missing value, and so must not join the lines that have them.
#pragma once

#include <algorithm>
#include <array>
#include <string_view>

namespace baolian::input {

/// What exports write for a value that they do not have. Requires: a normalized text.
inline bool is_placeholder(std::string_view text) {
  constexpr std::array<std::string_view, 17> kWords = {
      "无", "暂无", "空",     "不详", "未知", "缺失", "新生儿", "无名氏", "—",
      "——", "NULL", "(NULL)", "NONE", "NA",   "NAN",  "N/A",    "\\N"};
  const bool is_one_digit = text.size() > 8 && text.find_first_not_of(text[0]) == text.npos;
  return text.find_first_not_of("-/?.") == text.npos || text.starts_with("#N") || is_one_digit ||
         std::ranges::count(kWords, text) > 0;
}

/// A spreadsheet's lookup gives 0 for an empty cell. Requires: a normalized text.
inline bool names_family(std::string_view text) { return !is_placeholder(text) && text != "0"; }

}  // namespace baolian::input
