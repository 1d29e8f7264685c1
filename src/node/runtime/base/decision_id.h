/// Identifies a decision in payments, letters and notices.
#pragma once

#include <cstdint>

#include "core/ids.h"

namespace baolian::node {

/// The idempotency key of a decision's payment: H("id" || u16 kind of claims.decide || claim ||
/// u16 number).
Hash decision_id(const ClaimId& claim, std::uint16_t number);

}  // namespace baolian::node
