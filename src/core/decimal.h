/// Numbers as decimal text.
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace baolian {

/// nullopt unless the whole text is a decimal number that fits into T.
template <typename T = std::uint64_t>
std::optional<T> parse_number(std::string_view text) {
  T out{};
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return out;
}

/// What becomes of the zeros at the end of a fraction.
enum class Zeros : std::uint8_t { kept, trimmed };

/// `value` with its last `digits` after the point: "6000.00" for (600000, 2), and "0.2" for
/// (200000, 6, trimmed).
std::string decimal_text(std::uint64_t value, unsigned digits, Zeros zeros = Zeros::kept);
/// The same with commas between the thousands: "6,000.00".
std::string grouped_decimal_text(std::uint64_t value, unsigned digits, Zeros zeros = Zeros::kept);

}  // namespace baolian
