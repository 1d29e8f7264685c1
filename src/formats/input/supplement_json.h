/// Supplements to a bill as JSON files, written by a person, a form or a program:
///
/// {"items": [{"item": 3, "class": "C"}],
///  "lines": [{"invoice": 0, "name": "床位费", "code": "110900001", "amount": "75.00",
///             "class": "B", "system"?: "...", "day"?: "2026-03-02"}],
///  "note": "..."}
///
/// Each of the three members is optional. A class is A, B or C; the class of a line can also be
/// unknown.
#pragma once

#include <string>
#include <string_view>

#include "contracts/adjudication/bill.h"
#include "core/result.h"

namespace baolian::input {

inline constexpr std::size_t kSupplementBytesMax = std::size_t{4} << 20;

/// Reads a supplement. Amounts have `minor_digits` decimal digits. Items can be in any order, but
/// each only once. Whether the supplement fits a bill is checked by decide().
/// Returns: Errc::bad_json, limit_exceeded, bad_amount; Errc::bad_argument for members that are
/// unknown, missing or of another kind. The error names the place and contains no value.
Result<contracts::BillSupplement> read_supplement_json(std::string_view text,
                                                       unsigned minor_digits);

/// Writes the supplement in the same form, without quantity, self-pay and prescriber of its lines.
std::string write_supplement_json(const contracts::BillSupplement& supplement,
                                  unsigned minor_digits);

}  // namespace baolian::input
