/// Converts what releases up to 0.4 stored about deaths.
#pragma once

#include "node/runtime/base/services.h"

namespace baolian::node {

/// For each start, after move_closed_cases(). A death that is not on the chain becomes a note,
/// which the insurer reports to the bureau. An unanswered warning or an open case stays a task. A
/// row waits while the chain lacks its policy or claim. Returns: as LocalStore::keys().
Result<void> convert_old_deaths(const Services& services);

}  // namespace baolian::node
