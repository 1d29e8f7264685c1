/// Reads a policy year of this insurer from the chain and the standing decisions.
#pragma once

#include "claims/cover_years.h"
#include "contracts/adjudication/policy_year.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/years/bill_terms.h"
#include "node/runtime/base/decision_file.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// The person's policies of this one's product, in the order of enrolment. Never empty.
Result<claims::CoverPeriods> cover_periods_of(const Services& services, const PolicyId& policy);
/// Changes with each payable decision under one of the policies, and with their days.
Hash cover_fingerprint(const Services& services, const claims::CoverPeriods& periods);

/// The same with what relatives have added to the policy's year.
Result<Hash> year_fingerprint(const Services& services, const claims::CoverPeriods& periods,
                              const PolicyId& policy);

/// The person's policies that share deductibles and limits with this one, which is among them. They
/// are ordered by their first days, and the first one names the year.
Result<std::vector<PolicyId>> policies_of_year(const Services& services, const PolicyId& policy);

/// Whether the ruling can leave less of the bill than the product's terms do.
bool limits_expense(const contracts::Ruling& ruling);

struct StandingDecision {
  PolicyId policy;
  std::uint16_t number = 0;
  TimeMs decided_at;
  SettlementFile settlement;
  bool has_limiting_ruling = false;
};

struct OpenedYear {
  std::vector<PolicyId> policies;
  contracts::PolicyYear year;
  contracts::YearReplay replayed;
  std::map<ClaimId, StandingDecision> standing;    ///< of each bill
  std::vector<PolicyId> family;                    ///< from policies_of_relatives()
  TimeMs family_decided_at;                        ///< their newest standing decision
  bool may_lack_family = false;                    ///< a restore has lost its enrolment
  std::map<Commitment, BalanceOpening> payouts{};  ///< of the decisions that make up the totals

  /// Null if the claim has no payout.
  const contracts::YearBill* find(const ClaimId& claim) const;
};

Result<BillTerms> class_terms_of(const Services& services, const PublicContents& contents,
                                 const PolicyId& id);

/// The standing decision of one claim of this insurer, or the one with this number; nullopt if the
/// claim has no payout.
Result<std::optional<contracts::YearBill>> open_year_bill(const Services& services,
                                                          const PublicContents& contents,
                                                          const ClaimId& id,
                                                          std::uint16_t number = 0);

/// Never a part of a year. Returns: Errc::busy if a decision has just changed it; Errc::not_found
/// if this node lacks a decision or a product.
Result<OpenedYear> open_policy_year(const Services& services, const PublicContents& contents,
                                    const PolicyId& policy);
/// The same for a caller that has read cover_periods_of() and year_fingerprint(). The decisions of
/// `before`, an earlier state of the year, are not read again: a year can have hundreds of visits.
Result<OpenedYear> open_policy_year(const Services& services, const PublicContents& contents,
                                    const PolicyId& policy, const claims::CoverPeriods& periods,
                                    const Hash& fingerprint, const OpenedYear& before = {});

}  // namespace baolian::node
