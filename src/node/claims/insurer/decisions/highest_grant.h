/// What a waiting claim may cost, for the month end.
#pragma once

#include "node/claims/common/case_file.h"

namespace baolian::node {

/// Of all facts and answers with which an adjuster can accept the bill. nullopt: none computes it.
std::optional<std::uint64_t> highest_grant(contracts::DecisionInput input);

/// For the claim's next decision, which makes it wait. The next commit makes the row durable.
void note_waiting_amount(const Services& services, const CaseFile& file,
                         const contracts::DecisionInput& input);

}  // namespace baolian::node
