#include "node/persons/pseudonyms/person_policies.h"

#include <algorithm>
#include <set>

#include "contracts/policies/policies.h"
#include "node/persons/pseudonyms/added_numbers.h"
#include "node/runtime/store/enrolled_policies.h"

namespace baolian::node {
namespace {

void add_policy_once(const ledger::StateReader& state, const PolicyId& id, Policies& out) {
  if (std::ranges::contains(out, id, &Policies::value_type::first)) return;
  if (const auto policy = contracts::find_policy(state, id)) out.emplace_back(id, *policy);
}

void sort_by_enrolment(Policies& policies) {
  std::ranges::sort(policies, {},
                    [](const auto& one) { return std::pair(one.second.enrolled_at, one.first); });
}

}  // namespace

Policies policies_under(const ledger::StateReader& state,
                        const std::vector<contracts::SubjectId>& subjects) {
  Policies out;
  for (const contracts::SubjectId& subject : std::set(subjects.begin(), subjects.end())) {
    ledger::for_each_row(state, contracts::keys::subject_policies(subject), [&](const auto& row) {
      add_policy_once(state, contracts::keys::last_id<PolicyId>(row.key), out);
    });
  }
  sort_by_enrolment(out);
  return out;
}

Result<Policies> policies_of_same_person(const Services& services, const PolicyId& id) {
  const auto named = contracts::find_policy(services.state(), id);
  if (!named) return Policies();
  TRY(const auto enrolled, services.store.get(kEnrolledPolicies, id));
  std::vector<contracts::SubjectId> subjects = {named->subject};
  if (enrolled) subjects.append_range(subjects_of_insured(services, enrolled->person));
  Policies out = policies_under(services.state(), subjects);
  add_policy_once(services.state(), id, out);
  sort_by_enrolment(out);
  return out;
}

}  // namespace baolian::node
