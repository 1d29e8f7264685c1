#include "node/claims/common/changed_policies.h"

#include "contracts/events.h"
#include "contracts/operations.h"
#include "contracts/policies/life.h"
#include "contracts/policies/policies.h"

namespace baolian::node {
namespace {

template <typename Event>
bool is_event_of(const ledger::Event& event, const InstitutionId& insurer) {
  const auto body = contracts::event_as<Event>(event);
  return body && body->insurer == insurer;
}

}  // namespace

std::vector<PolicyId> changed_policies(const InstitutionId& insurer, const ledger::Event& event,
                                       const ledger::OperationLeaf& leaf) {
  std::vector<PolicyId> out;
  if (!is_event_of<contracts::Enrolled>(event, insurer) &&
      !is_event_of<contracts::PoliciesEnded>(event, insurer) &&
      !is_event_of<contracts::BalancesSet>(event, insurer) &&
      !is_event_of<contracts::PremiumsAnswered>(event, insurer)) {
    return out;
  }
  const auto operation = decode<ledger::Operation>(leaf.operation);
  if (!operation) return out;
  if (const auto enrolled = contracts::content_of<contracts::PoliciesEnrol>(*operation)) {
    for (const auto& line : enrolled->lines) out.push_back(contracts::policy_id(line));
  } else if (const auto ended = contracts::content_of<contracts::PoliciesEnd>(*operation)) {
    for (const auto& line : ended->lines) out.push_back(line.policy);
  } else if (const auto paid = contracts::content_of<contracts::PoliciesPremium>(*operation)) {
    out = paid->policies;
  } else if (const auto set = contracts::content_of<contracts::PoliciesSetBalances>(*operation)) {
    for (const auto& line : set->lines) out.push_back(line.policy);
  }
  return out;
}

}  // namespace baolian::node
