/// Finds the institutions whose nodes this node needs. In a large network some node is always off,
/// so only these cause an alarm.
#pragma once

#include "node/runtime/base/services.h"
#include "node/runtime/monitoring/monitor.h"

namespace baolian::node {

/// Fills in all but Needs::unable.
Needs find_needs(const Services& services);

}  // namespace baolian::node
