/// Institutions that change the simulated network by the votes of the membership contract. Each
/// planned set of validators is reached by proposals, votes and reports of synced nodes. Some
/// institutions also send what the contract must refuse.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "contracts/membership/operations.h"
#include "core/prng.h"
#include "sim/claims/stage.h"

namespace baolian::sim {

class GovernanceWork {
 public:
  GovernanceWork(Stage& stage, const std::vector<PlannedChange>& plan, Prng prng);

  void start();
  /// Begins nothing new. Open transactions are sent until they end.
  void drain() { is_draining_ = true; }
  bool all_settled() const;

 private:
  struct Open {
    TxId id;
    node::SharedBytes bytes;
    Tick resend_at;
  };
  /// A security administrator. It sends one transaction after the other.
  struct Client {
    std::uint64_t next_nonce = 1;
    std::optional<Open> open;
  };
  /// One proposal of the plan.
  struct Step {
    Height from;  ///< not proposed below this height
    contracts::GovernanceChanges changes;
    std::optional<TxId> proposed;
  };

  void step();
  void resend(Client& client);
  const ledger::Chain* newest_chain() const;
  void advance(const ledger::Chain& chain);
  void follow_proposal(Step& step, const ledger::Chain& chain);
  void report_synced(const ledger::Chain& chain);
  void apply_approved(const ledger::Chain& chain);
  void send_nonsense(const ledger::Chain& chain);
  template <typename Content>
  std::optional<TxId> send(std::size_t client, const Content& content);

  Stage& stage_;
  Prng prng_;
  std::vector<Client> clients_;  ///< by ReplicaId of the institution's node
  std::vector<Step> steps_;
  std::size_t current_ = 0;
  bool is_draining_ = false;
};

}  // namespace baolian::sim
