#include "node/persons/pseudonyms/added_numbers.h"

#include <algorithm>

#include "contracts/policies/policies.h"
#include "crypto/hash.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/store/enrolled_policies.h"

namespace baolian::node {
namespace {

/// By a hash of the old and of the new number: the policies that join them.
constexpr Table<std::pair<Salt, PolicyId>, Mark> kJoinedNumbers{265, "joined_numbers",
                                                                TableClass::permanent};

Salt joined_number_key(const Services& services, const Commitment& question) {
  return services.keys.keyed_hash("joined number", question.view());
}

}  // namespace

Commitment question_about_number(std::string_view number) {
  return contracts::id_cast<Commitment>(
      crypto::hash_in_domain(crypto::domain::kId, {as_bytes("added numbers"), as_bytes(number)}));
}

Result<std::string> number_of_question(const Services& services, const Commitment& question) {
  TRY(const auto rows,
      services.store.scan_of(kJoinedNumbers, joined_number_key(services, question)));
  for (const auto& row : rows) {
    if (!contracts::find_policy(services.state(), row.key.second)) continue;
    TRY(const auto enrolled, services.store.get(kEnrolledPolicies, row.key.second));
    if (enrolled) return enrolled->person;
  }
  return Error{Errc::not_found, {}};
}

void put_repetition(const Services& services, const NumberedPolicy& old,
                    const NumberedPolicy& added, Changes& changes) {
  changes.put(kRepeatedPolicies, added.policy, old.policy);
  for (const std::string& number : {old.number, added.number})
    changes.put(kJoinedNumbers,
                {joined_number_key(services, question_about_number(number)), added.policy}, {});
}

Result<PolicyId> original_policy(const Services& services, const PolicyId& policy) {
  TRY(const auto repeated, services.store.get(kRepeatedPolicies, policy));
  return repeated.value_or(policy);
}

Result<std::vector<std::string>> numbers_of_person(const Services& services,
                                                   std::string_view number) {
  std::vector<std::string> out = {vault::normalize_person_id(number)};
  for (std::size_t i = 0; i < out.size(); ++i) {
    TRY(const auto rows,
        services.store.scan_of(kJoinedNumbers,
                               joined_number_key(services, question_about_number(out[i]))));
    for (const auto& row : rows) {
      const PolicyId& added = row.key.second;
      if (!contracts::find_policy(services.state(), added)) continue;  // no officer has signed it
      TRY(const PolicyId old, original_policy(services, added));
      for (const PolicyId& one : {old, added}) {
        TRY(const auto enrolled, services.store.get(kEnrolledPolicies, one));
        if (enrolled && !std::ranges::contains(out, enrolled->person))
          out.push_back(enrolled->person);
      }
    }
  }
  return out;
}

std::vector<contracts::SubjectId> subjects_of_insured(const Services& services,
                                                      std::string_view number) {
  Subjects out;
  for (const std::string& one : or_throw(numbers_of_person(services, number)))
    out.append_range(services.pseudonyms.known(one).lasting(services.self));
  return out;
}

}  // namespace baolian::node
