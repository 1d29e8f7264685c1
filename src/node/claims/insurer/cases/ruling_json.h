/// An adjuster's ruling in a request, and the proposals that follow from rulings.
#pragma once

#include <map>

#include "contracts/adjudication/bill.h"
#include "node/claims/insurer/decisions/pending_decisions.h"
#include "node/claims/insurer/desk/claims_api.h"

namespace baolian::node {

struct BillDoubt;
struct Proposal;

/// Returns: Errc::bad_argument with the wrong member.
Result<contracts::Ruling> read_ruling(const v1::RulingInput& in);

// In review_routes.cpp.
std::vector<v1::ShownDoubt> shown_doubts(const std::vector<BillDoubt>& doubts);
Result<v1::ProposedDecision> proposal_answer(const ApiCall& call, const ClaimId& id,
                                             const Proposal& proposal, bool with_bill);
/// The signed proposals for the decision that the claim waits for, by content hash. It omits a
/// proposal whose bill or balances have changed, because approve() would refuse it.
std::map<Hash, SignedProposal> open_proposals(const Services& services,
                                              const PendingDecisions& pending, const ClaimId& id,
                                              const contracts::ClaimState& claim);
std::vector<MemberId> signers_of(const Services& services, const SignedProposal& proposal);

}  // namespace baolian::node
