/// A local store in a folder of a test.
#pragma once

#include <memory>
#include <string>

#include "crypto/hash.h"
#include "node/runtime/store/tables.h"

namespace baolian::node::test {

inline std::unique_ptr<LocalStore> open_store(const std::string& data_directory) {
  return LocalStore::open(data_directory + "/local", crypto::Secret::copy_of(Bytes(32, 9))).value();
}

/// For the NotificationOutbox of a test.
inline Salt person_key(std::string_view person) {
  return Salt::from(crypto::digest(as_bytes(person)).view());
}

inline std::size_t waiting_notices(const LocalStore& store) {
  return store.keys(kWaitingNotices, std::nullopt, LocalStore::kAllRows).value().size();
}

}  // namespace baolian::node::test
