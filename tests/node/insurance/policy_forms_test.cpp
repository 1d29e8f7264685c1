#include "node/insurance/policies/policy_forms.h"

#include "node/reporting_hospital.h"

namespace baolian::node {

TEST_CASE("a form names the person of a policy only if a bureau has confirmed it", "[node]") {
  Hospital hospital;
  hospital.insure(kLi);
  const Services& services = hospital.services();
  const auto id = numbered<PolicyId>(1);
  auto policy = contracts::find_policy(services.state(), id).value();
  ShownPolicies shown;
  shown.policies.push_back({id, {}});
  shown.policies[0].form.form.person = "999999198001010011";
  policy.consent.evidence = commitment_of(shown.policies[0].form);
  policy.consent.attested_at = TimeMs{1};
  const auto is_believed = [&](const InstitutionId& attestor) {
    policy.consent.attested_by = attestor;
    hospital.write(keys::policy(id), policy);
    return persons_of_policies(services, hospital.insurer(), shown).contains(id);
  };
  CHECK_FALSE(is_believed({}));  // a person's key
  CHECK_FALSE(is_believed(hospital.self()));
  CHECK(is_believed(services.genesis.institutions[2].id));
}

}  // namespace baolian::node
