/// The time by which a node decides that something is old enough to be deleted.
#pragma once

#include <algorithm>

#include "ledger/chain/chain.h"

namespace baolian::node {

/// Nothing undoes a deletion, and this machine's clock may be years ahead. So the newest block must
/// have reached that time too.
inline TimeMs deletion_time(const ledger::Chain& chain, TimeMs now) {
  return std::min(now, chain.header(chain.height())->timestamp);
}

}  // namespace baolian::node
