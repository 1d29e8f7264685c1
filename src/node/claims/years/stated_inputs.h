/// Establishes the code map, the lists and the ruling of a decision of engine 5 for an audit.
#pragma once

#include <vector>

#include "node/claims/common/case_file.h"
#include "node/claims/years/cover_history.h"

namespace baolian::node {

/// What choose_map() gave for a decision that was computed between `from` and `to`: `stated` if
/// that is possible. Zeros: no map.
Hash due_map(const Services& services, const PublicContents& contents,
             const contracts::ClaimPayload& bill, const Hash& stated, TimeMs from, TimeMs to);

/// Whether the decision names the map that was due, or the person has lost nothing by another one.
/// Requires: decide_again() has succeeded with this `file`.
Result<bool> does_map_hold(const Services& services, const PublicContents& contents,
                           const CaseFile& file, const contracts::ClaimsDecide& content,
                           const DecisionFile& decided);

/// As do_terms_hold(), for an insurer who lacked a version of a list at no loss to the person.
Result<bool> do_terms_hold_with_due_lists(const Services& services, const PublicContents& contents,
                                          CaseFile file, const contracts::ClaimsDecide& content,
                                          DecisionFile decided);

/// Whether adjusters signed the ruling and the history in `own`, or the decision from which the
/// program carried them. `decided`: the claim's payable decisions in order.
Result<bool> is_ruling_signed(const Services& services, const AuditSources& sources,
                              const contracts::ClaimState& claim,
                              const std::vector<PostedDecision>& decided,
                              const PostedDecision& own);

}  // namespace baolian::node
