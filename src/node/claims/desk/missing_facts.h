/// The insurers of a stay must decide on the same facts. A supplement or an adjuster's entry
/// completes the bill for one claim only, so a later completion must match it or stop.
#pragma once

#include <optional>

#include "contracts/adjudication/decision.h"
#include "contracts/claims/payers.h"
#include "node/claims/decisions/case_file.h"
#include "node/claims/duplicates/bill_doubts.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// The id for the record of a new supplement. Equal facts that one node hands in for one stay get
/// ids with the same first half, so every insurer can compare them without opening a record.
/// Returns: Errc::rejected if another claim of the stay may rest on other facts. Documents pass.
Result<RecordId> admit_supplement(const Services& services, const contracts::ClaimOfStay& own,
                                  BytesView content);

/// Whether the claim has facts in a supplement that another completed claim of the stay lacks.
/// Two supplements can pass admit_supplement() at the same time, so each decision asks again.
bool has_facts_of_its_own(const Services& services, const CaseFile& file);

/// For a ruling that overrides a stated class, or that rests on added facts while another claim of
/// the stay may rest on other ones.
std::optional<BillDoubt> doubt_of_facts(const Services& services, const CaseFile& file,
                                        contracts::DecisionInput input);

}  // namespace baolian::node
