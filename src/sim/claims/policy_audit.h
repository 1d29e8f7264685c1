/// What must hold for policies and public figures in protocol version 3, whatever members send:
/// P1 no two policies of a product hold the same day of a subject;
/// P2 the counts of persons equal the paid policies that stand;
/// P3 a month's sum equals its entries, and a product's months equal its standing payouts;
/// P4 a paid policy ends early only with another signature, in a product that a policyholder pays
///    for everyone, or if no consent had effect;
/// P5 a claim rests on its policy's own consent, or on one that was given after the enrolment.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "contracts/state.h"
#include "ledger/transaction.h"

namespace baolian::sim {

class PolicyAudit {
 public:
  /// Call for each operation of a block of protocol version 3.
  void learn(const ledger::OperationLeaf& leaf, TimeMs block_time);
  /// Reads all policies and sums. Returns: the first rule that is broken.
  std::optional<std::string> check(const ledger::StateReader& state,
                                   std::int16_t utc_offset_minutes) const;

 private:
  struct Payout {
    Commitment decision;
    GroupElement whole;
    std::uint16_t replaces = 0;
  };

  bool is_managed(const contracts::PolicyState& policy) const {
    return since_ && policy.enrolled_at >= *since_;
  }
  bool has_overlap(const ledger::StateReader& state) const;
  bool counts_agree(const ledger::StateReader& state, std::int16_t utc_offset_minutes) const;
  /// nullopt if an entry names other decisions than those that were executed.
  std::optional<GroupElement> sum_of_entries(const ledger::StateReader& state,
                                             const Bytes& prefix) const;
  bool sums_agree(const ledger::StateReader& state) const;
  bool ends_are_signed(const ledger::StateReader& state) const;
  bool has_borrowed_consent(const ledger::StateReader& state) const;

  std::optional<TimeMs> since_;
  std::map<std::pair<ClaimId, std::uint16_t>, Payout> payouts_;
  std::vector<std::pair<PolicyId, TimeMs>> ended_alone_;
};

}  // namespace baolian::sim
