/// Goes once through all policies of the chain. After a snapshot or a restore, only the state shows
/// the work whose events a node has missed.
#pragma once

#include <functional>
#include <optional>

#include "contracts/policies/state.h"
#include "ledger/storage/state_view.h"

namespace baolian::node {

class PolicyRound {
 public:
  using Visit = std::function<void(const PolicyId&, const contracts::PolicyState&)>;

  bool is_over() const { return !next_; }
  /// Visits the next policies: so few that other work of the thread waits less than a second.
  void advance(const ledger::StateReader& state, const Visit& visit);

 private:
  std::optional<Bytes> next_ = Bytes();
};

}  // namespace baolian::node
