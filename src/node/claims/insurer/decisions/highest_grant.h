/// What a waiting claim may cost, for the month end.
#pragma once

#include "node/claims/common/case_file.h"

namespace baolian::node {

/// For the claim's next decision, which makes it wait. The next commit makes the row durable.
void note_waiting_amount(const Services& services, const CaseFile& file,
                         const contracts::DecisionInput& input);

}  // namespace baolian::node
