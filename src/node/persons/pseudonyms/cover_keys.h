/// The pseudonyms under which hospitals look for a policy.
#pragma once

#include "node/persons/pseudonyms/person.h"

namespace baolian::node {

/// Whether hospitals find a policy of this person under `subject` on each day of a cover that
/// begins on `from_day`. Otherwise an insurer could take a premium and never get a claim.
bool is_found_at_stays(const Person& person, const contracts::SubjectId& subject,
                       std::uint32_t from_day);

}  // namespace baolian::node
