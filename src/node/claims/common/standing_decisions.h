/// Opens sums that no decision left behind: after a decision was voided, the chain subtracts its
/// payouts from the present sums, which later decisions may have changed. What a policy paid is the
/// sum of the payouts of all decisions that stand, and an invoice's balance is its amount less
/// those.
#pragma once

#include <optional>

#include "claims/claim_rows.h"
#include "node/runtime/base/decision_file.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Opens what a policy of this insurer paid, and keeps the opening. Reads all claims of the
/// insurer. nullopt: a payout is not known here.
std::optional<BalanceOpening> open_policy_total(const Services& services, const PolicyId& policy,
                                                const GroupElement& total);
/// Opens what remains of an invoice, and keeps the opening. nullopt: the invoice has another
/// balance, or its amount or a payout is not known here.
std::optional<BalanceOpening> open_balance(const Services& services, const InvoiceTag& invoice,
                                           const InstitutionId& reporter,
                                           const GroupElement& balance);

/// Opens the lines of the payout that stands for a claim, as far as this node decided,
/// countersigned or was told them.
std::optional<std::vector<BalanceOpening>> open_payout(const Services& services,
                                                       const ClaimId& claim,
                                                       const contracts::PayoutState& payout);

/// Opens claims::balance_before() from the opening of the invoice's balance.
std::optional<BalanceOpening> without_own_payout(const Services& services,
                                                 const claims::ClaimOfStay& claim,
                                                 const InvoiceTag& invoice, BalanceOpening balance);

}  // namespace baolian::node
