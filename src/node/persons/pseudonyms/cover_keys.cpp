#include "node/persons/pseudonyms/cover_keys.h"

#include <algorithm>

#include "node/persons/pseudonyms/pseudonyms.h"

namespace baolian::node {

bool is_found_at_stays(const Person& person, const contracts::SubjectId& subject,
                       std::uint32_t from_day) {
  if (std::ranges::count(person.lasting(subject.audience), subject) == 0) return false;
  const std::uint32_t earliest = from_day - std::min(from_day, PersonScope::kDaysUntilCover);
  const auto keys = person.keys_of(subject);
  if (!keys) return !person.calendar->of_day(earliest);  // the old keys were in use then
  return std::ranges::count(person.calendar->between(earliest, from_day), *keys) > 0;
}

}  // namespace baolian::node
