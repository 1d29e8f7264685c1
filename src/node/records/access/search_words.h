/// Finds claims by what the chain does not show: a payout, or the number of the stay.
///
/// Both halves of a key are hashes under a key of this node, and the id is in the encrypted value.
/// So a stolen disk does not even show which claims have equal payouts. The index only grows and is
/// written without syncs; readers check what they find against the state.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "node/runtime/base/services.h"

namespace baolian::node {

/// Of the claim's decisions that stand, as far as this node can open them.
std::vector<std::uint64_t> known_payouts(const Services& services, const ClaimId& id,
                                         const contracts::ClaimState& claim);
void index_payouts(const Services& services, const ClaimId& id, const contracts::ClaimState& claim);
void index_stay_number(const Services& services, std::string_view number, const EncounterId& stay);
/// Reads all stays that this hospital has reported.
void index_reported_stays(const Services& services);

Result<std::vector<Hash>> claims_with_payout(const Services& services, std::uint64_t amount);
Result<std::vector<Hash>> stays_with_number(const Services& services, std::string_view number);

}  // namespace baolian::node
