/// Moves what releases up to 0.4 kept beside the inbox into it: queued files, drafts, and rejected
/// stays. Each item is moved by one commit, so a start after a crash goes on with the next.
#pragma once

#include "node/runtime/base/services.h"

namespace baolian::node {

/// Returns: the errors of the local store; Errc::io_failed.
Result<void> move_into_inbox(const Services& services);

}  // namespace baolian::node
