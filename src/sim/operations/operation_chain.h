/// A chain without consensus: the contracts execute transactions on a state in memory. It checks
/// what must hold whatever members send.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/execute.h"
#include "sim/claims/policy_audit.h"
#include "sim/empty_state.h"

namespace baolian::sim {

class OperationChain {
 public:
  OperationChain(ledger::Genesis genesis, TimeMs begins);

  /// Executes the transactions as the next block, one second after the one before. The signatures
  /// of the senders are not checked. Returns: one leaf for each operation.
  std::vector<ledger::OperationLeaf> run(const std::vector<ledger::TransactionBody>& transactions,
                                         bool is_emergency = false);
  void advance(std::uint64_t ms) { now_ = now_ + ms; }
  /// Checks the rules of policy_audit.h, which take too long for each block.
  void audit();

  const ledger::StateReader& state() const { return state_; }
  const ledger::Genesis& genesis() const { return genesis_; }
  const ChainId& chain_id() const { return chain_id_; }
  /// Of the next block.
  const crypto::EpochRecord& epoch() const { return epoch_; }
  Height next_height() const { return height_.next(); }
  TimeMs now() const { return now_; }
  /// The first rule that was broken.
  const std::optional<std::string>& violation() const { return violation_; }

 private:
  void check(const ledger::OperationLeaf& leaf);
  void check_epoch();
  void violate(std::string what);

  ledger::Genesis genesis_;
  ChainId chain_id_;
  EmptyState empty_;
  ledger::StateOverlay state_{empty_};
  crypto::EpochRecord epoch_;
  Height height_{0};
  TimeMs now_;
  Bytes swept_;
  PolicyAudit policies_;
  std::optional<std::string> violation_;
};

}  // namespace baolian::sim
