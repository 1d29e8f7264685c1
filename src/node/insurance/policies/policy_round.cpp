#include "node/insurance/policies/policy_round.h"

#include "contracts/state_keys.h"

namespace baolian::node {

bool PolicyRound::advance(const ledger::StateReader& state, const Visit& visit) {
  constexpr std::size_t kPoliciesAtOnce = 20'000;
  Bytes prefix = contracts::keys::policy(PolicyId{});
  prefix.resize(prefix.size() - PolicyId::kSize);
  const auto rows = state.scan(prefix, next_, kPoliciesAtOnce);
  for (const ledger::KeyValue& row : rows) {
    const auto policy = decode<contracts::PolicyState>(row.value);
    ASSERT(policy.has_value());
    visit(contracts::keys::last_id<PolicyId>(row.key), *policy);
  }
  next_.clear();
  if (rows.size() < kPoliciesAtOnce) return false;
  next_ = rows.back().key;
  next_.push_back(0);
  return true;
}

}  // namespace baolian::node
