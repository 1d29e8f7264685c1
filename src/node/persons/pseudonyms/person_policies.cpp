#include "node/persons/pseudonyms/person_policies.h"

#include <algorithm>
#include <set>

#include "contracts/policies/policies.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/store/enrolled_policies.h"

namespace baolian::node {

Result<std::vector<std::pair<PolicyId, contracts::PolicyState>>> policies_of_same_person(
    const Services& services, const PolicyId& id) {
  std::vector<std::pair<PolicyId, contracts::PolicyState>> out;
  const auto named = contracts::find_policy(services.state(), id);
  if (!named) return out;
  TRY(const auto enrolled, services.store.get(kEnrolledPolicies, id));
  Subjects subjects;
  if (enrolled) subjects = services.pseudonyms.known(enrolled->person).lasting(services.self);
  if (std::ranges::count(subjects, named->subject) == 0) subjects.push_back(named->subject);
  std::set<PolicyId> ids = {id};
  for (const contracts::SubjectId& subject : subjects) {
    ledger::for_each_row(services.state(), contracts::keys::subject_policies(subject),
                         [&](const ledger::KeyValue& row) {
                           ids.insert(contracts::keys::last_id<PolicyId>(row.key));
                         });
  }
  for (const PolicyId& one : ids) {
    const auto policy = contracts::find_policy(services.state(), one);
    if (policy) out.emplace_back(one, *policy);
  }
  std::ranges::sort(out, {}, [](const auto& one) { return one.second.enrolled_at; });
  return out;
}

}  // namespace baolian::node
