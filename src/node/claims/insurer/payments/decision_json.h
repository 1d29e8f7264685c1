/// A decision and its payment in the answers of the API.
#pragma once

#include "contracts/adjudication/decision.h"
#include "node/claims/insurer/payments/payment_outbox.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {

namespace v1 {
struct AppliedTerm;
struct Claim;
struct Deciders;
struct Payout;
struct ShownAmounts;
struct ShownPayment;
}  // namespace v1

v1::Claim claim_answer(const Services& services, const ClaimId& id,
                       const contracts::ClaimState& claim);
v1::Payout payout_answer(const DecisionAmounts& amounts);
v1::Payout payout_answer(const contracts::Decision& decision, PayeeKind payee);
DecisionAmounts decided_amounts(const contracts::Decision& decision, PayeeKind payee);
PayeeKind payee_in(const contracts::ClaimsDecide& content);
/// `content`: the operation that commits to the decision.
v1::ShownAmounts amounts_answer(const contracts::Decision& decision,
                                const contracts::ClaimsDecide& content);
/// The cases of the groups with an expense, and the sublimits that cut something; nullopt: none.
std::optional<std::vector<v1::AppliedTerm>> applied_terms(const contracts::Product& published,
                                                          const contracts::Decision& decision);
/// As FACT=VALUE; nullopt: none.
std::optional<std::vector<std::string>> facts_answer(const contracts::FactValues& facts);
v1::Deciders deciders_of(const PostedDecision& posted);

/// `Claim.unpaid`.
std::optional<std::string> unpaid_word(const Services& services, const ClaimId& id,
                                       const contracts::ClaimState& claim);

v1::ShownPayment payment_answer(const PaymentOrder& order, bool with_amount);

}  // namespace baolian::node
