/// The present members of the network for all parts of the node. Reading them from the state takes
/// long, so they are kept until an operation changes them or a validity ends.
#pragma once

#include <memory>
#include <mutex>
#include <vector>

#include "ledger/chain/chain.h"
#include "ledger/members.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class MemberDirectory {
 public:
  /// Does not own the chain.
  explicit MemberDirectory(const ledger::Chain& chain);

  /// Institutions with their valid members and nodes, and the epoch of the next block.
  ledger::Members members() const;
  /// Reads the members again. Call it after a block with an operation of governance.
  void refresh();
  /// Whether the validity of a listed member has ended.
  bool is_outdated() const;

 private:
  const ledger::Chain& chain_;
  mutable std::mutex mutex_;
  std::shared_ptr<const std::vector<ledger::Institution>> institutions_;
  TimeMs first_end_;
};

}  // namespace baolian::node
