/// What a consent must allow before an insurer gets a bill.
#pragma once

#include "contracts/consent/state.h"

namespace baolian::node {

/// Confidentiality level of a sealed bill.
inline constexpr auto kPayloadLevel = contracts::Level::three;

/// Whether the consent lets its insurer read the bills of this hospital, to pay them. It may still
/// be for one stay only.
bool covers_bills(const contracts::ConsentState& consent, const InstitutionId& hospital,
                  TimeMs block_time);

}  // namespace baolian::node
