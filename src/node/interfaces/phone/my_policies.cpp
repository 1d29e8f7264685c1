/// A person's own policies, and the consent that one of them lacks.
#include <algorithm>
#include <functional>
#include <map>

#include "contracts/calendar.h"
#include "contracts/policies/policies.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/claims/hospital/invoices/submissions.h"
#include "node/interfaces/phone/my_policies_api.h"
#include "node/interfaces/phone/person_routes.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/base/attested_consents.h"

namespace baolian::node {
namespace {

/// What the chain has under one pseudonym of a person at an insurer.
struct OwnCover {
  std::map<PolicyId, contracts::PolicyState> policies;
  std::vector<contracts::ConsentState> consents;  ///< that ever had an effect
};

OwnCover own_cover(const Services& services, const contracts::SubjectId& subject) {
  OwnCover out;
  ledger::for_each_row(services.state(), contracts::keys::subject_policies(subject),
                       [&](const ledger::KeyValue& row) {
                         const auto id = contracts::keys::last_id<PolicyId>(row.key);
                         const auto policy = contracts::find_policy(services.state(), id);
                         if (policy) out.policies.emplace(id, *policy);
                       });
  if (out.policies.empty()) return out;
  services.consents.for_each(subject, [&](const auto& one) { out.consents.push_back(one); });
  return out;
}

bool needs_consent_per_stay(const Services& services, const contracts::PolicyState& policy) {
  const auto product =
      contracts::find_product(services.state(), policy.product, policy.product_version);
  return product && product->authorization == contracts::ClaimAuthorization::per_claim;
}

/// `stay`: none for a consent that serves all stays.
bool has_standing_consent(const Services& services, const OwnCover& cover, const PolicyId& id,
                          const std::optional<EncounterId>& stay = {}) {
  // An idle chain makes no blocks.
  const TimeMs now =
      std::max(services.clock(), services.chain.header(services.chain.height())->timestamp);
  return std::ranges::any_of(cover.consents, [&](const contracts::ConsentState& one) {
    return one.terms.encounter == stay && covers_bills(one, InstitutionId{}, now) &&
           contracts::serves_policy(services.state(), one, id, cover.policies.at(id));
  });
}

Result<void> check_consent_is_missing(const Services& services, const OwnCover& cover,
                                      const PolicyId& id, const std::optional<EncounterId>& stay) {
  const contracts::PolicyState& policy = cover.policies.at(id);
  // The person of a handed-in invoice meets no hospital's counter.
  if (stay ? !invoices::stay_at_office(services, stay->hex())
           : needs_consent_per_stay(services, policy)) {
    return api::bad_body(
        "this product needs a consent for each stay; give it at the hospital's counter");
  }
  if (!policy.holds_its_days()) return api::bad_body("this policy never began");
  if (has_standing_consent(services, cover, id, stay)) {
    return fail(Errc::already_exists, "a consent serves this policy already");
  }
  return check_insurer_stays(services.state(), policy.insurer());
}

struct ConsentOffer {
  v1::OfferedConsent shown;
  contracts::ConsentTerms terms;
  KeptForms forms;
};

/// The id follows from the policies and the number of consents. So a signature is void once the
/// insurer adds a policy that the person has not seen, and repeated requests fill no disk.
Result<ConsentOffer> consent_offer(const Services& services, const PhoneOwner& owner,
                                   const OwnCover& cover, const PolicyId& id,
                                   const std::optional<EncounterId>& stay) {
  TRY(check_consent_is_missing(services, cover, id, stay));
  const contracts::PolicyState& selected = cover.policies.at(id);
  if (selected.to_day + api::kConsentDaysAfterCover < api::civil_today(services)) {
    return api::bad_body("this cover ended more than two years ago; ask at a counter");
  }
  ConsentOffer out;
  auto& [shown, terms, forms] = out;
  Bytes seen;
  append_big_endian(seen, cover.consents.size(), sizeof(std::uint64_t));
  if (stay) append(seen, stay->view());
  shown.encounter = terms.encounter = stay;
  std::uint32_t last_day = 0;
  for (const auto& [other, policy] : cover.policies) {
    if (!policy.holds_its_days()) continue;
    append(seen, other.view());
    shown.policies.push_back(other);
    shown.allows_debit |= policy.phase == contracts::PolicyPhase::pending &&
                          contracts::is_account(policy.premium_source);
    last_day = std::max(last_day, policy.to_day);
  }
  using contracts::RecordClass;
  shown.consent = terms.id = ConsentId::from(services.keys.keyed_hash("own-consent", seen).view());
  shown.grantee = terms.grantee = selected.insurer();
  shown.purposes = terms.purposes = {contracts::Purpose::hpaymt};
  shown.classes =
      terms.classes = {RecordClass::bill, RecordClass::clinical_summary, RecordClass::document};
  shown.to_ms = terms.to =
      api::day_start(services, api::last_day_of_consent(services, last_day) + 1);
  terms.level_ceiling = contracts::Level::three;
  shown.level_max = static_cast<std::uint64_t>(terms.level_ceiling);
  terms.subject = selected.subject;
  terms.automatic = contracts::AutomaticReading::allowed;
  terms.text_version = 1;
  forms.forms.push_back(
      {{{}, terms.id, owner.number, ""}, services.keys.keyed_hash("own-form", seen)});
  terms.evidence = commitment_of(forms.forms.front());
  return out;
}

void add_short_terms(const ApiCall& call, const contracts::PolicyState& policy,
                     v1::OwnPolicy& out) {
  const auto registered =
      contracts::find_product(call.services.state(), policy.product, policy.product_version);
  if (!registered) return;
  const auto content = call.node.contents.product(registered->content);
  if (!content) return;
  out.product_name = content->name.zh;
  out.product_name_en = content->name.en;
  for (const contracts::ProductClass& one : content->classes()) {
    if (one.id != policy.premium_class) continue;
    out.class_name = one.name.zh;
    out.class_name_en = one.name.en;
  }
  const contracts::Product product = content->for_class(policy.premium_class);
  for (const contracts::Liability& one : product.liabilities) {
    out.liabilities.push_back({one.name.zh, one.name.en, one.limit});
    const auto* group = product.find_group(one.group);
    if (group != nullptr && one.decider == contracts::Decider::engine && !one.terms.benefit) {
      out.liabilities.back().deductible_fen = group->amount;
    }
  }
}

Result<v1::MyPolicies::Out> list_own_policies(Phones& phones, const ApiCall& call,
                                              const PhoneOwner& owner,
                                              const v1::MyPolicies::In& in) {
  const Services& services = call.services;
  TRY(phones.record_look(owner));
  v1::MyPolicies::Out out;
  for (const contracts::SubjectId& subject : owner.person.lasting()) {
    const OwnCover cover = own_cover(services, subject);
    for (const auto& [id, policy] : cover.policies) {
      const bool is_ended =
          policy.phase == contracts::PolicyPhase::active && policy.life.ended_at != TimeMs{};
      v1::OwnPolicy row{.policy = id,
                        .insurer_name = institution_name(services.state(), policy.insurer()),
                        .product = policy.product,
                        .from = contracts::civil_date_text(policy.from_day),
                        .to = contracts::civil_date_text(policy.to_day),
                        .state = is_ended ? "ended" : std::string(enum_name(policy.phase)),
                        .consent_per_stay = needs_consent_per_stay(services, policy)};
      row.has_consent = !row.consent_per_stay && has_standing_consent(services, cover, id);
      if (const auto offer = consent_offer(services, owner, cover, id, in.encounter))
        row.offer = offer->shown;
      add_short_terms(call, policy, row);
      out.policies.push_back(std::move(row));
    }
  }
  std::ranges::stable_sort(out.policies, std::greater<>(), &v1::OwnPolicy::to);
  return out;
}

/// The same words for a policy of another person as for none.
Error no_own_policy() { return fail(Errc::not_found, "you have no such policy"); }

Result<v1::PreparedForPhone> prepare_own_consent(const ApiCall& call, const PhoneOwner& owner,
                                                 const v1::PrepareMyConsent::In& in) {
  const PolicyId& id = in.policy;
  const auto policy = contracts::find_policy(call.services.state(), id);
  if (!policy || !owner.person.has(policy->subject)) return no_own_policy();
  const OwnCover cover = own_cover(call.services, policy->subject);
  if (!cover.policies.contains(id)) return no_own_policy();
  TRY(const ConsentOffer offer, consent_offer(call.services, owner, cover, id, in.encounter));
  const auto operation =
      contracts::make_operation(contracts::ConsentGive{{}, offer.terms}, RequestId{});
  return v1::PreparedForPhone{for_phone(call, operation, kCare)};
}

}  // namespace

Result<void> accept_own_consent(const Services& services, const PhoneOwner& owner,
                                const contracts::ConsentTerms& terms) {
  if (!owner.person.has(terms.subject)) return no_own_policy();
  const OwnCover cover = own_cover(services, terms.subject);
  for (const auto& one : cover.policies) {
    const auto offer = consent_offer(services, owner, cover, one.first, terms.encounter);
    if (!offer || encode(offer->terms) != encode(terms)) continue;
    services.forms.keep(offer->forms);
    return ok();
  }
  return api::bad_body("this consent does not fit your policies as they are now; list them again");
}

std::vector<ApiRoute> my_policy_routes(Phones& phones) {
  return {owner_route<v1::MyPolicies>(phones, std::bind_front(list_own_policies, std::ref(phones))),
          owner_route<v1::PrepareMyConsent>(phones, prepare_own_consent)};
}

}  // namespace baolian::node
