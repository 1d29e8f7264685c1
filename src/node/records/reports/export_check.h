/// Compares an export of a system's log with the accesses that the node got.
#pragma once

#include "node/records/reports/kept_logs.h"

namespace baolian::node {

/// The parts of the hours from `from` until before `to`, for as long as `visit` returns true.
Result<void> each_log_part(const LocalStore& store, const Table<LogPartKey, LogPart>& table,
                           const std::string& system, TimeMs from, TimeMs to,
                           const std::function<bool(const LogPart&)>& visit);

struct ExportCheck {
  std::set<const access_log::Access*> lacking;
  /// Those of `lacking` that the node seems to have under a patient id without a number.
  std::set<const access_log::Access*> unassigned;
  std::uint64_t only_at_node = 0;
};
Result<ExportCheck> compare_export(const Services& services, const KeptLogs& logs,
                                   const std::string& system,
                                   const std::vector<access_log::Access>& accesses);

}  // namespace baolian::node
