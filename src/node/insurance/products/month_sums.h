/// Finds what opens the sum of a product's payouts. A report is given only if it opens the
/// commitments on the chain, so lost or wrong openings never lead to a wrong one.
#pragma once

#include <functional>
#include <optional>

#include "claims/decision_sums.h"
#include "contracts/products/figures.h"
#include "ledger/storage/state_view.h"

namespace baolian::node {

/// The whole payout of a decision; nullopt if its openings are not here.
using OpenPayout = std::function<std::optional<contracts::BalanceOpening>(const Commitment&)>;

/// The first months up to `last` that are not opened and together have 10 payouts and no negative
/// sum. nullopt: they wait for a further month. A decision that joins the sum and leaves it again
/// within these months needs no opening. Returns: Errc::not_found if one is missing.
Result<std::optional<contracts::MonthReport>> next_month_report(const ledger::StateReader& state,
                                                                const ProductId& product,
                                                                std::uint16_t last,
                                                                const OpenPayout& open);

}  // namespace baolian::node
