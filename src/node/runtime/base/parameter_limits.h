/// Limits of parameters that the chain's rules do not check. With other values the chain would take
/// the change, and then refuse what nodes send, so that no vote could change it back.
#pragma once

#include <vector>

#include "core/result.h"
#include "crypto/validator_set.h"

namespace baolian::node {

/// Checks the `changed` parameters of `next`, which has them already. Returns: Errc::bad_argument.
Result<void> check_parameter_limits(const std::vector<crypto::Parameter>& changed,
                                    const crypto::EpochRecord& next);

}  // namespace baolian::node
