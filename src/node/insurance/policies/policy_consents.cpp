#include "node/insurance/policies/policy_consents.h"

#include <algorithm>
#include <map>

#include "contracts/policies/policies.h"
#include "node/insurance/policies/policy_index.h"
#include "node/runtime/store/tables.h"

namespace baolian::node::api {

ShownForms forms_of_policies(const Services& services, const std::vector<PolicyId>& policies) {
  std::multimap<Commitment, PolicyId> wanted;
  for (const PolicyId& id : policies) {
    const auto policy = contracts::find_policy(services.state(), id);
    if (policy) wanted.emplace(policy->consent.evidence, id);
  }
  ShownForms out;
  while (!wanted.empty()) {
    const Commitment next = wanted.begin()->first;
    const auto kept = services.forms.find_operation(next);
    for (const KeptForm& form : kept ? std::span(kept->forms) : std::span<const KeptForm>()) {
      const Commitment evidence = commitment_of(form);
      while (const auto one = wanted.extract(evidence))
        out.forms.push_back({contracts::enrolment_consent(one.mapped()), form, ""});
    }
    wanted.erase(next);
  }
  return out;
}

v1::Attestations note_states(const ApiCall& call, const std::vector<PolicyId>& policies,
                             const std::vector<AttestationState>& states) {
  v1::Attestations out;
  Changes answers;
  std::vector<PolicyId> refused;
  for (std::size_t i = 0; i < states.size() && i < policies.size(); ++i) {
    v1::AttestedPolicy line{.policy = policies[i], .state = std::string(enum_name(states[i]))};
    if (states[i] != AttestationState::confirmed) {
      line.reason = std::string(attestation_sentence(states[i]));
      answers.put(kAttestorAnswers, policies[i], line.state);
      refused.push_back(policies[i]);
    }
    out.lines.push_back(std::move(line));
  }
  out.attested = states.size() == policies.size() && refused.empty();
  if (refused.empty()) return out;
  call.services.store.commit_later(std::move(answers));
  call.node.policies.update(refused);
  return out;
}

v1::Attestations confirm_consents(const ApiCall& call, const ShownForms& forms) {
  if (forms.forms.empty()) return {};
  std::vector<PolicyId> policies;
  policies.reserve(forms.forms.size());
  for (const ShownForm& one : forms.forms)
    policies.push_back(contracts::enrolled_policy(one.consent));
  return note_states(call, policies,
                     call.node.attestation.confirm(forms, call.services.chain.certified_height()));
}

}  // namespace baolian::node::api
