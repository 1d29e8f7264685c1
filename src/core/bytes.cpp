#include "core/bytes.h"

#include <array>

#include "core/text.h"

namespace baolian {
namespace {

/// A table, because the processor cannot predict branches on the digits of a hash.
constexpr auto kHexValues = [] {
  std::array<std::int8_t, 256> out{};
  out.fill(-1);
  for (std::int8_t value = 0; value < 16; ++value) {
    out[static_cast<std::size_t>("0123456789abcdef"[value])] = value;
    out[static_cast<std::size_t>("0123456789ABCDEF"[value])] = value;
  }
  return out;
}();

int hex_digit(char c) { return kHexValues[static_cast<std::uint8_t>(c)]; }

/// The length of the well-formed UTF-8 sequence at the start of `text`, or 0 (Unicode table 3-7).
std::size_t utf8_sequence_length(std::string_view text) {
  const auto at = [&](std::size_t i) { return static_cast<std::uint8_t>(text[i]); };
  const auto continues = [&](std::size_t i) {
    return i < text.size() && is_utf8_continuation(text[i]);
  };
  const std::uint8_t lead = at(0);
  if (lead < 0x80) return 1;
  if (lead < 0xC2) return 0;
  if (lead < 0xE0) return continues(1) ? 2 : 0;
  if (lead < 0xF0) {
    if (!continues(1) || !continues(2)) return 0;
    if (lead == 0xE0 && at(1) < 0xA0) return 0;
    if (lead == 0xED && at(1) > 0x9F) return 0;
    return 3;
  }
  if (lead > 0xF4 || !continues(1) || !continues(2) || !continues(3)) return 0;
  if (lead == 0xF0 && at(1) < 0x90) return 0;
  if (lead == 0xF4 && at(1) > 0x8F) return 0;
  return 4;
}

}  // namespace

std::string to_hex(BytesView bytes) {
  static constexpr char kDigits[] = "0123456789abcdef";
  std::string out(bytes.size() * 2, '0');
  char* at = out.data();
  for (const std::uint8_t b : bytes) {
    *at++ = kDigits[b >> 4];
    *at++ = kDigits[b & 15];
  }
  return out;
}

Result<Bytes> from_hex(std::string_view text) {
  if (text.size() % 2 != 0) return fail(Errc::bad_hex, "odd number of hexadecimal digits");
  Bytes out;
  out.reserve(text.size() / 2);
  for (std::size_t i = 0; i < text.size(); i += 2) {
    const int high = hex_digit(text[i]);
    const int low = hex_digit(text[i + 1]);
    if (high < 0 || low < 0) return fail(Errc::bad_hex, "a character is not a hexadecimal digit");
    out.push_back(static_cast<std::uint8_t>(high * 16 + low));
  }
  return out;
}

bool is_utf8(std::string_view text) {
  while (!text.empty()) {
    const std::size_t length = utf8_sequence_length(text);
    if (length == 0) return false;
    text.remove_prefix(length);
  }
  return true;
}

bool is_text_within(std::string_view text, std::size_t bytes_max) {
  return !text.empty() && text.size() <= bytes_max && is_utf8(text);
}

void append_big_endian(Bytes& out, std::uint64_t value, std::size_t size_bytes) {
  ASSERT(size_bytes >= 1 && size_bytes <= 8);
  for (std::size_t i = size_bytes; i-- > 0;) {
    out.push_back(static_cast<std::uint8_t>(value >> (8 * i)));
  }
}

std::uint64_t read_big_endian(BytesView bytes) {
  ASSERT(!bytes.empty() && bytes.size() <= 8);
  std::uint64_t value = 0;
  for (const std::uint8_t b : bytes) value = value << 8 | b;
  return value;
}

}  // namespace baolian
