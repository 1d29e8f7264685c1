/// Brings all data of a node under its present storage key, while the node works.
///
/// Persistence: each file and row is replaced atomically, and each start with an old key looks at
///              all of them again. The file `<data>/storage-key` tells commands the result.
/// Threads:     one call of warning() at a time.
#pragma once

#include <atomic>
#include <optional>
#include <string>
#include <string_view>

#include "core/mutex.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

inline constexpr std::string_view kStorageKeyFile = "storage-key";

/// Content of that file. A node with its first key has none.
struct ReencryptionState {
  std::string keys{};  ///< StorageKeys::id(); empty if the file is missing or damaged
  bool is_done = false;
  std::uint64_t unreadable = 0;  ///< files and rows that no key opens

  static ReencryptionState read(const std::string& data_directory);
  /// Returns: Errc::io_failed.
  Result<void> write(const std::string& data_directory) const;
};

class Reencryption {
 public:
  /// `keys`: a copy of those with which the node writes. `store` outlives this object.
  /// `founded` counts as the time of a key that has none.
  Reencryption(Reconciler& reconciler, vault::StorageKeys keys, const LocalStore& store,
               std::string data_directory, TimeMs founded);

  /// What `node status` says about the key.
  std::optional<std::string> warning(TimeMs now);

 private:
  Result<Next> reconcile();
  Result<void> run();
  Result<void> reencrypt_folder(const std::string& folder, vault::StorageKeys::Form form);
  Result<void> reencrypt_rows();
  /// Returns an error if the node stops.
  Result<void> advance(std::string progress);

  const vault::StorageKeys keys_;
  const LocalStore& store_;
  const std::string data_;
  const TimeMs since_;
  std::atomic<bool> is_done_;
  bool awaits_removal_;
  std::uint64_t unreadable_ = 0;
  const std::atomic<bool>& stopping_;
  Mutex mutex_;
  std::string progress_ GUARDED_BY(mutex_) = "beginning";
  Task task_;
};

}  // namespace baolian::node
