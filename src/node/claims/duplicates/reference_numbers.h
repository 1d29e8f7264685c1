/// Numbers of forms and bank transfers, which people type in many ways.
#pragma once

#include <string>
#include <string_view>

#include "core/normalized_text.h"

namespace baolian::node {

/// Keeps letters, Chinese characters, the characters of `marks`, and numbers without leading zeros.
/// Two references can collide, so a match must only make the program ask.
inline std::string bare_reference(std::string_view typed, std::string_view marks = "") {
  const auto is_digit = [](char one) { return one >= '0' && one <= '9'; };
  std::string out;
  bool is_kept = false;
  for (const char one : normalized(typed)) {
    const auto byte = static_cast<unsigned char>(one);
    if (byte >= 0xC0) {
      is_kept =
          byte >= 0xE4 && byte <= 0xE9;  // the first byte of an ideograph decides for the rest
    } else if (one == '0') {
      is_kept = !out.empty() && is_digit(out.back());
    } else if (byte < 0x80) {
      is_kept =
          is_digit(one) || (one >= 'A' && one <= 'Z') || marks.find(one) != std::string_view::npos;
    }
    if (is_kept) out += one;
  }
  return out;
}

}  // namespace baolian::node
