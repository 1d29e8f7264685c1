/// Blocks that a snapshot skipped. The dispatcher acts on their events once the chain has them.
#pragma once

#include "node/runtime/store/tables.h"

namespace baolian::node {

/// By the height of the snapshot: the last block below it whose events were acted on. A row
/// from a backup may be finished.
inline constexpr Table<Height, Height> kSkippedBlocks{228, "skipped_blocks", TableClass::transient};

}  // namespace baolian::node
