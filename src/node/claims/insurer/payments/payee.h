/// Who gets the payouts of a policy by bank.
#pragma once

#include <string>
#include <vector>

#include "node/runtime/base/services.h"

namespace baolian::node {

struct PayeeScope {
  bool is_of_minor = false;
  std::vector<PolicyId> policies;
};
/// The policies for which a payee counts that is named today: all of this policy's person, except
/// that a minor's payee does not count for a policy that the person begins as an adult.
Result<PayeeScope> payee_scope(const Services& services, const PolicyId& policy);

/// The number that two members set for this policy or an earlier one; empty if there is none.
Result<std::string> named_payee(const Services& services, const PolicyId& policy);

/// The named payee; else the guardian who consented, unless the policy begins for an adult; else
/// `insured`. Returns: the errors of LocalStore::get(), so that a damaged row stops the payment.
Result<std::string> payee_of_claim(const Services& services, const contracts::ClaimState& claim,
                                   std::string insured);

/// Whether the policy's payee is under 18 today. The enrolled age counts for an insured person
/// whose number has no date of birth, until two members name that person as payee.
Result<bool> is_minor_payee(const Services& services, const PolicyId& policy,
                            const std::string& payee);

}  // namespace baolian::node
