/// A directory of small encrypted files for data that an institution must keep secret beside its
/// records (stays that wait for a consent, forms of consents).
///
/// Each file is NAME.sealed: a secretstream under the node's storage key. Its associated
/// data is purpose ‖ "/" ‖ NAME, so that files cannot be swapped. A file is durable when put()
/// returns (file.h). Threads: safe for concurrent use on different names.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/codec.h"
#include "core/result.h"
#include "crypto/secret.h"
#include "vault/storage_keys.h"

namespace baolian::vault {

class SealedDirectory {
 public:
  /// Creates the directory if it is missing and removes incomplete files left by a crash. The
  /// parent must exist. In a node, the directory lies directly in the data directory and `purpose`
  /// is its name: a new storage key relies on that. Returns: Errc::io_failed.
  static Result<SealedDirectory> open(std::string directory, std::string purpose, StorageKeys keys);

  /// Stores or replaces a file. Requires: a name of [0-9a-z.-]. Returns: Errc::io_failed.
  Result<void> put(std::string_view name, BytesView plain) const;
  /// Returns: Errc::not_found, Errc::cannot_open for changed bytes or another key, Errc::io_failed.
  Result<crypto::Secret> get(std::string_view name) const;
  /// The same for an object in its canonical encoding. Plain bytes are wiped from memory.
  template <typename T>
  Result<void> put_object(std::string_view name, const T& object) const {
    Bytes plain = encode(object);
    auto stored = put(name, plain);
    crypto::wipe(plain);
    return stored;
  }
  template <typename T>
  Result<T> get_object(std::string_view name) const {
    TRY(const crypto::Secret plain, get(name));
    return decode<T>(plain.view());
  }
  /// Removes a file. A missing file is no error. Returns: Errc::io_failed.
  Result<void> erase(std::string_view name) const;
  /// Ascending. Returns: Errc::io_failed.
  Result<std::vector<std::string>> names() const;

 private:
  SealedDirectory(std::string directory, std::string purpose, StorageKeys keys)
      : directory_(std::move(directory)), purpose_(std::move(purpose)), keys_(std::move(keys)) {}
  std::string path_of(std::string_view name) const;
  std::string associated_data(std::string_view name) const;

  std::string directory_;
  std::string purpose_;
  StorageKeys keys_;
};

}  // namespace baolian::vault
