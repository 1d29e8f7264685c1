#include "contracts/claims/payers.h"

#include <algorithm>

#include "contracts/rules.h"
#include "contracts/state.h"
#include "crypto/pedersen.h"

namespace baolian::contracts {

using ledger::StateReader;

namespace {

bool is_ordered_by_products(const StateReader& state, const EncounterId& stay) {
  const auto chain = ledger::read_as<ChainRules>(state, keys::rules());
  if (!chain || !Rules{chain->contracts_version}.orders_payers_by_product) return false;
  const auto report = chain->upgraded_at == TimeMs{} ? std::nullopt : find_encounter(state, stay);
  return !report || report->reported_at >= chain->upgraded_at;
}

}  // namespace

PayerPlace place_of(const StateReader& state, const EncounterId& stay, const PolicyId& id,
                    const PolicyState& policy, const ProductState& product) {
  PayerPlace out{.rank = product.payer_rank, .first_day = policy.from_day, .policy = id};
  if (!is_ordered_by_products(state, stay)) return out;
  const auto first =
      policy.product_version == 1 ? std::nullopt : find_product(state, policy.product, 1);
  out.published_at = first ? first->registered_at : product.registered_at;
  out.product = policy.product;
  return out;
}

std::optional<PayerPlace> place_of(const StateReader& state, const ClaimState& claim) {
  const auto product = find_product(state, claim.product, claim.product_version);
  const auto policy = find_policy(state, claim.policy);
  if (!product || product->content.is_zero() || !policy) return std::nullopt;
  return place_of(state, claim.encounter, claim.policy, *policy, *product);
}

std::vector<ClaimOfStay> claims_of_stay(const StateReader& state, const EncounterId& stay) {
  std::vector<ClaimOfStay> out;
  ledger::for_each_row(state, keys::encounter_claims(stay), [&](const ledger::KeyValue& row) {
    const auto pointer = decode<ClaimPointer>(row.value);
    auto claim = pointer ? find_claim(state, pointer->claim) : std::nullopt;
    if (claim) out.push_back({pointer->claim, *std::move(claim)});
  });
  return out;
}

std::vector<ClaimOfStay> payers_of(const StateReader& state, const EncounterId& stay) {
  std::map<PayerPlace, ClaimOfStay> by_place;
  for (ClaimOfStay& one : claims_of_stay(state, stay)) {
    const auto place = place_of(state, one.claim);
    if (place && !is_over(one.claim.phase)) by_place.emplace(*place, std::move(one));
  }
  std::vector<ClaimOfStay> out;
  out.reserve(by_place.size());
  for (auto& [place, one] : by_place) out.push_back(std::move(one));
  return out;
}

std::optional<PayoutState> current_payout(const StateReader& state, const ClaimOfStay& claim) {
  auto out = find_payout(state, claim.id);
  return out && out->is_current(claim.claim) ? out : std::nullopt;
}

std::vector<ClaimOfStay> later_payers(const StateReader& state, const ClaimOfStay& own) {
  if (has_final_payout(state, own.id, own.claim)) return {};
  std::vector<ClaimOfStay> out = payers_of(state, own.claim.encounter);
  out.erase(out.begin(), std::ranges::find(out, own.id, &ClaimOfStay::id));
  std::erase_if(
      out, [&](const ClaimOfStay& one) { return one.id == own.id || !current_payout(state, one); });
  return out;
}

InvoiceSums current_lines(const StateReader& state, const std::vector<ClaimOfStay>& claims) {
  InvoiceSums out;
  for (const ClaimOfStay& claim : claims) {
    const auto payout = current_payout(state, claim);
    if (!payout) continue;
    for (const InvoicePayout& line : payout->lines) {
      const auto [sum, is_first] = out.emplace(line.invoice, line.payout);
      if (!is_first) sum->second = *crypto::add(sum->second, line.payout);
    }
  }
  return out;
}

}  // namespace baolian::contracts
