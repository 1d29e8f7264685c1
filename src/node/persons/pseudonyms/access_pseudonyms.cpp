#include "node/persons/pseudonyms/access_pseudonyms.h"

#include "crypto/hash.h"
#include "crypto/random.h"
#include "node/persons/pseudonyms/pseudonyms.h"

namespace baolian::node {
namespace {

/// Accesses have no old keys, so the first keys also serve the days before them.
std::optional<KeyName> access_key(const KeyCalendar& calendar, const InstitutionId& reporter,
                                  std::uint32_t day) {
  std::optional<std::uint32_t> keys = calendar.of_day(day);
  for (const auto& row : calendar.rows) {
    if (!keys && row.is_complete() && row.first_day != contracts::kTagKeys) keys = row.first_day;
  }
  if (!keys || calendar.row(*keys)->destroyed != 0) return std::nullopt;
  return KeyName{KeyUse::access, reporter, *keys};
}

Pseudonym access_pseudonym(const NumberSecret& secret, std::uint32_t day) {
  return Pseudonym::from(crypto::hmac(secret.view(), {as_bytes("access"), encode(day)}).view());
}

}  // namespace

Result<std::vector<Pseudonym>> access_pseudonyms(const Services& services,
                                                 std::span<const std::string> persons,
                                                 std::uint32_t day) {
  constexpr std::uint64_t kKeepMs = 31 * std::uint64_t{86'400'000};
  std::vector<Pseudonym> out;
  if (persons.empty()) return out;
  TRY(const auto calendar, services.pseudonyms.ready_calendar());
  const auto key = access_key(*calendar, services.self, day);
  if (!key) {
    return fail(Errc::timed_out,
                "the network has no pseudonym key holders yet: `baolian gov propose --evaluators`");
  }
  std::vector<std::string> numbers;
  for (const std::string& one : persons) numbers.push_back(vault::normalize_person_id(one));
  TRY(const auto secrets, services.pseudonyms.secrets(numbers, {*key}, kKeepMs));
  for (const SecretsByKey& one : secrets) out.push_back(access_pseudonym(one.at(*key), day));
  return out;
}

Result<std::vector<std::vector<Pseudonym>>> access_pseudonyms_of(
    const Services& services, std::string_view person, std::span<const ReportedDays> wanted) {
  TRY(const auto calendar, services.pseudonyms.ready_calendar());
  std::set<KeyName> keys;
  for (const ReportedDays& days : wanted) {
    for (std::uint32_t day = days.first_day; day <= days.last_day; ++day) {
      if (const auto key = access_key(*calendar, days.reporter, day)) keys.insert(*key);
    }
  }
  const std::string number = vault::normalize_person_id(person);
  TRY(const auto secrets,
      services.pseudonyms.secrets_for(services.self, number, {keys.begin(), keys.end()}));
  std::vector<std::vector<Pseudonym>> out;
  for (const ReportedDays& days : wanted) {
    auto& list = out.emplace_back();
    for (std::uint32_t day = days.first_day; day <= days.last_day; ++day) {
      const auto key = access_key(*calendar, days.reporter, day);
      // Without keys no row is the person's, and a random value matches none.
      list.push_back(key ? access_pseudonym(secrets.at(*key), day)
                         : crypto::random_id<Pseudonym>());
    }
  }
  return out;
}

}  // namespace baolian::node
