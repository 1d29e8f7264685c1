/// The claims of one stay, and the order in which they pay.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "contracts/claims/state.h"
#include "contracts/policies/state.h"
#include "ledger/storage/state_view.h"

namespace baolian::contracts {

struct PayerPlace {
  std::uint16_t rank = 0;
  std::uint32_t first_day = 0;
  /// Of the product's first version, so that a new one moves no insurer back. This and `product`
  /// are zero for a stay from before protocol version 4, which keeps its order.
  TimeMs published_at{};
  ProductId product{};
  PolicyId policy;
  friend auto operator<=>(const PayerPlace&, const PayerPlace&) = default;
};

/// Also for a stay that is not reported yet.
PayerPlace place_of(const ledger::StateReader& state, const EncounterId& stay, const PolicyId& id,
                    const PolicyState& policy, const ProductState& product);
/// nullopt if the claim is never decided, because its product has no content.
std::optional<PayerPlace> place_of(const ledger::StateReader& state, const ClaimState& claim);

struct ClaimOfStay {
  ClaimId id;
  ClaimState claim;
};
/// One for each policy under which the stay has a claim.
std::vector<ClaimOfStay> claims_of_stay(const ledger::StateReader& state, const EncounterId& stay);
/// The claims of the stay that pay, in the order of their places.
std::vector<ClaimOfStay> payers_of(const ledger::StateReader& state, const EncounterId& stay);

/// The claim's payout, if the invoices' balances hold its lines: it is for the newest bill, and no
/// earlier payer has outdated it.
std::optional<PayoutState> current_payout(const ledger::StateReader& state,
                                          const ClaimOfStay& claim);

/// The payers after this claim that have a current payout. None if has_final_payout(), because the
/// decisions of such a claim only add to what is paid.
std::vector<ClaimOfStay> later_payers(const ledger::StateReader& state, const ClaimOfStay& own);

using InvoiceSums = std::map<InvoiceTag, GroupElement>;
/// The sums of the lines of these claims' current payouts.
InvoiceSums current_lines(const ledger::StateReader& state, const std::vector<ClaimOfStay>& claims);

}  // namespace baolian::contracts
