/// Numbers of forms and bank transfers, which people type in many ways.
#pragma once

#include <string>
#include <string_view>

#include "core/normalized_text.h"

namespace baolian::node {

/// Keeps letters, Chinese characters, and numbers without leading zeros. `joins_groups`: a number
/// goes on after a separator, as in 6222 0012.
inline std::string bare_reference(std::string_view typed, bool joins_groups) {
  std::string marked(typed);  // normalized() would drop the spaces between groups
  for (const std::string_view space : {" ", "\t", "\u00A0", "\u3000"}) {
    for (auto at = marked.find(space); at != std::string::npos; at = marked.find(space, at))
      marked.replace(at, space.size(), "-");
  }
  std::string out;
  bool is_kept = false;
  bool is_in_number = false;
  for (const char one : normalized(marked)) {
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

/// Only the digits count: a program cannot tell a series from a label such as No. or 编号.
inline bool may_be_same_form(std::string_view first, std::string_view second) {
  const auto number = [](std::string_view typed, bool joins_groups) {
    std::string out = bare_reference(typed, joins_groups);
    std::erase_if(out, [](char one) { return one < '0' || one > '9'; });
    return out.empty() ? bare_reference(typed, joins_groups) : out;
  };
  return number(first, true) == number(second, true) ||
         number(first, false) == number(second, false);
}

}  // namespace baolian::node
