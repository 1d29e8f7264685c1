/// Next year's bill from this year's.
#pragma once

#include <cstdint>

#include "contracts/claims/payload.h"

namespace baolian::node::pricing {

inline constexpr std::uint64_t kMillion = 1'000'000;

/// amount * times / per, half up; at most kExpenseMax + 1. Requires: per > 0.
std::uint64_t scaled(std::uint64_t amount, std::uint64_t times, std::uint64_t per);

/// Multiplies all amounts of the bill. Items and payments that added up to an invoice's total still
/// do after the rounding. Requires: factor_ppm is at most 100 million.
void grow(contracts::ClaimPayload& bill, std::uint64_t factor_ppm);

}  // namespace baolian::node::pricing
