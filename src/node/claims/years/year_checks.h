/// What the replay of the policy year adds to the recomputation of a claim.
#pragma once

#include "node/claims/years/cover_history.h"
#include "node/claims/years/recompute.h"

namespace baolian::node {

/// By the number of the decision.
using YearChecks = std::map<std::uint16_t, std::vector<Recomputation::Check>>;

/// For those of the claim's payable decisions under Rules::replays_years. The last one gets the
/// comparison with today's replay. A year that cannot be opened gives each a failed check.
YearChecks check_policy_year(const Services& services, const PublicContents& contents,
                             const AuditSources& sources, const CaseFile& file,
                             const std::vector<PostedDecision>& decided);

}  // namespace baolian::node
