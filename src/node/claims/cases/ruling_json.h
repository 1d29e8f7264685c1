/// An adjuster's ruling in a request, and the proposals that follow from rulings.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>

#include "contracts/adjudication/bill.h"
#include "node/claims/decisions/pending_decisions.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node {

struct BillDoubt;
struct Proposal;

Fields ruling_fields();
/// Reads {"verdict", "reason"} and the optional entries "item_classes" [{"item", "class"}],
/// "refused_items" [{"item", "reason"}] and "expenses" [{"liability", "amount_fen"}]. Items count
/// from 0. Requires: the route declares the entries as lists of objects.
/// Returns: Errc::bad_argument with the wrong member.
Result<contracts::Ruling> read_ruling(const nlohmann::json& body);
/// For claims::DiagnosisChoice.
std::vector<std::string> chosen_diagnoses(const nlohmann::json& body);

// In review_routes.cpp.
nlohmann::json bill_doubts_json(const std::vector<BillDoubt>& doubts);
Result<std::string> proposal_answer(const ApiCall& call, const ClaimId& id,
                                    const Proposal& proposal);
/// The signed proposals for the decision that the claim waits for, by content hash. It omits a
/// proposal whose bill or balances have changed, because approve() would refuse it.
std::map<Hash, SignedProposal> open_proposals(const Services& services,
                                              const PendingDecisions& pending, const ClaimId& id,
                                              const contracts::ClaimState& claim);
std::vector<MemberId> signers_of(const Services& services, const SignedProposal& proposal);

}  // namespace baolian::node
