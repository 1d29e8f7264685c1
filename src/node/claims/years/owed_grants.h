/// Which decided claims of this insurer must be decided again, and why (docs/spec/payouts.md). It
/// follows from the chain and the standing decisions alone, so a restart loses nothing.
///
/// Threads: safe for concurrent use. Opens no bill and asks no other node.
#pragma once

#include <atomic>
#include <list>
#include <memory>

#include "claims/claim_rows.h"
#include "core/mutex.h"
#include "node/claims/years/grant_checks.h"
#include "node/claims/years/policy_years.h"

namespace baolian::node {

/// A policy year with all policies of its person and product.
struct YearView : OpenedYear {
  claims::CoverPeriods periods;
  Hash fingerprint;
  Voiding voided;  ///< the newest; its time is 0 if there is none
  /// Whether OwedGrants::is_held() last found no hold. That search reads rows for each bill, so it
  /// is not repeated for each claim.
  std::shared_ptr<std::atomic<bool>> had_no_hold = std::make_shared<std::atomic<bool>>(false);

  /// Requires, like the next two: the claim has a bill in the year. `cover`, `year` or none.
  std::optional<contracts::CauseKind> grant_cause(const ClaimId& claim) const;
  /// Names the newest decision or change of a policy. The hospital accepts only one that is newer
  /// than the standing decision, so the result can be of the other kind.
  contracts::DecisionCause named_cause(const ClaimId& claim, contracts::CauseKind kind) const;
  /// The claim's decision with the cause `money` if the hospital had none available.
  contracts::Decision without_hospital(const ClaimId& claim) const;
};

struct OwedDecision {
  std::optional<contracts::CauseKind> cause{};  ///< none: nothing is owed
  bool depends_on_terms = false;                ///< it is owed only if money is available
  Hash grounds{};                               ///< for kCheckedPayouts, if nothing changes
  /// It moves no money, and only states what a paid rise leaves of the overpayment.
  bool passes_hold = false;
  bool needs_adjusters = false;  ///< their ruling may rest on a death that was withdrawn
};

class OwedGrants {
 public:
  OwedGrants(const Services& services, const PublicContents& contents)
      : services_(services), contents_(contents) {}

  /// Keeps the last years in memory, because a decision concerns each claim of its year. Returns:
  /// the errors of open_policy_year().
  Result<std::shared_ptr<const YearView>> year_of(const PolicyId& policy) const;
  /// Nothing is owed here for an open claim or, unless passes_hold, in a held year. It can miss a
  /// new hold, so ask is_held() before a decision. Returns: as year_of().
  Result<OwedDecision> owed(const claims::ClaimRows& rows) const;
  Result<bool> is_held(const PolicyId& policy) const;
  /// Whether a first decision should wait, because the program is about to decide a corrected bill
  /// of its year. True for a few seconds at most.
  bool awaits_correction(const claims::ClaimRows& rows) const;
  /// The claims of the year and of its relatives for which something may be owed, in each year
  /// the oldest bill first.
  Result<std::vector<ClaimId>> candidates(const PolicyId& policy) const;
  /// Durable when it returns. Requires: the lock of the year.
  Result<std::vector<ClaimId>> request_recomputation(const PolicyId& policy) const;

 private:
  const Services& services_;
  const PublicContents& contents_;
  mutable Mutex mutex_;
  mutable std::list<std::shared_ptr<const YearView>> recent_ GUARDED_BY(mutex_);
};

/// Whether cover or year have changed for a decision that was computed at this height. Validators
/// see only the total of its own policy.
bool has_year_changed(const Services& services, const YearView& year, const PolicyId& policy,
                      const SettlementFile& decided, Height computed);

/// Whether this node has destroyed the claim's bill or a supplement, so that it cannot compute
/// another grant.
bool keeps_grant(const Services& services, const contracts::ClaimState& claim);

}  // namespace baolian::node
