/// Opens sums that no decision left behind: after a decision was voided, the chain subtracts its
/// payouts from the present sums, which later decisions may have changed. What a policy paid is the
/// sum of the payouts of all decisions that stand, and an invoice's balance is its amount less
/// those.
#pragma once

#include <optional>

#include "node/base/decision_file.h"
#include "node/base/services.h"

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

}  // namespace baolian::node
