/// Openings of commitments on the chain. An insurer keeps those of its decisions, a hospital those
/// of the balances that it reported and of the decisions that it countersigned.
///
/// Each opening is found by the commitment that it opens. So there is no "current" value, and
/// nothing must be undone when a decision is not executed. Each decision has rows of its own: two
/// of them can lead to the same balance, and only one of them be forgotten.
///
/// Threads: safe for concurrent use.
#pragma once

#include <optional>

#include "ledger/storage/state_view.h"
#include "node/runtime/base/decision_file.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// Adds what the decision opens. Requires: a canonical ClaimsDecide as its content.
void put_openings(Changes& changes, const KeptDecision& decision);
void put_openings(Changes& changes, const SumOpenings& sums);

/// The amounts of a payable decision.
struct DecisionAmounts {
  /// Of the claim in all, with the kept part. Before protocol version 3: what the decision adds.
  std::uint64_t payout = 0;
  std::uint64_t kept = 0;
  std::int64_t difference = 0;  ///< to the decision that it replaces
  crypto::Scalar difference_blinding;
  contracts::PayeeKind payee{contracts::PayeeKind::person};
  std::uint64_t benefit = 0;  ///< the part of the payout that is a fixed benefit
  /// Engine 5. `payout` is then the paid amount, and `kept` the claim's overpayment.
  std::optional<std::uint64_t> granted{};
  contracts::CauseKind cause{contracts::CauseKind::bill};
  bool cancels_repayment = false;  ///< the difference corrects the books, and no money moves

  /// What the insurer sends to the person's bank.
  std::uint64_t by_bank() const {
    return payee == contracts::PayeeKind::person && difference > 0 && !cancels_repayment
               ? static_cast<std::uint64_t>(difference)
               : 0;
  }
};

class CommitmentOpenings {
 public:
  /// `store` outlives this object.
  explicit CommitmentOpenings(const LocalStore& store) : store_(store) {}

  /// Durable when it returns.
  template <typename Openings>
  void keep(const Openings& openings) const {
    Changes changes;
    put_openings(changes, openings);
    store_.commit(std::move(changes));
  }
  /// Erases what only this decision opened. For decisions that the chain will never have.
  void forget(const Commitment& decision, const ClaimId& claim) const;

  /// The identity element opens to 0. nullopt: this store has no opening for it.
  std::optional<BalanceOpening> sum(const GroupElement& commitment) const;
  /// A commitment of zeros opens to 0. nullopt: this store has no opening for it.
  std::optional<AccumulatorOpening> accumulator(const Commitment& commitment) const;
  /// The sum of a decision's payouts, its benefit and its kept part; nullopt if find() fails.
  std::optional<std::uint64_t> payout(const Commitment& decision) const;
  /// The same with its blinding factor.
  std::optional<BalanceOpening> opened_payout(const Commitment& decision) const;
  /// nullopt if the chain has no such payable decision, or if this store lacks its openings or
  /// those of the decision that it replaces.
  std::optional<DecisionAmounts> amounts(const ledger::StateReader& state, const ClaimId& claim,
                                         std::uint16_t number) const;
  /// Finds a decision by its commitment on the chain. Returns: Errc::not_found; the errors of
  /// LocalStore::get().
  Result<KeptDecision> find(const Commitment& decision) const;

 private:
  const LocalStore& store_;
};

}  // namespace baolian::node
