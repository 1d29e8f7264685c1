#include "node/insurance/policies/number_addition.h"

#include <algorithm>
#include <set>

#include "contracts/parameters.h"
#include "contracts/policies/policies.h"
#include "crypto/base64.h"
#include "crypto/hash.h"
#include "crypto/sealed_box.h"
#include "node/insurance/policies/policy_forms.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/pseudonyms/added_numbers.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/persons/pseudonyms/pseudonyms.h"

namespace baolian::node {
namespace {

bool repeats_terms(const Services& services, const PolicyId& id,
                   const contracts::PoliciesEnrol& content, const contracts::EnrolLine& line) {
  const auto old = contracts::find_policy(services.state(), id);
  return old && old->phase == contracts::PolicyPhase::active && old->product == content.product &&
         old->product_version == content.product_version &&
         old->premium_class == line.premium_class && old->from_day == line.from_day &&
         old->to_day == line.to_day;
}

/// The person's policies whose bills can still be filed, and that the new number lacks.
Result<Policies> policies_to_repeat(const Services& services, const std::string& old,
                                    const std::string& added) {
  TRY(const auto numbers, numbers_of_person(services, old));
  const bool is_joined = std::ranges::contains(numbers, added);
  TRY(const Person person, services.pseudonyms.find(added, {.audience = services.self}));
  const Policies own = policies_under(services.state(), person.lasting(services.self));
  const std::uint64_t shortest =
      contracts::parameter(services.epoch(), contracts::ParameterId::cover_days_min);
  Policies out;
  for (const auto& [id, policy] :
       policies_under(services.state(), subjects_of_insured(services, old))) {
    TRY(const bool is_repetition, repeats_policy(services, id));
    if (is_repetition || policy.phase != contracts::PolicyPhase::active ||
        policy.to_day + api::kConsentDaysAfterCover < api::civil_today(services) ||
        policy.to_day + 1 < policy.from_day + shortest) {
      continue;
    }
    const auto is_in_the_way = [&](const auto& one) {
      return one.second.product == policy.product && one.second.holds_its_days() &&
             (!is_joined || one.second.from_day == policy.from_day);
    };
    if (std::ranges::none_of(own, is_in_the_way)) {
      out.emplace_back(id, policy);
    } else if (!is_joined) {
      return api::bad_body("the new number has its own policy of this product");
    }
  }
  if (!out.empty() || is_joined) return out;
  return fail(Errc::not_found, "the old number has no policy here whose bills can still be filed");
}

/// Its salt follows from the two numbers, so that the chain proves the pair after a restore.
KeptForm repetition_form(const Services& services, const NumberedPolicy& old,
                         const std::string& added, const std::string& guardian) {
  const std::string paper = repetition_reference(old.policy);
  const std::string pair = paper + "/" + old.number + "/" + added;
  return {{{}, {}, added, guardian.empty() ? paper : guardian_reference(guardian, paper)},
          services.keys.keyed_hash("added number", as_bytes(pair))};
}

/// A restore can lose the rows of a repetition that is on the chain. Returns how many it wrote.
Result<std::uint64_t> restore_repetitions(const Services& services, const std::string& old,
                                          const std::string& added) {
  TRY(const Person person, services.pseudonyms.find(added, {.audience = services.self}));
  const Policies own = policies_under(services.state(), person.lasting(services.self));
  Changes changes;
  std::uint64_t out = 0;
  for (const auto& [repeated, state] :
       policies_under(services.state(), subjects_of_insured(services, old))) {
    TRY(const auto kept, services.store.get(kEnrolledPolicies, repeated));
    const EnrolledPolicy first = kept.value_or(EnrolledPolicy{{}, old});
    for (const std::string& guardian : std::set{first.guardian, std::string()}) {
      const KeptForm form = repetition_form(services, {repeated, first.person}, added, guardian);
      const auto found = std::ranges::find(
          own, commitment_of(form), [](const auto& one) { return one.second.consent.evidence; });
      if (found == own.end() || services.store.has(kRepeatedPolicies, found->first)) continue;
      EnrolledPolicy row = first;
      row.person = added;
      row.guardian = guardian;
      changes.put(kEnrolledPolicies, repeated, first);
      changes.put(kEnrolledPolicies, found->first, row);
      put_repetition(services, {repeated, first.person}, {found->first, added}, changes);
      put_forms(changes, {{}, {form}, {}, {}});
      ++out;
    }
  }
  if (out > 0) services.store.commit(std::move(changes));
  return out;
}

Result<api::EnrolmentRequest> read_repetition(const ApiCall& call, const PolicyId& id,
                                              const contracts::PolicyState& old,
                                              const std::string& number) {
  const Services& services = call.services;
  TRY(const auto row, services.store.get(kEnrolledPolicies, id));
  if (!row) return fail(Errc::not_found, "the form of a policy is not kept here");
  if (!api::source_without_debit(services, old)) {
    return api::bad_body(
        "a new number would debit a second premium, because the product has no direct payment");
  }
  v1::EnrolmentInput in = api::same_enrolment(services, old, *row);
  v1::EnrolLineInput& line = in.lines.front();
  line.person = v1::PersonInput{number};
  line.form = repetition_reference(id);
  if (!api::read_guardian(services, row->guardian, number)) line.guardian.reset();  // of age now
  TRY(api::EnrolmentRequest out, api::read_enrolment(call, in, /*is_list=*/false));
  api::EnrolmentRequest::Line& own = out.lines.front();
  if (row->age && own.row.age.value_or(*row->age) != *row->age) {
    return api::bad_body("the new number has another age than the policy; check both numbers");
  }
  if (row->age) own.row.age = row->age;
  own.repeats = NumberedPolicy{id, row->person};
  out.forms.forms.front() = repetition_form(services, *own.repeats, number, own.row.guardian);
  out.content.lines.front().evidence = commitment_of(out.forms.forms.front());
  TRY(own.manual_review, services.store.get(kHeldPolicies, id));
  return out;
}

}  // namespace

Result<v1::AddNumber::Out> add_number(const ApiCall& call, const v1::AddNumber::In& in) {
  const Services& services = call.services;
  TRY(const RequestId request, api::request_id(call, call.body));
  TRY(const std::string old, v1::number_of(services, in.person));
  TRY(std::string added, v1::number_of(services, in.new_person));
  if (old == added) return api::bad_body("the new number is the old one");
  TRY(const std::uint64_t restored, restore_repetitions(services, old, added));
  if (restored > 0) {
    TRY(api::log_action(services, call.member, "policy add-number", "after a restore", ""));
    return v1::AddNumber::Out{.restored = restored};
  }
  TRY(Policies policies, policies_to_repeat(services, old, added));
  // After a change of class or a renewal, it can be the old number that lacks a policy.
  if (policies.empty()) {
    TRY(policies, policies_to_repeat(services, std::exchange(added, old), old));
  }
  if (policies.empty()) return api::bad_body("the person's policies have this number already");
  const auto bureaus = bureaus_for(services, PolicyId{});
  if (bureaus.empty()) return fail(Errc::not_found, "this chain has no bureau that could sign");
  v1::AddNumber::Out out;
  for (const auto& [id, policy] : policies) {
    TRY(api::EnrolmentRequest enrolment, read_repetition(call, id, policy, added));
    TRY(const ShownPolicies proof, show_policies(services, {id}));
    TRY(const Bytes sealed, seal_to_vault(services, bureaus.front(), encode(proof)));
    const Hash name = crypto::hash_in_domain("repeats", {request.view(), id.view()});
    TRY(out.parts.emplace_back(),
        api::prepare_for_officer(call, RequestId::from_prefix(name), enrolment));
    out.parts.back().repeated_base64 = crypto::base64_encode(sealed);
  }
  TRY(api::log_action(services, call.member, "policy add-number", policies.front().first.hex(),
                      ""));
  return out;
}

Result<std::optional<std::string>> repeated_person(const Services& services,
                                                   const contracts::PoliciesEnrol& content,
                                                   const contracts::EnrolLine& line,
                                                   const ConsentForm& form,
                                                   const std::optional<std::string>& proof_base64) {
  const std::string paper = read_reference(form).paper;
  if (!paper.starts_with(kRepeatsMark)) return std::optional<std::string>();
  TRY(const Bytes sealed, v1::bytes_of_base64(proof_base64, "repeated_base64"));
  const auto plain = crypto::open_sealed(services.keys.vault_encryption(), sealed);
  if (!plain) return api::bad_body("this file is damaged, or sealed to another institution");
  TRY(const auto proof, decode<ShownPolicies>(plain->view()));
  for (const auto& [id, person] : persons_of_policies(services, line.subject.audience, proof)) {
    if (paper == repetition_reference(id) && repeats_terms(services, id, content, line))
      return std::optional(person);
  }
  return api::bad_body("the file shows something else than the operation says; prepare it again");
}

Result<void> check_repetition(const Services& services, const contracts::PoliciesEnrol& content) {
  const contracts::EnrolLine& line = content.lines.front();
  TRY(const auto old, services.store.get(kRepeatedPolicies, contracts::policy_id(line)));
  if (old && repeats_terms(services, *old, content, line)) return ok();
  return api::bad_body(
      "the old policy has changed since this file was prepared, or the node was restored; add the "
      "number again");
}

}  // namespace baolian::node
