/// Parts of a text in UTF-8.
#pragma once

#include <algorithm>
#include <ranges>
#include <string>
#include <string_view>

namespace baolian {

inline constexpr std::string_view kWhiteSpace = " \t\r\n";

/// True for each byte of a character but its first.
constexpr bool is_utf8_continuation(char byte) {
  return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U;
}

constexpr std::string_view first_character(std::string_view text) {
  std::size_t size = 1;
  while (size < text.size() && is_utf8_continuation(text[size])) ++size;
  return text.substr(0, size);
}

/// At most so many bytes, without half a character.
inline std::string clipped(std::string_view text, std::size_t bytes_max) {
  std::size_t end = std::min(text.size(), bytes_max);
  while (end > 0 && end < text.size() && is_utf8_continuation(text[end])) --end;
  return std::string(text.substr(0, end));
}

/// The text without these characters at its ends.
constexpr std::string_view trimmed(std::string_view text, std::string_view around = kWhiteSpace) {
  const std::size_t first = text.find_first_not_of(around);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(around) - first + 1);
}

/// "a, b, c"
std::string comma_list(auto&& texts) {
  return texts | std::views::join_with(std::string_view(", ")) | std::ranges::to<std::string>();
}

}  // namespace baolian
