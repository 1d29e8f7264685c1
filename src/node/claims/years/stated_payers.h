/// Compares the earlier payers that a decision of engine 5 states with those on the chain.
#pragma once

#include "node/claims/common/case_file.h"

namespace baolian::node {

/// Requires: decide_again() has succeeded with this `file`. Returns: as decisions_of().
Result<bool> do_earlier_payers_hold(const Services& services, const PublicContents& contents,
                                    const CaseFile& file, const contracts::ClaimsDecide& content,
                                    const DecisionFile& decided);

}  // namespace baolian::node
