/// A decision and its payment as JSON for the API.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "contracts/adjudication/decision.h"
#include "node/base/services.h"
#include "node/claims/payment_outbox.h"

namespace baolian::node {

nlohmann::json claim_json(const ledger::StateReader& state, const ClaimId& id,
                          const contracts::ClaimState& claim);
nlohmann::json decision_json(const contracts::Decision& decision);

/// Adds when the decision was posted and which adjusters signed it. None: the program decided.
void add_deciders(nlohmann::json& decision, const PostedDecision& posted);

nlohmann::json payment_json(const PaymentOrder& order, bool with_amount);

}  // namespace baolian::node
