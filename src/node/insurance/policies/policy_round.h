/// Goes through all policies of the chain. After a snapshot or a restore, only the state shows
/// the work whose events a node has missed.
#pragma once

#include <functional>

#include "contracts/policies/state.h"
#include "ledger/storage/state_view.h"

namespace baolian::node {

class PolicyRound {
 public:
  /// Between two calls, so that a round takes a small part of a core.
  static constexpr std::uint64_t kPauseMs = 400;
  using Visit = std::function<void(const PolicyId&, const contracts::PolicyState&)>;

  /// Visits the next policies, for less than a second. Returns whether more follow; if not, the
  /// next call begins a new round.
  bool advance(const ledger::StateReader& state, const Visit& visit);

 private:
  Bytes next_;
};

}  // namespace baolian::node
