#include "node/claims/hospital/discharges/unfiled_encounters.h"

#include "crypto/hash.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

constexpr std::size_t kKeysAtOnce = 1'000;

}  // namespace

UnfiledEncounters::UnfiledEncounters(const LocalStore& store, const vault::StorageKeys& key,
                                     SubjectsOf subjects)
    : store_(store),
      index_key_(crypto::Secret::copy_of(key.hash_key(vault::HashKey::stays_of_persons).view())),
      subjects_(std::move(subjects)) {
  for (std::optional<Commitment> last;;) {
    const auto keys = store_.keys(kStays, last, kKeysAtOnce);
    if (!keys || keys->empty()) return;
    count_ += keys->size();
    last = keys->back();
  }
}

Hash UnfiledEncounters::hash_of(const contracts::SubjectId& subject) const {
  return crypto::hmac(index_key_.view(), {encode(subject)});
}

std::vector<Hash> UnfiledEncounters::hashes_of_person(const UnfiledEncounter& stay) const {
  std::vector<Hash> out;
  for (const contracts::SubjectId& subject : subjects_(stay)) {
    if (!subject.audience.is_zero()) out.push_back(hash_of(subject));
  }
  return out;
}

void UnfiledEncounters::keep(const UnfiledEncounter& stay, Changes with) {
  const Commitment list = stay.list();
  with.put(kStays, list, stay);
  for (const Hash& person : hashes_of_person(stay))
    with.put(kStaysOfPersons, {person, list}, Mark());
  const std::lock_guard lock(mutex_);
  if (!store_.has(kStays, list)) ++count_;
  store_.commit_later(std::move(with));
}

/// If a power failure undoes it, the next look at the stay does it again.
void UnfiledEncounters::forget(const UnfiledEncounter& stay, Changes with) {
  const Commitment list = stay.list();
  with.erase(kStays, list);
  for (const Hash& person : hashes_of_person(stay)) with.erase(kStaysOfPersons, {person, list});
  const std::lock_guard lock(mutex_);
  if (store_.has(kStays, list)) --count_;
  store_.commit_later(std::move(with));
}

void UnfiledEncounters::put_aside(const UnfiledEncounter& stay, TimeMs lapses_at) {
  Changes changes;
  changes.put(kFiledStays, {day_of_lapse(lapses_at), stay.encounter}, stay);
  forget(stay, std::move(changes));
}

void UnfiledEncounters::bring_back(const EncounterId& encounter, TimeMs lapses_at) {
  const std::pair key{day_of_lapse(lapses_at), encounter};
  const auto stay = or_throw(store_.get(kFiledStays, key));
  if (!stay) return;
  Changes changes;
  changes.erase(kFiledStays, key);
  keep(*stay, std::move(changes));
}

void UnfiledEncounters::forget_lapsed(TimeMs now) const {
  for (std::size_t erased = kKeysAtOnce; erased == kKeysAtOnce;) {
    const auto oldest = store_.keys(kFiledStays, std::nullopt, kKeysAtOnce);
    if (!oldest) return;
    Changes changes;
    for (const auto& key : *oldest) {
      if (key.first < day_of_lapse(now)) changes.erase(kFiledStays, key);
    }
    erased = changes.size();
    store_.commit_later(std::move(changes));
  }
}

std::optional<UnfiledEncounter> UnfiledEncounters::find(const Commitment& list,
                                                        const EncounterId& encounter,
                                                        TimeMs lapses_at) const {
  if (auto stay = waiting(list)) return stay;
  return or_throw(store_.get(kFiledStays, {day_of_lapse(lapses_at), encounter}));
}

std::optional<UnfiledEncounter> UnfiledEncounters::waiting(const Commitment& list) const {
  return or_throw(store_.get(kStays, list));
}

std::vector<UnfiledEncounter> UnfiledEncounters::of_subject(
    const contracts::SubjectId& subject) const {
  std::vector<UnfiledEncounter> out;
  for (const auto& row : or_throw(store_.scan_of(kStaysOfPersons, hash_of(subject)))) {
    if (auto stay = waiting(row.key.second)) out.push_back(*std::move(stay));
  }
  return out;
}

std::vector<UnfiledEncounter> UnfiledEncounters::take_turn(const Commitment& list,
                                                           std::size_t count) const {
  std::vector<UnfiledEncounter> out;
  auto rows = store_.scan(kStays, list, count);
  if (!rows) return out;
  Changes index;
  for (auto& [key, stay] : *rows) {
    for (const Hash& person : hashes_of_person(stay))
      index.put(kStaysOfPersons, {person, key}, Mark());
    out.push_back(std::move(stay));
  }
  index.only_new(store_.rows());
  if (index.size() > 0) store_.commit_later(std::move(index));
  return out;
}

std::vector<UnfiledEncounter> UnfiledEncounters::take_filed_turn(std::optional<FiledKey>& after,
                                                                 std::size_t count) const {
  std::vector<UnfiledEncounter> out;
  const auto page = store_.keys(kFiledStays, std::exchange(after, std::nullopt), count);
  if (!page) return out;
  for (const FiledKey& key : *page) {
    auto stay = store_.get(kFiledStays, key);
    if (stay && *stay) out.push_back(**std::move(stay));  // otherwise in the next round
  }
  if (page->size() == count) after = page->back();
  return out;
}

}  // namespace baolian::node
