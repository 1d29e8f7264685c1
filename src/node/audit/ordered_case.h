/// Opens a claim's bill for a regulator under an order. Two persons have requested it earlier; it
/// is opened in the name of the member who asks. Each opening is recorded and certified first.
#pragma once

#include "node/claims/common/case_file.h"
#include "node/runtime/store/audit_questions.h"

namespace baolian::node {

/// Reads the bill and those supplementary records that are stored here.
/// Returns: Errc::not_found if the bill was not requested or has not arrived; Errc::rejected with
/// the chain's reason if the member may not read it; the errors of the vault and the submitter.
Result<CaseFile> open_ordered_case(const Services& services, const PublicContents& contents,
                                   const contracts::MemberState& member, const ClaimId& id);

/// One version of a claim's bill alone. Returns: the same.
Result<contracts::ClaimPayload> open_ordered_bill(const Services& services,
                                                  const contracts::MemberState& member,
                                                  const ClaimId& id,
                                                  const contracts::RecordRef& bill);

/// As case_as_decided(), under the same order. Returns: Errc::not_found if that version of the bill
/// has not arrived; the errors above.
Result<CaseFile> ordered_case_as_decided(const Services& services, const PublicContents& contents,
                                         const contracts::MemberState& member, CaseFile file,
                                         const DecisionFile& decided);

}  // namespace baolian::node
