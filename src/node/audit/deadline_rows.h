/// Missed deadlines, from the log of alarms: who owed what on which claim, and since when.
#pragma once

#include "node/audit/api/lists_api.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Deadlines with from <= due < to that the chain has reported as missed, and flags raised in that
/// time, in the order of the log. The chain reports a deadline after it has passed, so the log is
/// read from `from` to its end.
v1::AuditOverdue::Out missed_deadlines(const Services& services, TimeMs from, TimeMs to,
                                       std::uint64_t after);

}  // namespace baolian::node
