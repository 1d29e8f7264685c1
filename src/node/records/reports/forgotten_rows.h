/// After a restore, the chain has reports whose lines the node has lost or still has in its queue.
/// The node deducts their rows from its next reports, so that no access is counted twice.
#pragma once

#include "node/records/reports/kept_logs.h"

namespace baolian::node {

/// Stores the rows of the system's reports on the chain after report `known`. May be repeated.
/// Returns: errors of the local store.
Result<void> keep_forgotten_rows(const Services& services, const std::string& system,
                                 std::uint64_t known);

/// Takes from `rows` the accesses that the chain has already. Commit `changes` with the report.
/// Returns: errors of the local store.
Result<void> deduct_forgotten_rows(const Services& services, const std::string& system,
                                   std::uint32_t day, std::vector<contracts::ReportedAccess>& rows,
                                   Changes& changes);

}  // namespace baolian::node
