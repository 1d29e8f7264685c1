/// The secrets that this node has asked for. Those of its own patients and customers are in the
/// local store, so that it serves them without the evaluators. All others stay in memory for some
/// minutes: a stolen disk must not name the persons about whom an auditor asked.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "core/mutex.h"
#include "node/persons/pseudonyms/person.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

struct KeptSecret {
  KeyName key;
  NumberSecret secret;

  FIELDS(KeptSecret){FIELD(key, "under which key"), FIELD(secret, "of the number")};
};

struct KeptSecrets {
  static constexpr std::uint32_t kSecretsMax = 100'000;

  Version<1> version;
  TimeMs until;
  std::vector<KeptSecret> secrets;

  FIELDS(KeptSecrets){
      FIELD(until, "when the row is erased, ms"),
      FIELD(secrets, at_most(kSecretsMax), "of one number"),
  };
};

/// Sorts the result of CheckedAnswers::secrets() by number.
void add_secrets(std::map<std::string, SecretsByKey>& to, const Evaluation& asked,
                 const std::vector<NumberSecret>& secrets);

/// Threads: safe for concurrent use.
class SecretCache {
 public:
  explicit SecretCache(const Services& services) : services_(services) {}

  SecretsByKey find(const std::string& number) const;
  void add(const Evaluation& asked, const std::vector<NumberSecret>& secrets);
  /// The row is durable with the next commit of the local store.
  void keep(const std::string& number, const SecretsByKey& secrets, TimeMs until);

  /// Forgets what was in memory at the last call.
  void age();
  /// Looks at the next rows of the store, and erases those that ended before `now`.
  void sweep(TimeMs now);

 private:
  Salt name_of(const std::string& number) const;

  const Services& services_;
  Mutex rows_mutex_;  // from reading a row until it is written
  std::optional<Salt> swept_ GUARDED_BY(rows_mutex_);
  mutable Mutex mutex_;
  std::map<std::string, SecretsByKey> newer_ GUARDED_BY(mutex_);
  std::map<std::string, SecretsByKey> older_ GUARDED_BY(mutex_);
  std::size_t newer_count_ GUARDED_BY(mutex_) = 0;
};

}  // namespace baolian::node
