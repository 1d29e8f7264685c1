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

/// In the enrolment form of the new policy.
inline constexpr std::string_view kRepeatsMark = "repeats policy ";
inline std::string repetition_reference(const PolicyId& old) {
  return std::string(kRepeatsMark) + old.hex();
}

/// The policy that it repeats, or else itself.
Result<PolicyId> original_policy(const Services& services, const PolicyId& policy);

struct NumberedPolicy {
  PolicyId policy;
  std::string number;
};
/// The numbers are one person's as soon as the added policy is on the chain.
void put_repetition(const Services& services, const NumberedPolicy& old,
                    const NumberedPolicy& added, Changes& changes);
/// How an auditor, who knows this normalized number from a bill, asks for the person's others.
Commitment question_about_number(std::string_view number);
/// A number of the person. Returns: Errc::not_found, also for a person with only one.
Result<std::string> number_of_question(const Services& services, const Commitment& question);
/// This number first, then the others that this insurer has joined to it. All are normalized.
Result<std::vector<std::string>> numbers_of_person(const Services& services,
                                                   std::string_view number);
/// This insurer's pseudonyms of all these numbers. Asks no evaluator.
std::vector<contracts::SubjectId> subjects_of_insured(const Services& services,
                                                      std::string_view number);

}  // namespace baolian::node
