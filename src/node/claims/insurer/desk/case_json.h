/// An opened claim in answers. All of it may be shown only after a recorded access.
#pragma once

#include "node/claims/common/case_file.h"
#include "node/claims/insurer/desk/desk_answers.h"

namespace baolian::node::desk {

/// What basic insurance, serious-illness insurance, aid and other funds paid.
std::uint64_t paid_by_public_funds(const contracts::ClaimPayload& bill);

/// The bill with the lines and classes of its supplements.
v1::BillFacts bill_facts_answer(const contracts::ClaimPayload& bill);
v1::CaseBill bill_answer(const CaseFile& file);
v1::CaseTerms terms_answer(const contracts::Product& product);
/// As POST /v1/claims/{id}/proposal takes it.
v1::ShownRuling ruling_answer(const contracts::Ruling& ruling);
/// Expense and payout by liability.
std::vector<v1::LiabilityPayout> liability_payouts(const contracts::Decision& decision);
/// What a decision pays, and who bears the rest of the bill. `input`: from which it was made. If
/// that was an earlier version of the bill, `input` counts only for its ruling.
v1::CasePayout case_payout(const CaseFile& file, const contracts::DecisionInput& input,
                           const contracts::Decision& decision, std::uint32_t bill_version,
                           contracts::PayeeKind payee);

}  // namespace baolian::node::desk
