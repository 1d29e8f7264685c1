#include "node/claims/years/policy_years.h"

#include <algorithm>

#include "claims/claim_rows.h"
#include "claims/decision_sums.h"
#include "crypto/hash.h"
#include "node/claims/common/standing_decisions.h"
#include "node/claims/years/families.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/enrolled_policies.h"
#include "node/runtime/store/policy_life.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using contracts::Accumulators;

Error year_has_changed() { return fail(Errc::busy, "the policy year has just changed"); }

Error year_lacks_openings() {
  return fail(Errc::not_found,
              "rows of local/ are missing that open what this policy paid so far; see the warnings "
              "of 'baolian node status'");
}

/// Adds the claim's standing decision to the year, if it has one. `number`: another one instead.
Result<void> add_year_bill(const Services& services, const claims::ClaimOfStay& one,
                           BillTerms& terms, const OpenedYear& before, OpenedYear& out,
                           std::uint16_t number = 0) {
  const auto payout = contracts::find_payout(services.state(), one.id);
  if (!payout) return ok();
  if (number == 0) number = payout->number;
  if (const auto known = before.standing.find(one.id);
      known != before.standing.end() && known->second.number == number) {
    out.year.bills.push_back(*before.find(one.id));
    out.standing.insert(*known);
    return ok();
  }
  const auto decided = contracts::find_decision(services.state(), one.id, number);
  if (!decided) return year_has_changed();
  TRY(KeptDecision kept, services.openings.find(decided->decision));
  if (!kept.file.settlement) return year_lacks_openings();
  TRY(auto decision, decode<contracts::Decision>(kept.file.decision));
  const auto& grant = kept.file.settlement->facts.grant;
  auto order = grant ? grant->order : claims::order_by_trace(decision, one.claim.encounter);
  out.year.bills.push_back({one.id, std::move(order), terms.of(decision), std::move(decision),
                            std::move(kept.file.standings),
                            grant ? grant->stay_expenses : Accumulators{}});
  out.standing[one.id] = {one.claim.policy, number, decided->decided_at,
                          *std::move(kept.file.settlement),
                          kept.file.ruling && limits_expense(*kept.file.ruling)};
  return ok();
}

/// What remains of a policy's total without the payouts of these claims.
Result<BalanceOpening> total_without(const Services& services, BalanceOpening total,
                                     const std::vector<claims::ClaimOfStay>& listed,
                                     const OpenedYear& before, OpenedYear& out) {
  for (const claims::ClaimOfStay& one : listed) {
    const auto payout = contracts::find_payout(services.state(), one.id);
    for (std::uint16_t number = payout ? payout->number : 1; number < one.claim.next_decision;
         ++number) {
      const auto decided = contracts::find_decision(services.state(), one.id, number);
      if (!decided) continue;
      const auto known = before.payouts.find(decided->decision);
      const auto paid = known != before.payouts.end()
                            ? known->second
                            : services.openings.opened_payout(decided->decision);
      if (!paid) return year_lacks_openings();
      out.payouts.emplace(decided->decision, *paid);
      total = claims::minus(total, *paid);
    }
  }
  return total;
}

/// The index can lag. It is whole if its claims explain the total with its blinding factor, which
/// also a payout of 0 changes. Otherwise all claims of the insurer are read.
Result<std::vector<claims::ClaimOfStay>> all_claims_under(const Services& services,
                                                          const PolicyId& policy,
                                                          const claims::OpenedSum& total,
                                                          const OpenedYear& before,
                                                          OpenedYear& year) {
  std::vector<claims::ClaimOfStay> out;
  const auto add = [&](const ClaimId& id) {
    auto claim = contracts::find_claim(services.state(), id);
    if (claim && claim->policy == policy) out.push_back({id, *std::move(claim)});
  };
  TRY(const auto indexed, services.store.keys_of(kClaimsOfPolicies, {policy}));
  for (const auto& key : indexed) add(key.second);
  TRY(const BalanceOpening rest, total_without(services, total.opening, out, before, year));
  if (rest == BalanceOpening{}) return out;
  TRY(const auto balances, services.store.scan_of(kOpeningTotals, policy));
  if (std::ranges::any_of(balances, [&](const auto& row) { return row.value == rest; })) return out;
  if (claims::total_of(services.state(), policy) != total.sum) return year_has_changed();
  out.clear();
  ledger::for_each_row(
      services.state(), contracts::keys::insurer_claims(services.self),
      [&](const ledger::KeyValue& row) { add(contracts::keys::last_id<ClaimId>(row.key)); });
  return out;
}

/// No decision of engine 5 changes these.
Result<Accumulators> accumulators_on_chain(const Services& services, const PolicyId& policy,
                                           const contracts::Product& product) {
  std::vector<std::uint16_t> ids;
  for (const auto& group : product.groups) {
    ids.push_back(contracts::group_accumulator(group.id));
    ids.push_back(contracts::pre_existing_accumulator(group.id));
  }
  for (const auto& one : product.liabilities)
    ids.push_back(contracts::liability_accumulator(one.id));
  Accumulators out;
  for (const std::uint16_t id : ids) {
    const auto stands = ledger::read_as<contracts::AccumulatorState>(
        services.state(), contracts::keys::accumulator(policy, id));
    if (!stands) continue;
    const auto opening = services.openings.accumulator(stands->amount);
    if (!opening) return year_lacks_openings();
    out.set(id, opening->amount);
  }
  return out;
}

/// The chain's accumulators still hold the claim's last decision of engine 4.
Result<Accumulators> without_engine_4(const Services& services, Accumulators sums,
                                      const ClaimId& claim, std::uint16_t number) {
  while (number != 0 && !sums.values.empty()) {
    const auto decided = contracts::find_decision(services.state(), claim, number);
    if (!decided || !decided->settled) break;
    TRY(const KeptDecision kept, services.openings.find(decided->decision));
    TRY(const auto decision, decode<contracts::Decision>(kept.file.decision));
    if (decision.engine < 5) return contracts::without(std::move(sums), decision);
    number = decided->settled->replaces;
  }
  return sums;
}

/// Adds the policy's bills to the year. Returns what it has counted besides them.
Result<Accumulators> add_policy_bills(const Services& services, const PublicContents& contents,
                                      const PolicyId& policy, const OpenedYear& before,
                                      OpenedYear& out) {
  const GroupElement total = claims::total_of(services.state(), policy);
  if (total.is_zero()) return Accumulators{};
  auto opened = services.openings.sum(total);
  if (!opened) opened = open_policy_total(services, policy, total);
  if (!opened) return year_lacks_openings();
  TRY(const auto all, all_claims_under(services, policy, {total, *opened}, before, out));
  TRY(BillTerms terms, class_terms_of(services, contents, policy));
  TRY(Accumulators sums, accumulators_on_chain(services, policy, terms.of_class()));
  std::uint64_t paid = opened->amount;
  for (const claims::ClaimOfStay& one : all) {
    TRY(add_year_bill(services, one, terms, before, out));
    if (!out.standing.contains(one.id)) continue;
    paid -= out.year.bills.back().decision.payable;
    TRY(sums, without_engine_4(services, std::move(sums), one.id, out.standing.at(one.id).number));
  }
  sums.total_paid = paid;
  return sums;
}

/// Opening balances of a policy that continues a year carry the sums of its earlier policies over,
/// so only what exceeds these counts.
Result<void> add_policy_to_year(const Services& services, const PublicContents& contents,
                                const PolicyId& policy, const OpenedYear& before, OpenedYear& out) {
  Accumulators carried;
  if (policy != out.policies.front()) {
    TRY(const auto balances, services.store.keys_of(kOpeningTotals, {policy}));
    if (!balances.empty()) {
      TRY(const contracts::YearReplay earlier, contracts::replay(out.year));
      carried = earlier.sums;
    }
  }
  TRY(const Accumulators own, add_policy_bills(services, contents, policy, before, out));
  Accumulators& sums = out.year.opening;
  sums.total_paid += own.total_paid - std::min(own.total_paid, carried.total_paid);
  for (const auto& one : own.values) {
    const std::uint64_t more = one.amount - std::min(one.amount, carried.value(one.id));
    if (more > 0) sums.set(one.id, sums.value(one.id) + more);
  }
  return ok();
}

Result<void> add_relatives(const Services& services, const PublicContents& contents,
                           OpenedYear& out) {
  TRY(out.family, policies_of_relatives(services, out.policies));
  if (!services.store.has(kEnrolledPolicies, out.policies.front())) {
    const auto terms = class_terms_of(services, contents, out.policies.front());
    out.may_lack_family = terms && terms->of_class().has_family_deductible();
  }
  if (out.family.empty()) return ok();
  if (out.family.size() > contracts::kFamilyPoliciesMax)
    return fail(Errc::limit_exceeded, "the family has more than 64 policies");
  TRY(const BillTerms terms, class_terms_of(services, contents, out.policies.front()));
  for (const PolicyId& policy : out.family) {
    OpenedYear theirs;
    TRY(theirs.year.opening, add_policy_bills(services, contents, policy, {}, theirs));
    out.year.family.append_range(contracts::family_expenses(terms.of_class(), theirs.year));
    for (const auto& [claim, one] : theirs.standing)
      out.family_decided_at = std::max(out.family_decided_at, one.decided_at);
  }
  return ok();
}

}  // namespace

Result<BillTerms> class_terms_of(const Services& services, const PublicContents& contents,
                                 const PolicyId& id) {
  const auto policy = contracts::find_policy(services.state(), id);
  const auto row =
      policy ? contracts::find_product(services.state(), policy->product, policy->product_version)
             : std::nullopt;
  if (!row) return fail(Errc::not_found, "the policy is not on the chain");
  TRY(const contracts::Product product, contents.product(row->content));
  return BillTerms(product, policy->premium_class);
}

const contracts::YearBill* OpenedYear::find(const ClaimId& claim) const {
  const auto found = std::ranges::find(year.bills, claim, &contracts::YearBill::claim);
  return found == year.bills.end() ? nullptr : &*found;
}

Result<claims::CoverPeriods> cover_periods_of(const Services& services, const PolicyId& policy) {
  const auto own = contracts::find_policy(services.state(), policy);
  if (!own) return fail(Errc::not_found, "the policy is not on the chain");
  TRY(const auto all, policies_of_same_person(services, policy));
  claims::CoverPeriods out;
  for (const auto& [id, one] : all) {
    if (one.product != own->product) continue;
    out.push_back(claims::cover_period(services.state(), id, one));
    TRY(const auto enrolled, services.store.get(kEnrolledPolicies, id));
    if (enrolled) out.back().number = enrolled->person;
  }
  return out;
}

bool limits_expense(const contracts::Ruling& ruling) {
  return ruling.verdict == contracts::ReviewDecision::decline ||
         ruling.entries != contracts::RulingEntries{};
}

Hash cover_fingerprint(const Services& services, const claims::CoverPeriods& periods) {
  Bytes all;
  for (const claims::CoverPeriod& one : periods) {
    append(all, encode(one.policy));
    if (one.last_day_set_at != TimeMs{}) append(all, encode(one.last_day_set_at));
    append(all, claims::total_of(services.state(), one.id).view());
  }
  return crypto::hash_in_domain("cover", {all});
}

Result<Hash> year_fingerprint(const Services& services, const claims::CoverPeriods& periods,
                              const PolicyId& policy) {
  Hash out = cover_fingerprint(services, periods);
  TRY(const auto family, policies_of_relatives(services, claims::year_of(periods, policy)));
  for (const PolicyId& one : family) {
    const GroupElement total = claims::total_of(services.state(), one);
    out = crypto::hash_in_domain("family", {out.view(), total.view()});
  }
  return out;
}

Result<std::vector<PolicyId>> policies_of_year(const Services& services, const PolicyId& policy) {
  TRY(claims::CoverPeriods periods, cover_periods_of(services, policy));
  return claims::year_of(std::move(periods), policy);
}

Result<std::optional<contracts::YearBill>> open_year_bill(const Services& services,
                                                          const PublicContents& contents,
                                                          const ClaimId& id, std::uint16_t number) {
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim) return fail(Errc::not_found, "the claim is not on the chain");
  TRY(BillTerms terms, class_terms_of(services, contents, claim->policy));
  OpenedYear out;
  TRY(add_year_bill(services, {id, *claim}, terms, {}, out, number));
  if (out.year.bills.empty()) return std::optional<contracts::YearBill>();
  return std::optional(std::move(out.year.bills.front()));
}

Result<OpenedYear> open_policy_year(const Services& services, const PublicContents& contents,
                                    const PolicyId& policy) {
  TRY(const claims::CoverPeriods periods, cover_periods_of(services, policy));
  TRY(const Hash fingerprint, year_fingerprint(services, periods, policy));
  return open_policy_year(services, contents, policy, periods, fingerprint);
}

Result<OpenedYear> open_policy_year(const Services& services, const PublicContents& contents,
                                    const PolicyId& policy, const claims::CoverPeriods& periods,
                                    const Hash& fingerprint, const OpenedYear& before) {
  OpenedYear out;
  out.policies = claims::year_of(periods, policy);
  constexpr std::size_t kPoliciesMax = 64;  // of GrantFacts
  if (out.policies.size() > kPoliciesMax)
    return fail(Errc::limit_exceeded, "the policy year has more than 64 policies");
  for (const PolicyId& one : out.policies)
    TRY(add_policy_to_year(services, contents, one, before, out));
  TRY(add_relatives(services, contents, out));
  TRY(const Hash now, year_fingerprint(services, periods, policy));
  if (now != fingerprint) return year_has_changed();
  std::ranges::sort(out.year.bills, {}, &contracts::YearBill::order);
  TRY(out.replayed, contracts::replay(out.year));
  return out;
}

}  // namespace baolian::node
