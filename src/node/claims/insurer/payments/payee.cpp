#include "node/claims/insurer/payments/payee.h"

#include <utility>

#include "attestation/person_number.h"
#include "contracts/consent/consent.h"
#include "contracts/policies/operations.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/store/consent_forms.h"
#include "node/runtime/store/enrolled_policies.h"
#include "node/runtime/store/policy_life.h"

namespace baolian::node {
namespace {

constexpr std::uint8_t kAdultAge = 18;

Result<bool> begins_for_adult(const Services& services, const PolicyId& policy) {
  TRY(const auto enrolled, services.store.get(kEnrolledPolicies, policy));
  return enrolled && enrolled->age >= kAdultAge;
}

/// By the number. If that has no date of birth, by the age on the policy's first day.
Result<bool> is_minor_today(const Services& services, const PolicyId& policy) {
  TRY(const auto enrolled, services.store.get(kEnrolledPolicies, policy));
  if (!enrolled) return false;
  const auto number = read_person_number(enrolled->person, services.genesis.person_id_systems);
  if (number && number->birth) return is_minor(*number, civil_date(services.pseudonyms.today()));
  return enrolled->age && *enrolled->age < kAdultAge;
}

}  // namespace

Result<PayeeScope> payee_scope(const Services& services, const PolicyId& policy) {
  PayeeScope out;
  TRY(out.is_of_minor, is_minor_today(services, policy));
  TRY(const auto all, policies_of_same_person(services, policy));
  for (const auto& [other, state] : all) {
    TRY(const bool is_of_adult, begins_for_adult(services, other));
    if (!out.is_of_minor || !is_of_adult) out.policies.push_back(other);
  }
  return out;
}

Result<std::string> named_payee(const Services& services, const PolicyId& policy) {
  TRY(const auto own, services.store.get(kPayees, policy));
  if (own && !own->payee.empty()) return own->payee;
  std::string out;
  TRY(const bool is_of_adult, begins_for_adult(services, policy));
  TRY(const auto all, policies_of_same_person(services, policy));
  for (const auto& [other, state] : all) {
    TRY(const auto named, services.store.get(kPayees, other));
    if (named && !named->payee.empty() && !(named->is_of_minor && is_of_adult)) out = named->payee;
  }
  return out;
}

Result<std::string> payee_of_claim(const Services& services, const contracts::ClaimState& claim,
                                   std::string insured) {
  TRY(std::string named, named_payee(services, claim.policy));
  if (!named.empty()) return named;
  TRY(const bool is_of_adult, begins_for_adult(services, claim.policy));
  if (is_of_adult) return insured;
  // The form of a consent that was given at another counter is not here.
  for (const ConsentId& id : {claim.consent, contracts::enrolment_consent(claim.policy)}) {
    const auto consent = contracts::find_consent(services.state(), id);
    if (!consent) continue;
    if (consent->terms.giver != contracts::Giver::guardian) break;
    const auto kept = services.forms.find(consent->terms.evidence);
    if (!kept && kept.error().code != Errc::not_found) return kept.error();
    if (!kept) continue;
    if (auto guardian = read_reference(kept->form).guardian) return *std::move(guardian);
  }
  return insured;
}

Result<bool> is_minor_payee(const Services& services, const PolicyId& policy,
                            const std::string& payee) {
  const auto number = read_person_number(payee, services.genesis.person_id_systems);
  if (number && number->birth) return is_minor(*number, civil_date(services.pseudonyms.today()));
  TRY(const auto enrolled, services.store.get(kEnrolledPolicies, policy));
  if (!enrolled || enrolled->person != payee || !enrolled->age || *enrolled->age >= kAdultAge)
    return false;
  TRY(const std::string named, named_payee(services, policy));
  return named != payee;
}

}  // namespace baolian::node
