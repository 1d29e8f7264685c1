/// Amounts in whole minor units (fen, cents). Decimal texts are read and written exactly, without
/// floating point.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "contracts/claims/amounts.h"
#include "core/result.h"

namespace baolian::fhir {

using contracts::add_amounts;
using contracts::kAmountMax;

/// Largest number of decimal digits. ISO 4217 currencies have 0 to 4, quantities 6.
inline constexpr unsigned kMinorDigitsMax = 6;

/// An amount that may be negative.
struct SignedAmount {
  std::uint64_t value = 0;
  bool is_negative = false;  ///< never true for 0
};

/// Reads the text of a JSON number: with 2 digits, "3255", "3255.00", "3255.000" and "3.255E+3"
/// give 325500. Requires: minor_digits <= kMinorDigitsMax.
/// Returns: Errc::bad_amount if the text is not a number, has a non-zero digit beyond minor_digits,
/// or exceeds kAmountMax. The error does not contain the text.
Result<SignedAmount> parse_signed_amount(std::string_view text, unsigned minor_digits);

/// As parse_signed_amount(), but refuses negative numbers. Returns: Errc::bad_amount.
Result<std::uint64_t> parse_amount(std::string_view text, unsigned minor_digits);

/// "3,112.90 CNY", or "3,112.90" if `code` is empty. Requires: minor_digits <= kMinorDigitsMax.
std::string format_money(std::uint64_t minor, unsigned minor_digits, std::string_view code);

/// Number of decimal digits by ISO 4217: 0 for JPY, KRW ..., 3 for KWD, BHD ..., 2 for all others.
unsigned currency_minor_digits(std::string_view code);

/// Whether the code has the form of ISO 4217: three capital letters.
bool is_currency_code(std::string_view code);

}  // namespace baolian::fhir
