#include "node/insurance/policies/policy_forms.h"

#include <spdlog/spdlog.h>

#include <memory>
#include <set>

#include "contracts/membership/membership.h"
#include "contracts/operations.h"
#include "contracts/policies/life.h"
#include "crypto/sealed_box.h"
#include "node/persons/attestation/shown_persons.h"
#include "node/persons/correspondence/service_counters.h"
#include "node/persons/pseudonyms/cover_keys.h"
#include "node/runtime/founding/institution_card.h"

namespace baolian::node {
namespace {

/// A bureau confirms the consent of an enrolment only if its form names the person of the
/// pseudonym. A person's key or a hospital can confirm it without the form. Then only the
/// evaluators' answers show whose policy it is.
bool needs_proof(const Services& services, const contracts::PolicyState& policy) {
  const auto attestor = contracts::find_institution(services.state(), policy.consent.attested_by);
  return !attestor || !attestor->is(ledger::InstitutionKind::medical_insurance);
}

std::map<std::string, std::shared_ptr<const Person>> proved_persons(const Services& services,
                                                                    const Bytes& proof) {
  std::map<std::string, std::shared_ptr<const Person>> out;
  if (const auto forms = decode_for_attestor(services, proof)) {
    for (const ShownForm& form : forms->forms) out.emplace(form.person->number, form.person);
  }
  return out;
}

}  // namespace

Result<ShownPolicies> show_policies(const Services& services, const std::vector<PolicyId>& ids) {
  std::map<Commitment, PolicyId> wanted;
  std::set<PolicyId> to_prove;
  for (const PolicyId& id : ids) {
    const auto policy = contracts::find_policy(services.state(), id);
    if (!policy) continue;
    wanted.emplace(policy->consent.evidence, id);
    if (needs_proof(services, *policy)) to_prove.insert(id);
  }
  ShownPolicies out;
  ShownForms unconfirmed;
  while (!wanted.empty()) {
    const Commitment first = wanted.begin()->first;
    const auto kept = services.forms.find_operation(first);
    if (!kept && kept.error().code != Errc::not_found) return kept.error();
    for (std::size_t i = 0; kept && i < kept->forms.size(); ++i) {
      const KeptForm& form = kept->forms[i];
      const auto found = wanted.extract(commitment_of(form));
      if (!found) continue;
      out.policies.push_back({found.mapped(), form});
      if (!to_prove.contains(found.mapped())) continue;
      unconfirmed.forms.push_back({contracts::enrolment_consent(found.mapped()), form, ""});
    }
    wanted.erase(first);
  }
  // Each number in a proof counts against the day's questions to the evaluators.
  if (!unconfirmed.forms.empty()) {
    TRY(out.proof, encode_for_attestor(services, unconfirmed, std::nullopt));
  }
  return out;
}

std::map<PolicyId, std::string> persons_of_policies(const Services& services,
                                                    const InstitutionId& insurer,
                                                    const ShownPolicies& shown) {
  // Proofs take time, so only the insurer of a policy that needs one can have them checked.
  std::optional<std::map<std::string, std::shared_ptr<const Person>>> proved;
  std::map<PolicyId, std::string> out;
  for (const ShownPolicy& one : shown.policies) {
    const auto policy = contracts::find_policy(services.state(), one.policy);
    if (!policy || policy->insurer() != insurer ||
        commitment_of(one.form) != policy->consent.evidence) {
      continue;
    }
    const std::string number = vault::normalize_person_id(one.form.form.person);
    if (needs_proof(services, *policy)) {
      if (!proved) proved = proved_persons(services, shown.proof);
      if (!proved->contains(number) ||
          !is_found_at_stays(*proved->at(number), policy->subject, policy->from_day)) {
        continue;
      }
    }
    out.emplace(one.policy, number);
  }
  return out;
}

std::vector<InstitutionId> bureaus_for(const Services& services, const PolicyId& policy) {
  const auto found = contracts::find_policy(services.state(), policy);
  const ledger::Members members = services.members();
  std::vector<InstitutionId> out;
  for (const auto& one : members.institutions()) {
    if (one.id == services.self || !has_kind(one, ledger::InstitutionKind::medical_insurance) ||
        !contracts::may_act(contracts::standing_of(services.state(), one.id))) {
      continue;
    }
    out.insert(found && found->consent.attested_by == one.id ? out.begin() : out.end(), one.id);
  }
  return out;
}

void inform_insured(const Services& services, NotificationOutbox& notices, NoticeKind kind,
                    const PolicyId& id, const std::string& person) {
  const auto policy = contracts::find_policy(services.state(), id);
  if (!policy) return;
  Notice notice;
  notice.id =
      notice_id(kind, contracts::id_cast<Hash>(id), policy->holds_its_days() ? policy->to_day : 0);
  notice.kind = kind;
  notice.recipient = person;
  notice.text = notice_text(kind, institution_name(services.state(), policy->insurer()),
                            notice_places(service_counters(services, {}, {})));
  if (const auto posted = notices.post(notice); !posted) {
    spdlog::error("a person gets no notice about a policy: {}", posted.error().context);
  }
}

std::vector<PolicyId> changed_policies(const ledger::Operation& operation) {
  std::vector<PolicyId> out;
  if (auto premium = contracts::content_of<contracts::PoliciesPremium>(operation)) {
    out = std::move(premium->policies);
  } else if (const auto end = contracts::content_of<contracts::PoliciesEnd>(operation)) {
    for (const auto& line : end->lines) out.push_back(line.policy);
  } else if (const auto sums = contracts::content_of<contracts::PoliciesSetBalances>(operation)) {
    for (const auto& line : sums->lines) out.push_back(line.policy);
  }
  return out;
}

Result<contracts::Product> terms_of_policy(const Services& services, const PublicContents& contents,
                                           const contracts::PolicyState& policy) {
  const auto state =
      contracts::find_product(services.state(), policy.product, policy.product_version);
  if (!state || state->content.is_zero()) {
    return fail(Errc::bad_argument, "the product has no content");
  }
  TRY(const contracts::Product product, contents.product(state->content));
  return product.for_class(policy.premium_class);
}

Result<std::optional<std::uint64_t>> ClassPremiums::of(const contracts::PolicyState& policy) {
  const std::pair key(policy.product, policy.product_version);
  if (!classes_.contains(key)) {
    const auto terms = terms_of_policy(services_, contents_, policy);
    if (!terms && terms.error().code != Errc::bad_argument) return terms.error();
    classes_[key] = terms ? terms->classes() : std::vector<contracts::ProductClass>();
  }
  for (const contracts::ProductClass& one : classes_.at(key)) {
    if (one.id == policy.premium_class) return one.premium;
  }
  return std::optional<std::uint64_t>();
}

}  // namespace baolian::node
