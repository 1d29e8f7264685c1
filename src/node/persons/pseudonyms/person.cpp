#include "node/persons/pseudonyms/person.h"

#include <algorithm>

#include "crypto/hash.h"

namespace baolian::node {
namespace {

using contracts::SubjectId;

/// A list tries each day. So days before the founding are folded into this many.
constexpr std::uint32_t kDaysBeforeFounding = 512;
/// Room for clocks that differ.
constexpr std::uint32_t kDaysAhead = 31;

SubjectId lasting_of(const KeyName& key, const NumberSecret& secret) {
  return {key.audience, Pseudonym::from(crypto::hmac(secret.view(), {as_bytes("subject")}).view())};
}

SubjectId visit_of(const NumberSecret& secret, std::uint32_t day) {
  const Hash value = crypto::hmac(secret.view(), {as_bytes("visit"), encode(day)});
  return {kCare, Pseudonym::from(value.view())};
}

std::uint32_t earliest_day(const KeyCalendar& calendar) {
  return calendar.founding_day - std::min(calendar.founding_day, kDaysBeforeFounding);
}

/// The first day of visits under these keys, and the day after the last. A node that had not seen
/// the next keys yet may have used these a little longer.
std::pair<std::uint32_t, std::uint32_t> days_of(const Person& person, const KeyName& key) {
  if (key.audience != kCare) return {0, 0};
  std::uint32_t last = person.today;
  for (const auto& row : person.calendar->rows) {
    const bool follows = row.is_complete() && !row.is_retired && row.first_day > key.first_day;
    if (follows) last = std::min(last, row.first_day);
  }
  return {std::max(key.first_day, earliest_day(*person.calendar)), last + kDaysAhead + 1};
}

/// nullopt: the day has the old keys.
Result<std::optional<NumberSecret>> secret_of(const Person& person, const InstitutionId& audience,
                                              std::uint32_t day) {
  const auto keys = person.calendar->of_day(day);
  if (!keys && person.calendar->has_old_keys) return std::optional<NumberSecret>();
  const auto found = person.secrets.find({KeyUse::person, audience, keys.value_or(0)});
  if (found != person.secrets.end()) return std::optional(found->second);
  return fail(Errc::not_authorized,
              "this institution gets no pseudonyms of that audience and day; ask at a hospital or "
              "the medical-insurance bureau");
}

}  // namespace

Result<SubjectId> Person::lasting(const InstitutionId& audience, std::uint32_t day) const {
  TRY(const auto secret, secret_of(*this, audience, day));
  if (!secret) return old_keys->subject(audience, number);
  return lasting_of({KeyUse::person, audience, 0}, *secret);
}

Subjects Person::lasting() const {
  Subjects out = old_keys->subjects_of(number);
  for (const auto& [key, secret] : secrets) out.push_back(lasting_of(key, secret));
  std::ranges::stable_sort(out, {}, &SubjectId::audience);
  return out;
}

Subjects Person::lasting(const InstitutionId& audience) const {
  Subjects out;
  if (const auto old = old_keys->subject(audience, number)) out.push_back(*old);
  for (const auto& [key, secret] : secrets) {
    if (key.audience == audience) out.push_back(lasting_of(key, secret));
  }
  return out;
}

Result<SubjectId> Person::visit(std::uint32_t first_day) const {
  TRY(const auto secret, secret_of(*this, kCare, first_day));
  if (!secret) return old_keys->subject(kCare, number);
  if (first_day > today + kDaysAhead) {
    return fail(Errc::bad_argument, "the visit begins in the future; correct its date");
  }
  const std::uint32_t earliest = earliest_day(*calendar);
  return visit_of(*secret,
                  first_day < earliest ? earliest + first_day % kDaysBeforeFounding : first_day);
}

Subjects Person::possible_visits() const {
  Subjects out;
  if (const auto old = old_keys->subject(kCare, number)) out.push_back(*old);
  for (const auto& [key, secret] : secrets) {
    const auto [first, end] = days_of(*this, key);
    for (std::uint32_t day = first; day < end; ++day) out.push_back(visit_of(secret, day));
  }
  return out;
}

Result<std::vector<DayTag>> Person::day_tags(std::uint32_t first_day,
                                             std::uint32_t last_day) const {
  std::set<DayTag> tags;
  for (const std::uint32_t day : vault::tagged_days(first_day, last_day)) {
    TRY(const auto secret, secret_of(*this, kCare, day));
    if (secret) {
      const Hash tag = crypto::hmac(secret->view(), {as_bytes("day"), encode(day)});
      tags.insert(DayTag::from(tag.view()));
    } else if (old_keys->can_tag()) {
      tags.insert(old_keys->day_tag(number, day));
    } else {
      return fail(Errc::not_authorized, "this node has no key for the tags of days");
    }
  }
  return vault::padded(std::move(tags));
}

bool Person::has(const SubjectId& subject) const {
  const auto old = old_keys->subject(subject.audience, number);
  return (old && *old == subject) || keys_of(subject);
}

std::optional<std::uint32_t> Person::keys_of(const SubjectId& subject) const {
  // Most questions are about the last days.
  for (auto one = secrets.rbegin(); one != secrets.rend(); ++one) {
    const auto& [key, secret] = *one;
    if (key.audience != subject.audience) continue;
    if (lasting_of(key, secret) == subject) return key.first_day;
    const auto [first, end] = days_of(*this, key);
    for (std::uint32_t day = end; day-- > first;) {
      if (visit_of(secret, day) == subject) return key.first_day;
    }
  }
  return std::nullopt;
}

}  // namespace baolian::node
