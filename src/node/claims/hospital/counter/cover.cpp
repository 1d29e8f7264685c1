#include "node/claims/hospital/counter/cover.h"

#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/membership/membership.h"
#include "contracts/policies/policies.h"
#include "node/runtime/base/attested_consents.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

/// Whether this counter took a consent for a stay that may include the day: one that is not
/// reported yet, or one of that month.
bool has_consent_for_one_stay(const Services& services, const CoveringPolicy& cover,
                              std::uint32_t day) {
  const ledger::StateReader& state = services.state();
  bool out = false;
  services.consents.for_each(cover.policy.subject, [&](const contracts::ConsentState& consent) {
    if (!consent.terms.encounter || consent.submitted_by != services.self ||
        !covers_bills(consent, services.self, std::max(services.clock(), consent.attested_at)) ||
        !contracts::serves_policy(state, consent, cover.id, cover.policy))
      return;
    const auto stay = contracts::find_encounter(state, *consent.terms.encounter);
    out |= !stay || (contracts::first_day_of_month(stay->first_month) <= day &&
                     day < contracts::first_day_of_month(stay->last_month + 1U));
  });
  return out;
}

/// What the clerk can mend comes first.
CoverState cover_state(const Services& services, const Payer& payer, const UnfiledEncounter& stay) {
  const std::uint32_t day = stay.admitted_day;
  if (!payer.cover.has_consent) {
    return stay.encounter.is_zero() && has_consent_for_one_stay(services, payer.cover, day)
               ? CoverState::consent_for_one_stay
               : CoverState::consent_missing;
  }
  const auto is_by_person = [](const contracts::Liability& one) {
    return one.decider == contracts::Decider::person;
  };
  if (!payer.cover.may_program_read || payer.content.is_zero() || day < payer.days.enrolled_day ||
      (payer.product && std::ranges::all_of(payer.product->liabilities, is_by_person))) {
    return CoverState::person_decides;
  }
  const InstitutionId& insurer = payer.cover.policy.insurer();
  if (insurer == services.self) return CoverState::person_decides;  // it gets a case, and no claim
  return contracts::may_act(contracts::standing_of(services.state(), insurer)) &&
                 services.readiness.since(insurer)
             ? CoverState::ready
             : CoverState::insurer_offline;
}

}  // namespace

std::vector<Payer> find_payers(const Services& services, const PublicContents& contents,
                               const UnfiledEncounter& stay) {
  std::vector<Payer> out;
  for (const CoveringPolicy& one : covering_policies(services, stay)) {
    const contracts::PolicyState& policy = one.policy;
    const auto terms =
        contracts::find_product(services.state(), policy.product, policy.product_version);
    if (!terms) continue;
    Payer& payer = out.emplace_back();
    payer.cover = one;
    payer.insurer_name = institution_name(services.state(), policy.insurer());
    payer.place = contracts::place_of(services.state(), stay.encounter, one.id, policy, *terms);
    payer.content = terms->content;
    if (auto product = contents.product(terms->content)) payer.product = *std::move(product);
    payer.days = {policy.from_day, policy.to_day,
                  contracts::civil_day(policy.enrolled_at, services.genesis.utc_offset_minutes)};
  }
  std::ranges::sort(out, {}, &Payer::place);
  return out;
}

Cover cover_of(const Services& services, const PublicContents& contents,
               const UnfiledEncounter& stay) {
  Cover out;
  for (const Payer& payer : find_payers(services, contents, stay)) {
    const auto name = payer.product ? payer.product->name : contracts::BothLanguages{};
    out.policies.push_back({payer.cover.id, payer.cover.policy.insurer(), payer.insurer_name,
                            name.zh, name.en, contracts::civil_date_text(payer.days.from_day),
                            contracts::civil_date_text(payer.days.to_day),
                            cover_state(services, payer, stay)});
  }
  for (const PolicyId& id : pending_policies(services, stay)) {
    const auto policy = *contracts::find_policy(services.state(), id);
    const auto terms =
        contracts::find_product(services.state(), policy.product, policy.product_version);
    const auto product = contents.product(terms ? terms->content : Hash{});
    const auto name = product ? product->name : contracts::BothLanguages{};
    out.policies.push_back(
        {id, policy.insurer(), institution_name(services.state(), policy.insurer()), name.zh,
         name.en, contracts::civil_date_text(policy.from_day),
         contracts::civil_date_text(policy.to_day), CoverState::premium_pending});
  }
  return out;
}

}  // namespace baolian::node
