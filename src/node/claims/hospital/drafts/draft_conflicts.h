/// Which of two bills of a stay is right. Their order of arrival proves nothing, so a person
/// decides unless their content shows it. The functions return the errors of the local store.
#pragma once

#include <optional>
#include <vector>

#include "node/claims/hospital/discharges/bill_gate.h"
#include "node/claims/hospital/drafts/draft_state.h"

namespace baolian::node {

/// A final draft that arrives now.
KeptDraft as_draft(const Services& services, const fhir::Discharge& read);

bool has_same_content(const KeptDraft& one, const KeptDraft& other);

/// Whether `next` provably takes the place of `draft`. Requires: are_of_one_stay().
bool succeeds(const KeptDraft& next, const KeptDraft& draft);

/// The unreported final drafts of the bill's stay that it neither equals nor succeeds.
Result<std::vector<KeptDraft>> conflicting_drafts(const Services& services,
                                                  const ReportedStays& reported,
                                                  const KeptDraft& bill);

Result<std::optional<BillFault>> draft_fault(const Services& services,
                                             const ReportedStays& reported,
                                             const fhir::Discharge& discharge,
                                             const std::optional<EarlierReport>& earlier);

/// For a bill or cancellation that has passed the gate.
Result<void> end_succeeded_drafts(const Services& services, const fhir::Discharge& discharge);

/// The reported stays that the draft would correct.
Result<std::vector<EarlierReport>> reports_of_draft(const Services& services,
                                                    const ReportedStays& reported,
                                                    const KeptDraft& draft);
/// Whether a draft may still change this reported stay.
Result<bool> has_waiting_draft(const Services& services, const ReportedStays& reported,
                               const EncounterId& stay, const std::string& number);

}  // namespace baolian::node
