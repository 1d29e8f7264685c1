/// The numbers under which the office of a region reports the bills of other regions' hospitals
/// (docs/spec/regions.md). Each `hash` is under a key of the office.
#pragma once

#include <string>
#include <string_view>

#include "core/ids.h"

namespace baolian::claims {

inline constexpr std::string_view kRelayedDigits = "0123456789abcdef";

/// "510100-" and 24 digits.
inline std::string relayed_stay_number(const std::string& region, const Salt& hash) {
  return region + "-" + hash.hex().substr(0, 24);
}

inline bool is_relayed_stay_number(std::string_view number) {
  return number.size() == 31 && number.find_first_not_of(kRelayedDigits) == 6 && number[6] == '-' &&
         number.find_last_not_of(kRelayedDigits) == 6;
}

/// An outlet's national code, which has 12 characters, "/" and the outlet's number.
inline bool is_outlet_stay_number(std::string_view number) {
  return number.find('/') == 12 && (number.starts_with('H') || number.starts_with('P'));
}

/// "H", 16 digits, "/" and the hospital's number.
inline std::string relayed_invoice_number(const Salt& hash, const std::string& number) {
  return std::string("H").append(hash.hex(), 0, 16).append("/").append(number);
}

/// The number that the hospital has printed. Other numbers with a "/" stay whole.
inline std::string_view printed_invoice_number(std::string_view number) {
  const bool is_relayed = number.starts_with('H') &&
                          number.find_first_not_of(kRelayedDigits, 1) == 17 && number[17] == '/';
  return is_relayed ? number.substr(18) : number;
}

}  // namespace baolian::claims
