/// Finds this institution's stays in the chain's state, because a restored store lacks their rows.
#pragma once

#include <vector>

#include "node/runtime/base/services.h"

namespace baolian::node {

/// Those whose newest version is from this time or later, ascending. Reads all stays of the chain.
Result<std::vector<EncounterId>> stays_reported_since(const Services& services, TimeMs since);

}  // namespace baolian::node
