/// An opened claim as JSON. All of it may be shown only after a recorded access.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "node/claims/common/case_file.h"

namespace baolian::node::desk {

nlohmann::json amount_or_null(const std::optional<std::uint64_t>& amount);
/// What basic insurance, serious-illness insurance, aid and other funds paid.
std::uint64_t paid_by_public_funds(const contracts::ClaimPayload& bill);

/// The bill with the lines and classes of its supplements.
nlohmann::json bill_json(const CaseFile& file);
nlohmann::json terms_json(const contracts::Product& product);
/// As POST /v1/claims/{id}/proposal takes it.
nlohmann::json ruling_json(const contracts::Ruling& ruling);
/// Expense and payout by liability.
nlohmann::json lines_json(const contracts::Decision& decision);
/// What a decision pays, and who bears the rest of the bill. `input`: from which it was made. If
/// that was an earlier version of the bill, `input` counts only for its ruling.
nlohmann::json payout_json(const CaseFile& file, const contracts::DecisionInput& input,
                           const contracts::Decision& decision, std::uint32_t bill_version,
                           contracts::PayeeKind payee);

}  // namespace baolian::node::desk
