#include "node/discharges/insured_codes.h"

#include <set>

#include "contracts/policies/state.h"
#include "node/base/attested_consents.h"
#include "node/claims/public_contents.h"

namespace baolian::node {

fhir::ProductCodes insured_codes(const Services& services, const PublicContents& contents,
                                 const contracts::ClaimPayload& bill) {
  namespace keys = contracts::keys;
  const ledger::StateReader& state = services.state();
  std::set<Hash> products;
  for (const InstitutionId& audience : services.subjects.audiences()) {
    const auto subject = services.subjects.subject(audience, bill.person.value);
    bool has_agreed = false;  // with the policy, or later at a counter
    if (subject) services.consents.for_each(*subject, [&](const auto&) { has_agreed = true; });
    if (!has_agreed) continue;
    const Bytes from = keys::subject_policies_from(*subject, bill.admitted_day);
    for (const auto& row :
         state.scan(keys::subject_policies(*subject), from, contracts::kPoliciesScannedMax)) {
      const auto policy = ledger::read_as<contracts::PolicyState>(
          state, keys::policy(keys::last_id<PolicyId>(row.key)));
      if (!policy) continue;
      if (policy->phase != contracts::PolicyPhase::active || policy->from_day > bill.discharged_day)
        continue;
      const auto product = ledger::read_as<contracts::ProductState>(
          state, keys::product(policy->product, policy->product_version));
      if (product) products.insert(product->content);
    }
  }
  fhir::ProductCodes out;
  for (const Hash& content : products) {
    if (const auto product = contents.product(content)) out.add(*product);
  }
  return out;
}

}  // namespace baolian::node
