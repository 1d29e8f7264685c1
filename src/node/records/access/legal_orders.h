/// The legal order under which an authority reads a claim's bill and papers. An order is for one
/// claim, and counts only when a second person has approved it.
#pragma once

#include <optional>

#include "contracts/claims/state.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// The approved order of this claim under which `record` was requested, or else the claim's bill:
/// papers of this institution's own counter are never requested. Returns: Errc::not_found.
Result<contracts::Basis> order_of(const Services& services, const ClaimId& id,
                                  const contracts::ClaimState& claim,
                                  const contracts::RecordRef& record);

/// The same, if the claim is not known.
std::optional<contracts::Basis> find_order(const Services& services,
                                           const contracts::RecordRef& record);

/// The claim for which this node prepared the order.
std::optional<ClaimId> claim_of_order(const Services& services, const Hash& order);

}  // namespace baolian::node
