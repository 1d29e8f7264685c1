/// Cuts a text to the limit of a field.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace baolian {

/// At most so many bytes of UTF-8, without half a character.
inline std::string clipped(std::string_view text, std::size_t bytes_max) {
  std::size_t end = std::min(text.size(), bytes_max);
  while (end > 0 && end < text.size() && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) {
    --end;
  }
  return std::string(text.substr(0, end));
}

}  // namespace baolian
