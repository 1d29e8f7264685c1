#include "formats/fhir/money.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>

#include "core/decimal.h"

namespace baolian::fhir {
namespace {

bool is_digit(char c) { return c >= '0' && c <= '9'; }

Error malformed_amount() {
  return fail(Errc::bad_amount, "an amount is no plain decimal number; write it as 123.45");
}

// Appends a digit to the value. Returns false if the result would exceed kAmountMax.
bool push_digit(std::uint64_t& value, char digit) {
  const auto d = static_cast<std::uint64_t>(digit - '0');
  if (value > (kAmountMax - d) / 10) return false;
  value = value * 10 + d;
  return true;
}

/// The digits of a JSON number and the position of its decimal point. The position is greater than
/// the number of digits if zeros follow, and negative if zeros precede.
struct Decimal {
  std::string digits;
  int before_point = 0;
};

std::optional<Decimal> read_decimal(std::string_view text) {
  constexpr int kExponentMax = 400;  // numbers of type double have exponents up to 308
  int exponent = 0;
  const std::size_t mark = std::min(text.find_first_of("eE"), text.size());
  if (mark < text.size()) {
    std::string_view written = text.substr(mark + 1);
    if (written.starts_with('+')) written.remove_prefix(1);
    const char* end = written.data() + written.size();
    const auto read = std::from_chars(written.data(), end, exponent);
    if (read.ec != std::errc{} || read.ptr != end) return std::nullopt;
    if (exponent > kExponentMax || exponent < -kExponentMax) return std::nullopt;
  }
  const std::string_view mantissa = text.substr(0, mark);
  const std::size_t point = std::min(mantissa.find('.'), mantissa.size());
  const std::string_view fraction = point < mantissa.size() ? mantissa.substr(point + 1) : "";
  if (point == 0 || (point < mantissa.size() && fraction.empty())) return std::nullopt;
  Decimal out{std::string(mantissa.substr(0, point)) + std::string(fraction),
              static_cast<int>(point) + exponent};
  if (!std::all_of(out.digits.begin(), out.digits.end(), is_digit)) return std::nullopt;
  return out;
}

}  // namespace

Result<SignedAmount> parse_signed_amount(std::string_view text, unsigned minor_digits) {
  ASSERT(minor_digits <= kMinorDigitsMax);
  SignedAmount out;
  const bool has_sign = text.starts_with('-');
  if (has_sign) text.remove_prefix(1);
  const std::optional<Decimal> decimal = read_decimal(text);
  if (!decimal) return malformed_amount();
  const std::string& digits = decimal->digits;
  const auto kept =
      static_cast<std::size_t>(std::max(decimal->before_point + static_cast<int>(minor_digits), 0));
  for (std::size_t i = 0; i < kept; ++i) {
    if (i >= digits.size() && out.value == 0) break;
    if (!push_digit(out.value, i < digits.size() ? digits[i] : '0')) {
      return fail(Errc::bad_amount, "an amount is too large: 2^63 minor units or more");
    }
  }
  if (kept < digits.size() && digits.find_first_not_of('0', kept) != std::string::npos) {
    return fail(Errc::bad_amount,
                "an amount has more digits after the point than its currency; it is not rounded");
  }
  out.is_negative = has_sign && out.value > 0;
  return out;
}

Result<std::uint64_t> parse_amount(std::string_view text, unsigned minor_digits) {
  TRY(const SignedAmount amount, parse_signed_amount(text, minor_digits));
  if (amount.is_negative) {
    return fail(Errc::bad_amount,
                "an amount is negative; only lines of a bill may be, not its total or a payment");
  }
  return amount.value;
}

std::string format_money(std::uint64_t minor, unsigned minor_digits, std::string_view code) {
  ASSERT(minor_digits <= kMinorDigitsMax);
  std::string out = grouped_decimal_text(minor, minor_digits);
  if (!code.empty()) out += ' ' + std::string(code);
  return out;
}

unsigned currency_minor_digits(std::string_view code) {
  constexpr std::array<std::string_view, 16> kNone{"BIF", "CLP", "DJF", "GNF", "ISK", "JPY",
                                                   "KMF", "KRW", "PYG", "RWF", "UGX", "VND",
                                                   "VUV", "XAF", "XOF", "XPF"};
  constexpr std::array<std::string_view, 7> kThree{"BHD", "IQD", "JOD", "KWD", "LYD", "OMR", "TND"};
  if (std::ranges::contains(kNone, code)) return 0;
  if (std::ranges::contains(kThree, code)) return 3;
  return 2;
}

bool is_currency_code(std::string_view code) {
  return code.size() == 3 &&
         std::all_of(code.begin(), code.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
}

}  // namespace baolian::fhir
