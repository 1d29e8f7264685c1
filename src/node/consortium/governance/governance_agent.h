/// Does what governance expects of a node: reports that it is synced so that it may vote, and
/// carries out approved proposals that had to wait for another change.
#pragma once

#include <atomic>

#include "contracts/membership/governance_state.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

/// Threads: the event loop.
class GovernanceAgent {
 public:
  explicit GovernanceAgent(const Services& services);

  /// Reads the members again after a block with an operation of governance.
  void on_event(const ledger::Event& event);

 private:
  Next reconcile();
  Next refresh_members();
  void report_synced();
  void apply_waiting();
  template <typename Content>
  void submit(const Content& content);

  const Services& services_;
  std::uint64_t next_refresh_ms_ = 0;
  std::atomic<bool> is_waiting_{false};  ///< an operation of this agent has no outcome yet
  /// An approved proposal may wait. All proposals stay in the state, so they are read only then.
  bool may_apply_ = true;
  Task members_;
  Task duties_;
};

}  // namespace baolian::node
