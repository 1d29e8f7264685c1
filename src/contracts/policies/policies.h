/// The policies contract: the persons insured under each product.
#pragma once

#include <algorithm>

#include "contracts/context.h"
#include "contracts/policies/life.h"

namespace baolian::contracts {

Code enrol_policies(OperationContext& context, const PoliciesEnrol& content);
Code answer_premiums(OperationContext& context, const PoliciesPremium& content);
Code end_policies(OperationContext& context, const PoliciesEnd& content);
Code set_balances(OperationContext& context, const PoliciesSetBalances& content);

/// The subject's policy of this product that holds one of these days.
std::optional<PolicyId> find_overlap(const ledger::StateReader& state, const ProductId& product,
                                     const EnrolLine& line);

/// Whether the subject has room for one policy more than those besides `except`. Without the limit
/// an insurer could add new ones every day, until a filing no longer reaches the one that must pay.
Code check_places(const OperationContext& context, const SubjectId& subject, std::uint32_t since,
                  const PolicyId& except = {});

/// Whether the policy is one of the 16 that its subject may have from the day `since` on. One that
/// ended early keeps its place for the shortest cover.
bool takes_place(const PolicyState& policy, std::uint32_t since, std::uint64_t cover_days_min);

/// Whether a claim under the policy may rest on this consent of its subject. The consent of an
/// enrolment serves its own policy, any other one the policies that existed when it was given.
/// Otherwise an insurer could get bills through a policy that it adds without asking the person.
bool serves_policy(const ledger::StateReader& state, const ConsentState& consent,
                   const PolicyId& id, const PolicyState& policy);

/// Whether the public terms say that a policyholder pays for everyone. Only then the insurer ends
/// the policy of a person who leaves without a further signature.
bool is_group_product(const ledger::StateReader& state, const PolicyState& policy);

namespace policies {

/// A debit gives cover for days that are past. Without a limit an insurer could wait, and have
/// only those debited who stayed healthy.
inline constexpr std::uint32_t kDebitDays = 7;

/// The last civil day on which the chain accepts `debited`; later it answers debit_too_late.
inline std::uint32_t last_debit_day(const PolicyState& policy, std::int16_t utc_offset_minutes) {
  return std::max(civil_day(policy.enrolled_at, utc_offset_minutes), policy.from_day) + kDebitDays;
}

}  // namespace policies

}  // namespace baolian::contracts
