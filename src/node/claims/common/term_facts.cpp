#include "node/claims/common/term_facts.h"

#include <algorithm>
#include <map>

#include "claims/cover_years.h"
#include "contracts/adjudication/terms.h"
#include "contracts/calendar.h"
#include "contracts/parameters.h"
#include "crypto/signing.h"
#include "node/persons/pseudonyms/policy_days.h"
#include "node/persons/pseudonyms/proven_numbers.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_access.h"
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {
namespace {

using contracts::CatalogState;
using contracts::TermFacts;
using contracts::UsedList;

std::uint32_t service_day(const contracts::Product& product, const contracts::ClaimPayload& bill) {
  return product.cover_basis == contracts::CoverBasis::admission ? bill.admitted_day
                                                                 : bill.discharged_day;
}

/// The number of the newest version when that day began, so that no publisher has seen the bill; 1
/// if there was none.
std::uint32_t version_on(const Services& services, const std::vector<CatalogState>& versions,
                         std::uint32_t day) {
  const auto is_published = [&](const CatalogState& one) {
    return contracts::civil_day(one.published_at, services.genesis.utc_offset_minutes) < day;
  };
  const auto count = static_cast<std::uint32_t>(std::ranges::count_if(versions, is_published));
  return versions.empty() ? 0 : std::max(count, 1U);
}

/// Null if it is not here, or is not what the chain says.
std::shared_ptr<const contracts::CodeList> usable_list(const PublicContents& contents,
                                                       const CatalogState& version) {
  const auto list = contents.list(version.content);
  return list && (*list)->kind == version.kind ? *list : nullptr;
}

/// The version that is due on this day; nullopt while it is missing.
std::optional<UsedList> list_on(const Services& services, const PublicContents& contents,
                                const CatalogId& id, std::uint32_t day) {
  const std::vector<CatalogState> versions = catalog_versions(services.state(), id);
  const std::uint32_t number = version_on(services, versions, day);
  auto list = number > 0 ? usable_list(contents, versions[number - 1]) : nullptr;
  if (!list) return std::nullopt;
  return UsedList{id, number, versions[number - 1].content, std::move(list)};
}

/// public_terms() without the lists that are missing.
TermFacts arrived_terms(const Services& services, const PublicContents& contents,
                        const contracts::Product& product, const contracts::PolicyState& policy,
                        const contracts::ClaimPayload& bill, const InstitutionId& reporter) {
  TermFacts out;
  out.premium_class = policy.premium_class;
  out.reporter = reporter;
  out.reporter_name = institution_name(services.state(), reporter);
  for (const CatalogId& id : product.lists()) {
    if (auto list = list_on(services, contents, id, service_day(product, bill)))
      out.lists.push_back(*std::move(list));
  }
  return out;
}

bool does_list_count(const Services& services, const PublicContents& contents, const UsedList& used,
                     std::uint32_t day) {
  const std::vector<CatalogState> versions = catalog_versions(services.state(), used.catalog);
  const std::uint32_t newest = version_on(services, versions, day);
  if (used.catalog_version == 0 || used.catalog_version > newest ||
      versions[used.catalog_version - 1].content != used.content) {
    return false;
  }
  for (std::uint32_t later = used.catalog_version; later < newest; ++later) {
    if (usable_list(contents, versions[later])) return false;
  }
  return true;
}

/// Another node than the insurer's must ask for added numbers, so it does that only if it has to.
Policies policies_of(const Services& services, const Person& person,
                     const contracts::PolicyState& policy, const std::vector<PolicyId>& stated) {
  Policies own = policies_under(services.state(), person.lasting(policy.insurer()));
  const auto is_own = [&](const PolicyId& id) {
    return std::ranges::contains(own, id, &Policies::value_type::first);
  };
  if (policy.insurer() != services.self && std::ranges::all_of(stated, is_own)) return own;
  return policies_of_all_numbers(services, person, policy);
}

/// With the policies that were enrolled by the time `until`. One that was ended since, and that a
/// decision has `stated`, counts with the days that it had then.
Result<void> find_unbroken_cover(const Services& services, const CaseFile& file,
                                 const contracts::PolicyState& policy, TimeMs until,
                                 const std::vector<PolicyId>& stated, TermFacts& terms) {
  if (!file.product.policies.renewal_gap_days) return ok();
  TRY(const Person person,
      services.pseudonyms.find(file.payload.person.value, {.audience = policy.insurer()}));
  if (!person.is_complete) {
    return fail(Errc::timed_out,
                "the key holders do not answer, so earlier policies are not known");
  }
  Policies others = policies_of(services, person, policy, stated);
  std::erase_if(others, [&](const auto& one) { return one.second.enrolled_at > until; });
  for (auto& [id, other] : others) {
    other = claims::policy_as_of(services.state(), id, other, until);
    if (other.life.ended_at < until || std::ranges::count(stated, id) == 0) continue;
    TRY(other.to_day, last_day_before(services.chain, id, other, until));
    if (other.to_day >= other.from_day) other.phase = contracts::PolicyPhase::active;
  }
  add_unbroken_cover(file.product, policy, others, terms);
  return ok();
}

bool was_restored_just_before(const Services& services, const PolicyId& id,
                              const contracts::PolicyFacts& stated, TimeMs time) {
  constexpr std::uint64_t kOnItsWayMs = 300'000;
  const auto policy = contracts::find_policy(services.state(), id);
  const TimeMs before{time.value - std::min(time.value, kOnItsWayMs)};
  return policy && claims::policy_as_of(services.state(), id, *policy, before).last_covered_day() ==
                       stated.to_day;
}

/// Engine 5 gets the enrolment of the first policy of unbroken cover. That only spares the person
/// an adjuster, so any earlier policy of the product proves it.
Result<bool> does_enrolment_hold(const Services& services, const CaseFile& file,
                                 const contracts::PolicyState& policy,
                                 const SettlementFile& stated) {
  const auto fits = [&](const contracts::PolicyState& one) {
    return one.product == policy.product && one.from_day <= policy.from_day &&
           stated.policy.enrolled_day ==
               contracts::civil_day(one.enrolled_at, services.genesis.utc_offset_minutes);
  };
  if (fits(policy)) return true;
  if (!stated.facts.grant) return false;
  TRY(const Person person,
      services.pseudonyms.find(file.payload.person.value, {.audience = policy.insurer()}));
  if (!person.is_complete) {
    return fail(Errc::timed_out,
                "the key holders do not answer, so earlier policies are not known");
  }
  const auto state = &Policies::value_type::second;
  return std::ranges::any_of(policies_of(services, person, policy, {}), fits, state) ||
         std::ranges::any_of(policies_of_all_numbers(services, person, policy), fits, state);
}

/// An answer of "no" favours the person, so it needs no proof.
bool does_history_hold(const Services& services, const ClaimId& id, std::uint16_t number,
                       const SettlementFile& stated) {
  if (!stated.facts.terms.is_pre_existing.value_or(false)) return true;
  const auto& answer = stated.history;
  if (answer && answer->is_pre_existing && is_signed_by_bureau(services, id, *answer)) return true;
  const auto posted = decisions_of(services.chain, id);
  return posted && std::ranges::any_of(*posted, [&](const PostedDecision& one) {
           return one.content.number <= number && !one.adjusters.empty();
         });
}

Result<std::uint64_t> benefit_by_bill(const Services& services, const PublicContents& contents,
                                      const contracts::ClaimState& claim,
                                      const contracts::ClaimsDecide& content,
                                      const contracts::Product& product,
                                      const contracts::PolicyState& policy) {
  const contracts::RecordRef record{claim.payload.record, content.payload_version};
  TRY(const auto plain, services.access.open_claim(content.claim, {record}, /*person=*/nullptr));
  TRY(const contracts::ClaimPayload bill, contracts::decode_bill(plain.front().view()));
  const TermFacts terms = arrived_terms(services, contents, product, policy, bill, claim.reporter);
  if (services.clock() < claim.opened_at + kContentWaitMs) TRY(check_lists_arrived(product, terms));
  std::optional<contracts::CodeMap> map;
  if (!content.map.is_zero()) {
    TRY(map, contents.code_map(content.map, bill));
  }
  return contracts::highest_benefit(product, bill, terms, map ? &*map : nullptr);
}

}  // namespace

bool has_lost_days(const Services& services, const contracts::ClaimState& claim,
                   const contracts::ClaimsDecide& content) {
  const auto policy = contracts::find_policy(services.state(), claim.policy);
  if (!policy ||
      (policy->life.ended_at == TimeMs{} && !contracts::find_death(services.state(), claim.policy)))
    return false;
  const auto kept = services.openings.find(content.decision);
  return kept && kept->file.settlement &&
         kept->file.settlement->policy.to_day != policy->last_covered_day();
}

std::vector<CatalogState> catalog_versions(const ledger::StateReader& state, const CatalogId& id) {
  std::vector<CatalogState> out;
  for (std::uint32_t number = 1;; ++number) {
    const auto one = ledger::read_as<CatalogState>(state, contracts::keys::catalog(id, number));
    if (!one) return out;
    out.push_back(*one);
  }
}

Result<TermFacts> public_terms(const Services& services, const PublicContents& contents,
                               const contracts::Product& product,
                               const contracts::PolicyState& policy,
                               const contracts::ClaimPayload& bill, const InstitutionId& reporter) {
  TermFacts out = arrived_terms(services, contents, product, policy, bill, reporter);
  TRY(check_lists_arrived(product, out));
  return out;
}

TermFacts as_earlier_payer(const contracts::Product& product, TermFacts terms) {
  if (product.policies.renewal_gap_days) terms.unbroken_from_day = 1;
  return terms;
}

void add_unbroken_cover(const ledger::StateReader& state, const contracts::Product& product,
                        const contracts::PolicyState& policy, const Person& person,
                        TermFacts& terms) {
  if (!product.policies.renewal_gap_days) return;
  add_unbroken_cover(product, policy, policies_under(state, person.lasting(policy.insurer())),
                     terms);
}

void add_unbroken_cover(const contracts::Product& product, const contracts::PolicyState& policy,
                        const Policies& others, TermFacts& terms) {
  constexpr std::size_t kEarlierMax = 128;
  const auto& gap = product.policies.renewal_gap_days;
  if (!gap) return;
  // By first day. Of a policy and its repetition under another number, the older one comes last.
  std::map<std::tuple<std::uint32_t, std::uint64_t, PolicyId>, std::uint32_t> last_days;
  for (const auto& [id, other] : others) {
    if (other.product == policy.product && other.phase == contracts::PolicyPhase::active) {
      last_days[{other.from_day, ~other.enrolled_at.value, id}] = other.to_day;
    }
  }
  std::uint32_t day = policy.from_day;
  for (auto one = last_days.rbegin(); one != last_days.rend(); ++one) {
    const auto& [first_day, age, id] = one->first;
    if (first_day >= day || one->second + *gap + 1 < day) continue;
    terms.unbroken_from_day = day = first_day;
    terms.earlier_policies.push_back(id);
    if (terms.earlier_policies.size() == kEarlierMax) return;
  }
}

Result<TermFacts> terms_of_case(const Services& services, const PublicContents& contents,
                                const CaseFile& file) {
  const contracts::ClaimState& claim = file.claim;
  const auto policy = contracts::find_policy(services.state(), claim.policy);
  if (!policy) return fail(Errc::not_found, "the policy is not on the chain");
  TermFacts out =
      arrived_terms(services, contents, file.product, *policy, file.payload, claim.reporter);
  TRY(find_unbroken_cover(services, file, *policy, TimeMs{UINT64_MAX}, {}, out));
  return out;
}

Result<void> load_lists(const PublicContents& contents, TermFacts& terms) {
  for (UsedList& one : terms.lists) {
    TRY(one.list, contents.list(one.content));
  }
  return ok();
}

Bytes history_message(const ChainId& chain, const ClaimId& claim, bool is_pre_existing) {
  Bytes out = to_bytes("baolian history 1");
  append(out, chain.view());
  append(out, claim.view());
  out.push_back(is_pre_existing ? 1 : 0);
  return out;
}

bool is_signed_by_bureau(const Services& services, const ClaimId& claim,
                         const HistoryAnswer& answer) {
  const auto signer = member_of_key(services.state(), answer.signer);
  if (!signer || !signer->has(ledger::Role::agent)) return false;
  const auto institution = contracts::find_institution(services.state(), signer->institution);
  return institution && institution->is(ledger::InstitutionKind::medical_insurance) &&
         crypto::verifier().verify(
             answer.signer,
             history_message(services.chain.chain_id(), claim, answer.is_pre_existing),
             answer.signature);
}

bool do_public_terms_hold(const Services& services, const PublicContents& contents,
                          const CaseFile& file, const contracts::Product& product,
                          const contracts::PolicyState& policy,
                          const contracts::TermFacts& stated) {
  const std::uint32_t day = service_day(product, file.payload);
  std::vector<CatalogId> lists = product.lists();
  std::erase_if(lists, [&](const CatalogId& id) {
    return std::ranges::count(stated.lists, id, &UsedList::catalog) == 0 &&
           !list_on(services, contents, id, day);
  });
  const auto counts = [&](const UsedList& used, const CatalogId& id) {
    return used.catalog == id && does_list_count(services, contents, used, day);
  };
  return stated.premium_class == policy.premium_class && stated.reporter == file.claim.reporter &&
         stated.reporter_name == institution_name(services.state(), file.claim.reporter) &&
         std::ranges::equal(stated.lists, lists, counts);
}

Result<bool> do_terms_hold(const Services& services, const PublicContents& contents,
                           const CaseFile& file, const contracts::ClaimsDecide& content,
                           const DecisionFile& decided) {
  auto policy = contracts::find_policy(services.state(), file.claim.policy);
  if (!policy || !decided.settlement) return false;
  const TermFacts& stated = decided.settlement->facts.terms;
  const contracts::PolicyFacts& days = decided.settlement->policy;
  const auto posted = contracts::find_decision(services.state(), content.claim, content.number);
  const TimeMs decided_at = posted ? posted->decided_at : services.clock();
  policy = claims::policy_as_of(services.state(), file.claim.policy, *policy, decided_at);
  // If one block has both, either order is possible.
  const TimeMs ended_at = policy->life.ended_at;
  bool is_last_day_right = ended_at <= decided_at && days.to_day == policy->last_covered_day();
  // An end can overtake a decision on its way to the chain.
  const bool may_lack_end = content.engine >= 5 ? ended_at != TimeMs{} : ended_at >= decided_at;
  if (!is_last_day_right && may_lack_end && days.to_day >= policy->to_day) {
    // That matters only if the days that the policy has lost concern this stay.
    is_last_day_right = file.payload.discharged_day <= policy->last_covered_day();
    if (!is_last_day_right && ended_at >= decided_at) {
      TRY(const auto then, last_day_before(services.chain, file.claim.policy, *policy, decided_at));
      is_last_day_right = days.to_day == then;
    }
  }
  // So can the correction of a death. The year's replay then decides the claim again.
  if (!is_last_day_right && days.to_day < policy->last_covered_day())
    is_last_day_right = was_restored_just_before(services, file.claim.policy, days, decided_at);
  TRY(const bool is_enrolment_right,
      does_enrolment_hold(services, file, *policy, *decided.settlement));
  const bool are_days_right =
      days.from_day == policy->from_day && is_last_day_right && is_enrolment_right;
  TermFacts found;
  TRY(find_unbroken_cover(services, file, *policy, decided_at, {}, found));
  if (found.earlier_policies != stated.earlier_policies) {
    found = {};
    TRY(find_unbroken_cover(services, file, *policy, decided_at, stated.earlier_policies, found));
  }
  return are_days_right &&
         do_public_terms_hold(services, contents, file, file.product, *policy, stated) &&
         stated.unbroken_from_day == found.unbroken_from_day &&
         stated.earlier_policies == found.earlier_policies &&
         does_history_hold(services, content.claim, content.number, *decided.settlement);
}

Result<void> check_benefit(const Services& services, const PublicContents& contents,
                           const contracts::ClaimState& claim,
                           const contracts::ClaimsDecide& content, std::uint64_t benefit) {
  const ledger::StateReader& state = services.state();
  const auto policy = contracts::find_policy(state, claim.policy);
  const auto row = contracts::find_product(state, claim.product, claim.product_version);
  if (!policy || !row) return fail(Errc::not_found, "the policy is not on the chain");
  TRY(const contracts::Product product, contents.product(row->content));
  std::uint64_t highest = 0;
  if (claim.reporter == services.self) {
    TRY(highest, benefit_by_bill(services, contents, claim, content, product, *policy));
  } else {
    const contracts::Product of_class = product.for_class(policy->premium_class);
    for (const contracts::Liability& one : of_class.liabilities) {
      highest += one.terms.benefit ? one.limit : 0;
    }
    highest = std::min(highest, product.total_limit);
  }
  // An unchanged bill never pays less, also if a version of a list has arrived late.
  const auto payout = contracts::find_payout(state, content.claim);
  if (payout && payout->payload_version == content.payload_version &&
      payout->number < content.number) {
    const auto standing = services.openings.amounts(state, content.claim, payout->number);
    highest = std::max(highest, standing ? standing->benefit : 0);
  }
  if (benefit <= highest) return ok();
  return fail(Errc::bad_amount, "the benefit is more than days and diagnoses of the bill allow");
}

Result<void> check_lists_arrived(const contracts::Product& product,
                                 const contracts::TermFacts& terms) {
  for (const CatalogId& id : product.lists()) {
    if (std::ranges::count(terms.lists, id, &contracts::UsedList::catalog) > 0) continue;
    return fail(Errc::not_found, "the list " + id.hex().substr(0, 12) +
                                     " that the product names has not arrived from its publisher");
  }
  return ok();
}

}  // namespace baolian::node
