#include "node/persons/pseudonyms/secret_cache.h"

#include "node/runtime/store/tables.h"

namespace baolian::node {

void add_secrets(std::map<std::string, SecretsByKey>& to, const Evaluation& asked,
                 const std::vector<NumberSecret>& secrets) {
  auto secret = secrets.begin();
  for (const KeyName& key : asked.keys) {
    for (const std::string& number : asked.numbers) to[number][key] = *secret++;
  }
}

Salt SecretCache::name_of(const std::string& number) const {
  return services_.keys.keyed_hash("secrets", as_bytes(number));
}

SecretsByKey SecretCache::find(const std::string& number) const {
  SecretsByKey out;
  if (const auto row = or_throw(services_.store.get(kSecrets, name_of(number)))) {
    for (const KeptSecret& one : row->secrets) out.emplace(one.key, one.secret);
  }
  const MutexLock lock(mutex_);
  for (const auto* recent : {&newer_, &older_}) {
    const auto found = recent->find(number);
    if (found != recent->end()) out.insert(found->second.begin(), found->second.end());
  }
  return out;
}

void SecretCache::add(const Evaluation& asked, const std::vector<NumberSecret>& secrets) {
  constexpr std::size_t kInMemoryMax = 100'000;  // about 25 MB, twice
  const MutexLock lock(mutex_);
  newer_count_ += secrets.size();
  if (newer_count_ > kInMemoryMax) {
    older_ = std::exchange(newer_, {});
    newer_count_ = secrets.size();
  }
  add_secrets(newer_, asked, secrets);
}

void SecretCache::keep(const std::string& number, const SecretsByKey& secrets, TimeMs until) {
  if (secrets.empty()) return;
  const Salt name = name_of(number);
  const MutexLock lock(rows_mutex_);
  const KeptSecrets before = or_throw(services_.store.get(kSecrets, name)).value_or(KeptSecrets());
  KeptSecrets row = before;
  row.until = std::max(row.until, day_of_lapse(until) + kLapseDayMs);
  for (const auto& [key, secret] : secrets) {
    const bool is_new = std::ranges::count(before.secrets, key, &KeptSecret::key) == 0;
    if (is_new && row.secrets.size() < KeptSecrets::kSecretsMax) {
      row.secrets.push_back({key, secret});
    }
  }
  if (row == before) return;
  Changes changes;
  changes.put(kSecrets, name, row);
  services_.store.commit_later(std::move(changes));
}

void SecretCache::age() {
  const MutexLock lock(mutex_);
  older_ = std::exchange(newer_, {});
  newer_count_ = 0;
}

void SecretCache::sweep(TimeMs now) {
  constexpr std::size_t kRowsAtOnce = 100;
  const MutexLock lock(rows_mutex_);
  const auto names = services_.store.keys(kSecrets, std::exchange(swept_, {}), kRowsAtOnce);
  if (!names) return;
  Changes changes;
  for (const Salt& name : *names) {
    const auto row = services_.store.get(kSecrets, name);
    if (row && *row && (*row)->until < now) changes.erase(kSecrets, name);
    swept_ = name;
  }
  if (changes.size() > 0) services_.store.commit_later(std::move(changes));
}

}  // namespace baolian::node
