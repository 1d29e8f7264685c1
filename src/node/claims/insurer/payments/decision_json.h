/// A decision and its payment as JSON for the API.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "contracts/adjudication/decision.h"
#include "node/claims/insurer/payments/payment_outbox.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {

namespace v1 {
struct Claim;
struct Payout;
struct ShownAmounts;
}  // namespace v1

v1::Claim claim_answer(const Services& services, const ClaimId& id,
                       const contracts::ClaimState& claim);
v1::Payout payout_answer(const DecisionAmounts& amounts);
v1::Payout payout_answer(const contracts::Decision& decision, PayeeKind payee);
DecisionAmounts decided_amounts(const contracts::Decision& decision, PayeeKind payee);
/// The whole payout, the difference that moves, the kept part, the bill's version and the payee.
nlohmann::json payout_change_json(const DecisionAmounts& amounts, std::uint32_t bill_version);
nlohmann::json payout_change_json(const contracts::Decision& decision, std::uint32_t bill_version,
                                  PayeeKind payee);
PayeeKind payee_in(const contracts::ClaimsDecide& content);
/// `content`: the operation that commits to the decision.
v1::ShownAmounts amounts_answer(const contracts::Decision& decision,
                                const contracts::ClaimsDecide& content);
/// The same with the outcome.
nlohmann::json decision_json(const contracts::Decision& decision,
                             const contracts::ClaimsDecide& content);

/// Adds when the decision was posted and which adjusters signed it. None: the program decided.
void add_deciders(nlohmann::json& decision, const PostedDecision& posted);

/// `Claim.unpaid`.
std::optional<std::string> unpaid_word(const Services& services, const ClaimId& id,
                                       const contracts::ClaimState& claim);

nlohmann::json payment_json(const PaymentOrder& order, bool with_amount);

}  // namespace baolian::node
