#include "node/claims/standing_decisions.h"

#include <algorithm>
#include <functional>

#include "crypto/pedersen.h"
#include "node/store/commitment_openings.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;

using VisitPayout = std::function<void(const InvoiceTag&, const BalanceOpening&)>;

/// Visits the payouts of the claim's decisions that stand. Returns false if one is not known here.
bool for_each_payout(const Services& services, const ClaimId& id,
                     const contracts::ClaimState& claim, const VisitPayout& visit) {
  for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
    const auto decision = contracts::find_decision(services.state(), id, number);
    if (!decision || decision->invoices.empty()) continue;
    const auto kept = services.openings.find(decision->decision);
    if (!kept || kept->file.payouts.size() != decision->invoices.size()) return false;
    for (std::size_t i = 0; i < decision->invoices.size(); ++i) {
      visit(decision->invoices[i], kept->file.payouts[i]);
    }
  }
  return true;
}

/// The opening, if it is that of `sum`.
std::optional<BalanceOpening> keep(const Services& services, const GroupElement& sum,
                                   const BalanceOpening& opening) {
  const auto committed = crypto::pedersen_commit(opening.amount, opening.blinding);
  if (!committed || *committed != sum) return std::nullopt;
  services.openings.keep(SumOpenings{{}, {{sum, opening}}});
  return opening;
}

}  // namespace

std::optional<BalanceOpening> open_policy_total(const Services& services, const PolicyId& policy,
                                                const GroupElement& total) {
  BalanceOpening out;
  bool is_whole = true;
  // Not by the index: this is rare, and a decision cannot wait for the index to be complete.
  ledger::find_row(services.state(), keys::insurer_claims(services.self), [&](const auto& row) {
    const auto id = keys::last_id<ClaimId>(row.key);
    const auto claim = contracts::find_claim(services.state(), id);
    if (!claim || claim->policy != policy) return false;
    is_whole =
        for_each_payout(services, id, *claim, [&](const auto&, const BalanceOpening& payout) {
          out.amount += payout.amount;
          out.blinding = crypto::add(out.blinding, payout.blinding);
        });
    return !is_whole;
  });
  return is_whole ? keep(services, total, out) : std::nullopt;
}

std::optional<BalanceOpening> open_balance(const Services& services, const InvoiceTag& invoice,
                                           const GroupElement& balance) {
  const ledger::StateReader& state = services.state();
  const auto stands = contracts::find_invoice(state, invoice);
  if (!stands || stands->balance != balance) return std::nullopt;
  auto out = services.openings.sum(stands->reported);
  bool is_whole = out.has_value();
  ledger::find_row(
      state, keys::encounter_claims(stands->encounter), [&](const ledger::KeyValue& row) {
        const auto pointer = decode<contracts::ClaimPointer>(row.value);
        const auto claim = pointer ? contracts::find_claim(state, pointer->claim) : std::nullopt;
        if (!claim || !is_whole) return !is_whole;
        is_whole = for_each_payout(services, pointer->claim, *claim,
                                   [&](const InvoiceTag& of, const BalanceOpening& payout) {
                                     if (of != invoice) return;
                                     out->amount -= std::min(out->amount, payout.amount);
                                     out->blinding =
                                         crypto::subtract(out->blinding, payout.blinding);
                                   });
        return false;
      });
  return is_whole ? keep(services, balance, *out) : std::nullopt;
}

}  // namespace baolian::node
