/// Which policies share a deductible of scope family (docs/spec/payouts.md). Only the insurer knows
/// it. It stores a keyed hash of the family number, because that is often a relative's ID number.
#pragma once

#include "contracts/policies/state.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/local_store.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

/// Leaves room in GrantFacts::family for changes of class and added numbers.
inline constexpr std::size_t kFamilyMembersMax = 30;

inline constexpr std::uint32_t kAnyLastDay = 0;

/// `last_day`: of the cover, as agreed at the enrolment.
Salt family_key(const Services& services, const ProductId& product, std::uint32_t last_day,
                std::string_view number);
/// Commit it before the enrolment is sent. `number`: the key with kAnyLastDay.
void put_family_member(const Salt& family, const Salt& number, const PolicyId& policy,
                       Changes& changes);
/// The policies on the chain that were enrolled into this family.
Result<std::vector<PolicyId>> enrolled_in_family(const Services& services, const Salt& family);

/// That of the first policy which has one. `year`: from policies_of_year().
Result<std::optional<Salt>> family_of_year(const Services& services,
                                           const std::vector<PolicyId>& year);
/// The policies of the family's other years that have decisions or opening balances, ascending.
Result<std::vector<PolicyId>> policies_of_relatives(const Services& services,
                                                    const std::vector<PolicyId>& year);

}  // namespace baolian::node
