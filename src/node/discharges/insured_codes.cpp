#include "node/discharges/insured_codes.h"

#include <set>

#include "contracts/policies/state.h"
#include "node/claims/public_contents.h"

namespace baolian::node {

fhir::ProductCodes insured_codes(const Services& services, const PublicContents& contents,
                                 const std::string& person) {
  namespace keys = contracts::keys;
  const ledger::StateReader& state = services.state();
  std::set<Hash> products;
  for (const InstitutionId& audience : services.subjects.audiences()) {
    const auto subject = services.subjects.subject(audience, person);
    if (!subject) continue;
    const Bytes prefix = keys::subject_policies(*subject);
    for (const auto& row : state.scan(prefix, prefix, contracts::kPoliciesScannedMax)) {
      const auto policy = ledger::read_as<contracts::PolicyState>(
          state, keys::policy(keys::last_id<PolicyId>(row.key)));
      if (!policy || policy->consent.attested_at == TimeMs{}) continue;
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
