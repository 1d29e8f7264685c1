/// Runs an insurer's rules on the bills of its claims, and keeps their flags (docs/spec/risk.md).
///
/// Threads:     safe for concurrent use.
/// Persistence: a flag is durable before its decision is made. A bill without one causes no sync.
#pragma once

#include <optional>

#include "node/claims/common/case_file.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

class ClaimIndex;

class BillScreening {
 public:
  /// Both outlive this object.
  BillScreening(const Services& services, const ClaimIndex& index);

  /// Whether a stop holds the claim. `computed`: the engine's result for the program.
  /// `has_doubt`: the node holds it anyway, perhaps as a duplicate.
  /// Returns: the errors of collect_risk_facts() and of the store.
  Result<bool> stops(const CaseFile& file, const contracts::Decision& computed,
                     bool has_doubt) const;
  /// Opens the flags that the program has not: it may not read the bill, or a restore lost them.
  Result<void> check_for_adjuster(const CaseFile& file, contracts::DecisionInput input) const;
  /// Marks the bill if the program's decision pays for it and the sample has its stay.
  Result<void> sample(const CaseFile& file, const contracts::Decision& decision) const;

  /// A claim of this insurer has changed.
  void on_claim(const contracts::ClaimState& claim) const;

 private:
  Result<KeyPage<EncounterId>> scan(const std::optional<EncounterId>& after) const;
  Result<Next> reconcile(const EncounterId& stay) const;

  const Services& services_;
  const ClaimIndex& index_;
  Controller<EncounterId> stops_;
};

}  // namespace baolian::node
