#include "node/claims/hospital/discharges/visit_cover.h"

#include "contracts/policies/policies.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/runtime/base/refusal.h"

namespace baolian::node {

std::string not_covered_text(VisitCover cover) {
  if (cover == VisitCover::none) {
    return "no policy of this person covers ordinary visits on that day, so the visit is not "
           "reported";
  }
  return "a policy covers this visit, but it has no consent, so the visit is not reported. Take "
         "the consent, and send the bill again";
}

Error refuse_not_covered(VisitCover cover) {
  return refuse(ApiCode::not_covered, not_covered_text(cover));
}

std::optional<bool> VisitCovers::of_policy(const contracts::PolicyState& policy) const {
  const auto terms =
      contracts::find_product(services.state(), policy.product, policy.product_version);
  if (!terms || terms->content.is_zero()) return false;
  const auto product = contents.product(terms->content);
  if (!product) return std::nullopt;
  return product->for_class(policy.premium_class).covers_visits();
}

VisitCover VisitCovers::of_visit(const UnfiledEncounter& visit, bool has_all_keys) const {
  VisitCover out = has_all_keys && has_caught_up() ? VisitCover::none : VisitCover::unknown;
  const auto add = [&](const contracts::PolicyState& policy, bool has_consent) {
    const std::optional<bool> covers = of_policy(policy);
    if (covers == false) return;
    const VisitCover with_consent = covers ? VisitCover::reported : VisitCover::unknown;
    out = std::min(out, has_consent ? with_consent : VisitCover::consent_missing);
  };
  for (const CoveringPolicy& one : covering_policies(services, visit))
    add(one.policy, one.has_consent);
  // Its claim is filed once the premium is debited, as that of a stay is.
  for (const PolicyId& id : pending_policies(services, visit)) {
    if (const auto policy = contracts::find_policy(services.state(), id))
      add(*policy, has_confirmed_consent(services, id));
  }
  return out;
}

}  // namespace baolian::node
