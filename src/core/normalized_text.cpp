#include "core/normalized_text.h"

#include <array>
#include <cstdint>
#include <optional>

namespace baolian {
namespace {

/// Non-ASCII white space that forms, web pages and input methods insert into numbers.
constexpr std::array<std::string_view, 5> kWideSpaces{
    "\xE3\x80\x80",  // U+3000, ideographic
    "\xC2\xA0",      // U+00A0, no-break
    "\xE2\x80\xAF",  // U+202F, narrow no-break
    "\xE2\x80\x8B",  // U+200B, zero width
    "\xEF\xBB\xBF",  // U+FEFF, byte-order mark
};

std::size_t space_size(std::string_view text) {
  const char c = text.front();
  if (c == ' ' || (c >= '\t' && c <= '\r')) return 1;
  if (static_cast<std::uint8_t>(c) < 0x80) return 0;
  for (const std::string_view space : kWideSpaces) {
    if (c == space.front() && text.starts_with(space)) return space.size();
  }
  return 0;
}

/// Removes and returns the next byte of the normal form; none at the end.
std::optional<char> take_next(std::string_view& text) {
  while (!text.empty()) {
    if (const std::size_t space = space_size(text); space > 0) {
      text.remove_prefix(space);
      continue;
    }
    char c = text.front();
    const char narrow = narrow_form(text);
    text.remove_prefix(narrow == '\0' ? 1 : kFullWidthBytes);
    if (narrow != '\0') c = narrow;
    return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  }
  return std::nullopt;
}

}  // namespace

char narrow_form(std::string_view text) {
  if (text.size() < kFullWidthBytes || text[0] != '\xEF') return '\0';
  const auto middle = static_cast<std::uint8_t>(text[1]);
  const auto last = static_cast<std::uint8_t>(text[2]);
  if (middle == 0xBC && last >= 0x81 && last <= 0xBF) return static_cast<char>(last - 0x81 + 0x21);
  if (middle == 0xBD && last >= 0x80 && last <= 0x9E) return static_cast<char>(last - 0x80 + 0x60);
  return '\0';
}

std::string normalized(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  while (const auto c = take_next(text)) out.push_back(*c);
  return out;
}

bool same_normalized(std::string_view a, std::string_view b) {
  while (true) {
    const auto one = take_next(a);
    if (one != take_next(b)) return false;
    if (!one) return true;
  }
}

}  // namespace baolian
