#include "node/claims/hospital/discharges/version1_bills.h"

#include <map>

#include "contracts/parameters.h"
#include "contracts/policies/state.h"
#include "node/claims/common/public_contents.h"
#include "node/runtime/base/attested_consents.h"

namespace baolian::node {

fhir::NamedCodes Version1Bills::named_codes() {
  const std::lock_guard lock(mutex_);
  const auto is_read = [this](const Hash& content) {
    return !contents_.contains(content) || !read_.insert(content).second;
  };
  const auto add = [this](const auto& ranges) {
    of_products_.insert(ranges.begin(), ranges.end());
  };
  ledger::for_each_row(services_.state(), to_bytes("product/"), [&](const ledger::KeyValue& row) {
    const auto state = decode<contracts::ProductState>(row.value);
    if (!state || is_read(state->content)) return;
    const auto product = contents_.product(state->content);
    if (!product) return;
    add(product->excluded_diagnoses);
    for (const contracts::Liability& liability : product->liabilities) {
      add(liability.not_covered);
      add(liability.covered);
    }
  });
  ledger::for_each_row(services_.state(), to_bytes("catalog/"), [&](const ledger::KeyValue& row) {
    const auto state = decode<contracts::CatalogState>(row.value);
    if (!state || is_read(state->content)) return;
    const auto map = contents_.code_map(state->content);
    if (!map) return;
    for (const auto& edition : {map->source, map->target}) {
      of_maps_.insert({edition.system, "!", "~"});
    }
  });
  return {{of_maps_.begin(), of_maps_.end()}, {of_products_.begin(), of_products_.end()}};
}

std::vector<fhir::InsuredProduct> Version1Bills::products_of(
    const contracts::ClaimPayload& bill) const {
  namespace keys = contracts::keys;
  const ledger::StateReader& state = services_.state();
  std::map<Hash, bool> has_consent;  // by product
  for (const auto& subject : services_.subjects.subjects_of(bill.person.value)) {
    bool has_agreed = false;  // with the policy, or later at a counter
    services_.consents.for_each(subject, [&](const auto&) { has_agreed = true; });
    const Bytes from = keys::subject_policies_from(subject, bill.admitted_day);
    for (const auto& row :
         state.scan(keys::subject_policies(subject), from, contracts::kPoliciesScannedMax)) {
      const auto policy = contracts::find_policy(state, keys::last_id<PolicyId>(row.key));
      if (!policy) continue;
      if (policy->phase != contracts::PolicyPhase::active || policy->from_day > bill.discharged_day)
        continue;
      const auto product = contracts::find_product(state, policy->product, policy->product_version);
      if (product) has_consent[product->content] |= has_agreed;
    }
  }
  std::vector<fhir::InsuredProduct> out;
  for (const auto& [content, has_agreed] : has_consent) {
    if (auto product = contents_.product(content)) out.push_back({*std::move(product), has_agreed});
  }
  return out;
}

}  // namespace baolian::node
