/// A diagnosis is in a code range, is not, or cannot be compared with it. Engines know the third
/// answer only for exclusions. For the other terms they take it as "no", so the node must ask.
#pragma once

#include <cstdint>
#include <optional>

#include "contracts/adjudication/decision.h"

namespace baolian::claims {

struct UncomparedDiagnosis {
  std::uint32_t place = 0;       ///< among the bill's diagnoses; the first one if there are several
  contracts::Decision if_named;  ///< if the terms named it, and an unknown history were "treated"
};

/// A diagnosis that cannot be compared with those of a liability, with `pre_existing` or with
/// `waiting_not_for`. nullopt if there is none, or if the answer changes neither the payout nor the
/// sums of the policy year. `as_sent`: the decision for `input`.
std::optional<UncomparedDiagnosis> uncompared_diagnosis(const contracts::DecisionInput& input,
                                                        const contracts::Decision& as_sent);

/// Fails for a ruling "treated before the cover" that the engine ignores because it cannot compare
/// the diagnosis. The claim would get the ordinary rate.
Result<void> check_history_counts(const contracts::DecisionInput& input,
                                  const contracts::Decision& as_sent);

}  // namespace baolian::claims
