/// The metrics of a node in the text format of Prometheus (version 0.0.4). They name institutions,
/// but no persons, policies, claims or records.
#pragma once

#include <cstdint>
#include <string>

#include "node/runtime/monitoring/health.h"
#include "node/runtime/scheduling/reconciler.h"

namespace baolian::node {

struct MetricFigures {
  NodeFacts facts;
  std::uint64_t view_changes = 0;
  std::size_t pool_transactions = 0;
  std::size_t pool_bytes = 0;
  std::uint64_t refused_pushes = 0;    ///< transactions of other nodes for which there was no room
  std::uint64_t refused_messages = 0;  ///< consensus messages that were malformed or not valid
  std::uint64_t refused_requests = 0;  ///< HTTPS requests refused before a handler saw them
  std::uint64_t requests = 0;
  std::uint64_t operations_applied = 0;  ///< of this institution, since the start
  std::uint64_t operations_rejected = 0;
  std::uint64_t operations_expired = 0;
  std::uint64_t log_syncs = 0;
  std::size_t warnings = 0;
  std::vector<ControllerStatus> controllers;
  TimeMs newest_backup;  ///< zero: none is known
  bool is_backup_damaged = false;
  bool backup_lacks_key_parts = false;
  std::string version;
  std::string commit;
};

std::string metrics_text(const MetricFigures& figures);

}  // namespace baolian::node
