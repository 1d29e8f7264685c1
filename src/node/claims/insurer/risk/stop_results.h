/// What decisions on the chain mean for a stop: its result, and the money that it saved.
#pragma once

#include <cstdint>

#include "contracts/adjudication/decision.h"
#include "node/risk/flag.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

std::uint64_t counted_expense(const contracts::Decision& decision);

/// Whether the claim has got a payable decision since it was stopped.
bool is_released(const Services& services, const StoppedClaim& stopped);

/// Whether an adjuster has decided this version of the bill since the claim was stopped.
bool is_cleared(const Services& services, const StoppedClaim& stopped, std::uint32_t bill_version);

enum class StopWait : std::uint8_t { nothing, correction, decision, opening };

/// Brings a flag up to the decisions of its claims, and says what it still waits for. A stop that
/// holds no claim and that no adjuster has decided becomes a mark, so that somebody can close it.
StopWait follow_decisions(const Services& services, Flag& flag);

}  // namespace baolian::node
