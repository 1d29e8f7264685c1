/// Converts what releases up to 0.4 stored about deaths.
#pragma once

#include "node/runtime/base/services.h"

namespace baolian::node {

/// A death that is not on the chain becomes a note, which the insurer reports to the bureau. An
/// unanswered warning or an open case stays a task.
///
/// It runs before the node serves, after move_closed_cases(). After a kill the state can be older
/// than the rows then, so it runs again with `is_state_current`. Returns: as LocalStore::keys().
Result<void> convert_old_deaths(const Services& services, bool is_state_current);

}  // namespace baolian::node
