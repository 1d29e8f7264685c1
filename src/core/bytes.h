/// Byte strings and their hexadecimal form.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/result.h"

namespace baolian {

using Bytes = std::vector<std::uint8_t>;
using BytesView = std::span<const std::uint8_t>;

/// The bytes of a text, without a terminating zero. The view lives as long as the text.
inline BytesView as_bytes(std::string_view text) {
  return {reinterpret_cast<const std::uint8_t*>(text.data()), text.size()};
}

/// The bytes as text. Does not check for UTF-8 (see is_utf8). The view lives as long as the bytes.
inline std::string_view as_text(BytesView bytes) {
  return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

inline Bytes to_bytes(BytesView view) { return {view.begin(), view.end()}; }
inline Bytes to_bytes(std::string_view text) { return to_bytes(as_bytes(text)); }

inline void append(Bytes& out, BytesView more) { out.insert(out.end(), more.begin(), more.end()); }

/// The first eight bytes as a big-endian number: comparing two such numbers compares the bytes.
/// Requires: bytes.size() >= 8. Uses memcpy because compilers turn a loop over the bytes into eight
/// loads.
inline std::uint64_t first_bytes(BytesView bytes) {
  std::uint64_t out = 0;
  std::memcpy(&out, bytes.data(), sizeof out);
  if constexpr (std::endian::native == std::endian::little) out = std::byteswap(out);
  return out;
}

/// Lower-case hexadecimal.
std::string to_hex(BytesView bytes);

/// Returns: the bytes, or Errc::bad_hex for an odd length or anything but 0-9 a-f A-F.
Result<Bytes> from_hex(std::string_view text);

/// True for well-formed UTF-8: no overlong form, surrogate or value above U+10FFFF.
bool is_utf8(std::string_view text);

/// True for well-formed UTF-8 of 1 to `bytes_max` bytes.
bool is_text_within(std::string_view text, std::size_t bytes_max);

/// Appends `value` as `size_bytes` big-endian bytes. Integers inside state keys have this form, so
/// that a scan over keys follows the order of the numbers. All other integers are little-endian.
void append_big_endian(Bytes& out, std::uint64_t value, std::size_t size_bytes);

/// Reads a big-endian integer of 1..8 bytes. Requires: 1 <= bytes.size() <= 8.
std::uint64_t read_big_endian(BytesView bytes);

}  // namespace baolian
