#include "node/claims/insurer/cases/overpayments.h"

#include <algorithm>

#include "crypto/hash.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/years/policy_years.h"
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {
namespace {

bool stands_with_grant(const Services& services, const ClaimId& claim) {
  const auto payout = contracts::find_payout(services.state(), claim);
  if (!payout) return false;
  const auto amounts = services.openings.amounts(services.state(), claim, payout->number);
  return amounts && amounts->granted;
}

}  // namespace

Result<bool> is_year_replayed(const Services& services, const PolicyId& policy) {
  TRY(const std::vector<PolicyId> policies, policies_of_year(services, policy));
  TRY(const auto indexed, services.store.keys_of(kClaimsOfPolicies, policies));
  return std::ranges::any_of(
      indexed, [&](const auto& row) { return stands_with_grant(services, row.second); });
}

std::uint64_t kept_case_amount(const Services& services, const claims::ClaimRows& rows) {
  const std::uint64_t kept = open_kept_money(services, rows);
  if (kept == 0) return 0;
  const Result<bool> is_replayed = is_year_replayed(services, rows.claim.policy);
  return is_replayed && *is_replayed ? 0 : kept;
}

Result<std::uint64_t> kept_not_owed(const Services& services, const PublicContents& contents,
                                    const ClaimId& id) {
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim) return fail(Errc::not_found, "the claim is not on the chain");
  TRY(const OpenedYear opened, open_policy_year(services, contents, claim->policy));
  const contracts::YearBill* bill = opened.find(id);
  const std::uint64_t kept = bill != nullptr ? bill->decision.kept() : 0;
  return kept - std::min(kept, opened.replayed.overpayment());
}

std::optional<std::pair<ClaimId, PayoutCase>> overpayment_case(
    const contracts::PolicyYear& year, const contracts::YearReplay& replayed,
    std::uint64_t revisions) {
  if (replayed.overpayment() == 0) return std::nullopt;
  const auto most = std::ranges::max_element(year.bills, {}, [&](const contracts::YearBill& one) {
    const std::uint64_t paid = one.decision.payable;
    const std::uint64_t excess = paid - std::min(paid, replayed.steps.at(one.claim).granted());
    return std::tuple(one.decision.kept(), excess, one.claim);
  });
  constexpr auto kKind = PayoutCaseKind::overpayment;
  const Hash cause = crypto::hash_in_domain(
      "case",
      {encode(kKind), most->claim.view(), encode(revisions), encode(replayed.overpayment())});
  return std::pair(most->claim, PayoutCase{kKind, cause, replayed.paid, replayed.granted});
}

}  // namespace baolian::node
