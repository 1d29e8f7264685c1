/// Compares the standing payouts of a policy with today's bills and cover. A
/// difference that no decision corrects becomes a case for an adjuster.
///
/// The checks read the chain's state and this insurer's decisions. They open no bill.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "node/claims/common/public_contents.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/payout_cases.h"

namespace baolian::node {

/// Whether cover that begins on this day may be in the year of a policy that ended early. The chain
/// does not keep the last day that this policy had before.
bool may_be_of_ended_year(const contracts::PolicyState& ended, std::uint32_t from_day);

struct PolicyCases {
  /// For each claim of the policy, also those without a case. Closed cases are included.
  std::map<ClaimId, std::vector<PayoutCase>> of_claims{};
};

/// Requires: the index of claims is complete. Returns: Errc::busy if the policy got a decision
/// meanwhile; the errors of the local store and of PublicContents::product().
Result<PolicyCases> check_policy(const Services& services, const PublicContents& contents,
                                 const PolicyId& id);

/// The stored cases of a claim that no adjuster has closed. Returns: as LocalStore::get().
Result<std::vector<PayoutCase>> open_payout_cases(const Services& services, const ClaimId& claim);

struct OwnStayCase {
  Hash cause;
  PolicyId policy;
  TimeMs reported_at;
};
/// nullopt if the case is closed, or if the bill or the cover is gone. Returns: as
/// LocalStore::get().
Result<std::optional<OwnStayCase>> open_own_stay(const Services& services, const EncounterId& stay);

}  // namespace baolian::node
