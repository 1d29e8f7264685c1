/// A person with several numbers, such as a newborn's birth certificate and later resident number
/// (docs/spec/policies.md). A policy is repeated under the new number, and both stay in force.
#pragma once

#include "node/runtime/base/services.h"
#include "node/runtime/store/local_store.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

/// The policy that each one repeats. The row is durable before the enrolment is sent.
inline constexpr Table<PolicyId, PolicyId> kRepeatedPolicies{264, "repeated_policies",
                                                             TableClass::permanent};

/// Whether the policy only repeats another one under a new number. It then earns no premium.
inline Result<bool> repeats_policy(const Services& services, const PolicyId& policy) {
  TRY(const auto repeated, services.store.get(kRepeatedPolicies, policy));
  return repeated.has_value();
}

}  // namespace baolian::node
