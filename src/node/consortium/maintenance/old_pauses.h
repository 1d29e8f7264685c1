/// Release 0.4 kept each loss of rows as a pause of payouts, which only an insurer could end.
#pragma once

#include "node/runtime/base/services.h"

namespace baolian::node {

/// Turns the pauses into restores, in one commit. A pause that still held something opens the task
/// `recovering`. Runs at each start, before other migrations, because a backup can bring them back.
Result<void> migrate_pauses(const Services& services);

}  // namespace baolian::node
