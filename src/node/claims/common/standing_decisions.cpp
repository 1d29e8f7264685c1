#include "node/claims/common/standing_decisions.h"

#include <algorithm>
#include <functional>

#include "claims/decision_sums.h"
#include "crypto/pedersen.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/policy_life.h"
#include "node/runtime/store/posted_openings.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;

/// The invoice is null for what counts only in the policy's total: a kept part, a fixed benefit,
/// and a payout on an earlier version of the bill or whose lines an earlier payer took back.
using VisitPayout = std::function<void(const InvoiceTag*, const BalanceOpening&)>;

/// Visits the payouts of the claim's decisions that stand. Returns false if one is not known here.
bool for_each_payout(const Services& services, const ClaimId& id,
                     const contracts::ClaimState& claim, const VisitPayout& visit) {
  const auto payout = contracts::find_payout(services.state(), id);
  for (std::uint16_t number = payout ? payout->number : 1; number < claim.next_decision; ++number) {
    const auto decision = contracts::find_decision(services.state(), id, number);
    if (!decision) continue;
    const auto kept = find_posted(services.store, services.state(), id, number);
    if (!kept || kept->file.payouts.size() != decision->invoices.size()) return false;
    const bool is_current =
        decision->payload_version == claim.payload.version && !(payout && payout->is_outdated);
    for (std::size_t i = 0; i < decision->invoices.size(); ++i) {
      visit(is_current ? &decision->invoices[i] : nullptr, kept->file.payouts[i]);
    }
    if (const auto& own = kept->file.settlement)
      visit(nullptr, claims::plus(own->kept, own->benefit));
  }
  return true;
}

/// The opening, if it is that of `sum`.
std::optional<BalanceOpening> keep(const Services& services, const GroupElement& sum,
                                   const BalanceOpening& opening) {
  if (!claims::opens(sum, opening)) return std::nullopt;
  services.openings.keep(SumOpenings{{}, {{sum, opening}}});
  return opening;
}

}  // namespace

std::optional<BalanceOpening> open_policy_total(const Services& services, const PolicyId& policy,
                                                const GroupElement& total) {
  BalanceOpening out;
  const auto add = [&](const InvoiceTag*, const BalanceOpening& payout) {
    out.amount += payout.amount;
    out.blinding = crypto::add(out.blinding, payout.blinding);
  };
  const auto is_unknown = [&](const ledger::KeyValue& row) {
    const auto id = keys::last_id<ClaimId>(row.key);
    const auto claim = contracts::find_claim(services.state(), id);
    return claim && claim->policy == policy && !for_each_payout(services, id, *claim, add);
  };
  // Not by the index: this is rare, and a decision cannot wait for the index to be complete.
  const bool is_whole =
      !ledger::find_row(services.state(), keys::insurer_claims(services.self), is_unknown);
  if (!is_whole) return std::nullopt;
  const auto opening_totals = services.store.scan_of(kOpeningTotals, policy);
  for (std::size_t i = 0; opening_totals && i < opening_totals->size(); ++i) {
    if (auto with = keep(services, total, claims::plus(out, (*opening_totals)[i].value)))
      return with;
  }
  return keep(services, total, out);
}

std::optional<BalanceOpening> open_balance(const Services& services, const InvoiceTag& invoice,
                                           const InstitutionId& reporter,
                                           const GroupElement& balance) {
  const ledger::StateReader& state = services.state();
  const auto stands = contracts::find_invoice(state, invoice, reporter);
  if (!stands || stands->balance != balance) return std::nullopt;
  auto out = services.openings.sum(stands->reported);
  if (!out) return std::nullopt;
  const auto subtract = [&](const InvoiceTag* of, const BalanceOpening& payout) {
    if (of == nullptr || *of != invoice) return;
    out->amount -= std::min(out->amount, payout.amount);
    out->blinding = crypto::subtract(out->blinding, payout.blinding);
  };
  for (const auto& [id, claim] : claims::claims_of_stay(state, stands->encounter)) {
    if (!for_each_payout(services, id, claim, subtract)) return std::nullopt;
  }
  return keep(services, balance, *out);
}

std::optional<std::vector<BalanceOpening>> open_payout(const Services& services,
                                                       const ClaimId& claim,
                                                       const contracts::PayoutState& payout) {
  const auto kept = find_posted(services.store, services.state(), claim, payout.number);
  if (kept && kept->file.payouts.size() == payout.lines.size()) return kept->file.payouts;
  std::vector<BalanceOpening> out;
  for (const contracts::InvoicePayout& line : payout.lines) {
    const auto opening = services.openings.sum(line.payout);
    if (!opening) return std::nullopt;
    out.push_back(*opening);
  }
  return out;
}

std::optional<BalanceOpening> without_own_payout(const Services& services,
                                                 const claims::ClaimOfStay& claim,
                                                 const InvoiceTag& invoice,
                                                 BalanceOpening balance) {
  const auto own = claims::current_payout(services.state(), claim);
  if (!own) return balance;
  const auto lines = open_payout(services, claim.id, *own);
  if (!lines) return std::nullopt;
  for (std::size_t i = 0; i < lines->size(); ++i) {
    if (own->lines[i].invoice == invoice) balance = claims::plus(balance, (*lines)[i]);
  }
  return balance;
}

}  // namespace baolian::node
