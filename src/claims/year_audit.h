/// Checks decisions of engine 5 against the replay of their policy year (docs/spec/audit.md).
/// Whether the expenses are those of the bill is the recomputation's part.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "claims/cover_years.h"
#include "contracts/adjudication/policy_year.h"

namespace baolian::claims {

/// The height of a block, and the index of an operation in it.
using ChainPosition = std::pair<std::uint64_t, std::uint32_t>;
inline constexpr ChainPosition kEndOfChain{UINT64_MAX, 0};

/// A payable decision of engine 4 or 5.
struct AuditedDecision {
  contracts::YearBill bill{};           ///< with the order that the verifier has found
  contracts::SettlementFacts stated{};  ///< as the insurer sealed them
  PolicyId policy{};
  std::uint16_t number = 0;
  std::uint32_t bill_version = 0;
  TimeMs time{};
  ChainPosition position{};
  ChainPosition voided = kEndOfChain;
  bool was_reopened = false;   ///< by an earlier payer, since the claim's decision before
  bool pays_hospital = false;  ///< or charges it
};

/// A decision about money reads no bill, so it gets the facts of the one that it replaces, whatever
/// it states. Requires: the order of the chain.
void inherit_bill_facts(std::vector<AuditedDecision>& decisions);

/// What a policy has counted besides its bills.
struct PolicyOpening {
  contracts::Accumulators sums{};
  bool is_carried_over = false;  ///< opening balances, which include the year's earlier policies
};

/// Of one person and product, and of the relatives that its decisions name.
struct CoverHistory {
  CoverPeriods periods{};  ///< the person's
  std::set<PolicyId> family{};
  std::map<PolicyId, PolicyOpening> openings{};
  std::vector<AuditedDecision> decisions{};  ///< in the order of the chain
  /// Voided decisions that do not open, by claim and number. They count only as causes.
  std::map<std::pair<ClaimId, std::uint16_t>, ChainPosition> unopened{};
};

/// Which statements of a decision hold.
struct YearVerdict {
  bool replaced = false;  ///< it builds on the decision that stood
  bool grant = false;
  bool set_off = false;      ///< and so the paid amount
  bool overpayment = false;  ///< of the claim and of the year
  bool cause = false;

  bool holds() const { return replaced && grant && set_off && overpayment && cause; }
};

/// Returns, like outdated_grants(): the errors of replay().
Result<YearVerdict> audit_decision(const CoverHistory& history, const AuditedDecision& audited);

struct OutdatedGrant {
  ClaimId claim;
  std::uint64_t standing = 0;
  std::uint64_t replayed = 0;
  bool is_set_off = false;    ///< the grant is right, and the amounts are what is withheld of it
  bool is_rise_paid = false;  ///< the person has the replayed grant, and is not asked to return it
};

/// The standing grants and set-offs of the policy's year that differ from today's replay. A stay
/// that began after the present end of its policy has no expenses there.
Result<std::vector<OutdatedGrant>> outdated_grants(const CoverHistory& history,
                                                   const PolicyId& policy);

}  // namespace baolian::claims
