/// Numbers of forms and bank transfers, which people type in many ways.
#pragma once

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/normalized_text.h"

namespace baolian::node {

/// normalized(), which would drop the spaces between groups.
inline std::string normalized_groups(std::string_view typed) {
  std::string marked(typed);
  for (const std::string_view space : {" ", "\t", "\u00A0", "\u3000"}) {
    for (auto at = marked.find(space); at != std::string::npos; at = marked.find(space, at))
      marked.replace(at, space.size(), "-");
  }
  return normalized(marked);
}

/// The groups of digits outside brackets, where people note a copy or a page.
inline std::vector<std::string> digit_groups(std::string_view typed) {
  std::vector<std::string> out(1);
  int depth = 0;
  for (const char one : normalized_groups(typed)) {
    if (one == '(' || one == '[') ++depth;
    if ((one == ')' || one == ']') && depth > 0) --depth;
    if (depth == 0 && one >= '0' && one <= '9') {
      out.back() += one;
    } else if (!out.back().empty()) {
      out.emplace_back();
    }
  }
  std::erase(out, "");
  return out;
}

/// Each group and each run of groups, without leading zeros.
inline std::set<std::string> numbers_in(const std::vector<std::string>& groups) {
  std::set<std::string> out;
  for (std::size_t first = 0; first < groups.size(); ++first) {
    std::string run;
    for (std::size_t last = first; last < groups.size(); ++last) {
      run += groups[last];
      out.insert(run.substr(std::min(run.find_first_not_of('0'), run.size() - 1)));
    }
  }
  return out;
}

/// Keeps letters, Chinese characters, and numbers without leading zeros. `joins_groups`: a number
/// goes on after a separator, as in 6222 0012.
inline std::string bare_reference(std::string_view typed, bool joins_groups) {
  std::string out;
  bool is_kept = false;
  bool is_in_number = false;
  for (const char one : normalized_groups(typed)) {
    const auto byte = static_cast<unsigned char>(one);
    const bool is_digit = (one >= '1' && one <= '9') || (one == '0' && is_in_number);
    if (byte >= 0xC0) {
      is_kept = byte >= 0xE4 && byte <= 0xE9;  // the first byte of an ideograph decides
    } else if (byte < 0x80) {
      is_kept = is_digit || (one >= 'A' && one <= 'Z');
    }
    if (is_kept) out += one;
    if (is_kept || !joins_groups) is_in_number = is_digit;
  }
  return out;
}

/// Two references can collide, so a match must only make the program ask.
inline bool may_be_same_reference(std::string_view first, std::string_view second) {
  return bare_reference(first, true) == bare_reference(second, true) ||
         bare_reference(first, false) == bare_reference(second, false);
}

/// Also true for many references that differ, so it needs another sign.
inline bool have_same_digits(std::string_view first, std::string_view second) {
  const auto digits = [](std::string_view typed) {
    std::string out = normalized(typed);
    std::erase_if(out, [](char one) { return one < '1' || one > '9'; });
    return out;
  };
  return !digits(first).empty() && digits(first) == digits(second);
}

/// People add labels, dates and the number of a copy, and a program cannot tell these from a
/// series. So two forms differ only if both have numbers in digits, and no number of one is, or
/// ends with, a number of the other. A year before further digits does not count.
inline bool may_be_same_form(std::string_view first, std::string_view second) {
  constexpr std::size_t kEndDigitsMin = 3;
  const std::vector<std::string> own = digit_groups(first);
  const std::vector<std::string> other = digit_groups(second);
  if (own.empty() || other.empty() || may_be_same_reference(first, second)) return true;
  const bool share_year = own.size() > 1 && other.size() > 1 && own[0] == other[0] &&
                          own[0].size() == 4 && own[0].starts_with("20");
  const auto ends_with = [](const std::string& whole, const std::string& end) {
    return whole == end || (end.size() >= kEndDigitsMin && whole.ends_with(end));
  };
  const std::set<std::string> others = numbers_in(other);
  return std::ranges::any_of(numbers_in(own), [&](const std::string& one) {
    return !(share_year && one == own[0]) &&
           std::ranges::any_of(others, [&](const std::string& its) {
             return ends_with(one, its) || ends_with(its, one);
           });
  });
}

}  // namespace baolian::node
