/// The insurers of a stay must decide on the same facts. A supplement or an adjuster's entry
/// completes the bill for one claim only, so a later completion must match it or stop.
#pragma once

#include <optional>

#include "contracts/adjudication/decision.h"
#include "contracts/claims/payers.h"
#include "node/claims/duplicates/bill_doubts.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Checks a supplement before it is stored as `record`, and notes its facts. Documents always pass.
/// Returns: Errc::rejected if another claim of the stay may rest on other facts.
Result<void> admit_supplement(const Services& services, const contracts::ClaimOfStay& own,
                              const RecordId& record, BytesView content);

/// For a ruling that overrides a stated class, or that settles missing facts while another claim of
/// the stay may rest on other ones.
std::optional<BillDoubt> doubt_of_facts(const Services& services, const contracts::ClaimOfStay& own,
                                        contracts::DecisionInput input);

}  // namespace baolian::node
