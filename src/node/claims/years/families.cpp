#include "node/claims/years/families.h"

#include <algorithm>
#include <set>

#include "claims/claim_rows.h"
#include "contracts/policies/policies.h"
#include "core/normalized_text.h"
#include "node/claims/years/policy_years.h"

namespace baolian::node {
namespace {

constexpr Table<PolicyId, Salt> kFamilies{266, "families", TableClass::permanent};
constexpr Table<std::pair<Salt, PolicyId>, Mark> kPoliciesOfFamilies{267, "policies_of_families",
                                                                     TableClass::permanent};

}  // namespace

Salt family_key(const Services& services, const ProductId& product, std::uint32_t last_day,
                std::string_view number) {
  const std::string all = product.hex() + std::to_string(last_day) + "/" + normalized(number);
  return services.keys.keyed_hash("family", as_bytes(all));
}

void put_family_member(const Salt& family, const Salt& number, const PolicyId& policy,
                       Changes& changes) {
  changes.put(kFamilies, policy, family);
  for (const Salt& key : {family, number}) changes.put(kPoliciesOfFamilies, {key, policy}, {});
}

Result<std::vector<PolicyId>> enrolled_in_family(const Services& services, const Salt& family) {
  TRY(const auto rows, services.store.scan_of(kPoliciesOfFamilies, family));
  std::vector<PolicyId> out;
  for (const auto& row : rows) {
    if (contracts::find_policy(services.state(), row.key.second)) out.push_back(row.key.second);
  }
  return out;
}

Result<std::optional<Salt>> family_of_year(const Services& services,
                                           const std::vector<PolicyId>& year) {
  for (const PolicyId& policy : year) {
    TRY(auto family, services.store.get(kFamilies, policy));
    if (family) return family;
  }
  return std::optional<Salt>();
}

Result<std::vector<PolicyId>> policies_of_relatives(const Services& services,
                                                    const std::vector<PolicyId>& year) {
  TRY(const auto family, family_of_year(services, year));
  if (!family) return std::vector<PolicyId>();
  TRY(const auto members, enrolled_in_family(services, *family));
  std::set<PolicyId> out;
  for (const PolicyId& member : members) {
    if (std::ranges::contains(year, member)) continue;
    TRY(const auto theirs, policies_of_year(services, member));
    TRY(const auto their_family, family_of_year(services, theirs));
    for (const PolicyId& one : theirs) {
      if (their_family == family && !claims::total_of(services.state(), one).is_zero())
        out.insert(one);
    }
  }
  return std::vector<PolicyId>(out.begin(), out.end());
}

}  // namespace baolian::node
