/// The legal order under which an authority reads a claim's bill and papers. An order that one
/// person prepared counts only when a second one has approved it.
#pragma once

#include <optional>

#include "contracts/claims/state.h"
#include "node/base/services.h"

namespace baolian::node {

/// The order that brought `record`, which is the bill or a paper of the claim. For a paper of this
/// institution's own counter, the order that brought the bill. Returns: Errc::not_found.
Result<contracts::Basis> order_of(const Services& services, const ClaimId& id,
                                  const contracts::ClaimState& claim,
                                  const contracts::RecordRef& record);

/// The same, if the claim is not known.
std::optional<contracts::Basis> find_order(const Services& services,
                                           const contracts::RecordRef& record);

}  // namespace baolian::node
