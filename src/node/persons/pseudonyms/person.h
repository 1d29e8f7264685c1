/// The pseudonyms of one person, as far as a node has the secrets.
///
/// | value | HMAC with | over |
/// |---|---|---|
/// | policy pseudonym | the insurer's secret | "subject" |
/// | pseudonym of the person's own key for care | the care secret | "subject" |
/// | visit pseudonym | the care secret | "visit", u32 first day |
/// | day tag | the care secret | "day", u32 day |
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "contracts/types.h"
#include "node/persons/pseudonyms/evaluation.h"
#include "vault/subject_keys.h"

namespace baolian::node {

using SecretsByKey = std::map<KeyName, NumberSecret>;
using Subjects = std::vector<contracts::SubjectId>;
inline constexpr InstitutionId kCare{};

/// Pseudonyms::find() makes it.
struct Person {
  std::string number;  ///< normalized
  SecretsByKey secrets;
  bool is_complete = true;                      ///< it has all secrets that were wanted
  std::shared_ptr<const KeyCalendar> calendar;  ///< by which the secrets were chosen
  const vault::SubjectKeys* old_keys = nullptr;
  std::uint32_t today = 0;

  /// The pseudonym that lasts as long as the keys of this day: of a policy, or of the person's own
  /// key. Returns: Errc::not_authorized if the secret or the old key is missing.
  Result<contracts::SubjectId> lasting(const InstitutionId& audience, std::uint32_t day) const;
  /// All of these, ascending by audience and then by time; or those of one audience.
  Subjects lasting() const;
  Subjects lasting(const InstitutionId& audience) const;
  /// Returns: as lasting(); Errc::bad_argument for a day in the future.
  Result<contracts::SubjectId> visit(std::uint32_t first_day) const;
  /// Every pseudonym that a visit can have, the oldest first.
  Subjects possible_visits() const;
  /// Those of vault::tagged_days(), padded. Returns: as lasting().
  Result<std::vector<DayTag>> day_tags(std::uint32_t first_day, std::uint32_t last_day) const;

  bool has(const contracts::SubjectId& subject) const;
  /// The keys of the evaluators that give this pseudonym.
  std::optional<std::uint32_t> keys_of(const contracts::SubjectId& subject) const;
};

}  // namespace baolian::node
