/// The insurers of a stay must decide on the same facts. A supplement or an adjuster's entry
/// completes the bill for one claim only, so a later completion must match it or stop.
#pragma once

#include <optional>

#include "contracts/adjudication/decision.h"
#include "contracts/claims/payers.h"
#include "node/claims/common/case_file.h"
#include "node/claims/insurer/duplicates/bill_doubts.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// The id for the record of a new supplement. Equal facts that one node hands in for one stay get
/// ids with the same second half, so every insurer can compare them without opening a record.
/// Returns: Errc::rejected if another claim of the stay may rest on other facts. Documents pass.
Result<RecordId> admit_supplement(const Services& services, const contracts::ClaimOfStay& own,
                                  BytesView content);

/// Whether a program would decide on added facts that no person has checked against the other
/// claims of the stay: supplements beside a ruling or other supplements, or a carried ruling beside
/// a newer one. admit_supplement() only refuses early; each decision asks this.
bool may_facts_differ(const Services& services, const CaseFile& file,
                      const contracts::DecisionInput& input);

/// For a ruling that overrides a stated class or fact, or that rests on added facts while another
/// claim of the stay may rest on other ones.
std::optional<BillDoubt> doubt_of_facts(const Services& services, const CaseFile& file,
                                        contracts::DecisionInput input);

/// Adjusters can confirm that doubt, or enter another expense, but only the hospital can tell all
/// insurers. So the request for this decision's countersignature says so
/// (CountersignGrant::facts_may_differ).
void note_doubt_of_facts(const Services& services, const CaseFile& file,
                         const contracts::DecisionInput& input, const Commitment& decision);

}  // namespace baolian::node
