/// H of many independent messages. For SHA-256, a processor without SHA instructions hashes eight
/// of them at once in its vector registers.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <span>
#include <vector>

#include "core/bytes.h"
#include "core/ids.h"

namespace baolian::crypto {

/// False if digest_many() is no faster than digest() here: collecting messages is then wasted work.
bool has_hash_lanes();

struct HashJob {
  BytesView message;
  Hash* out = nullptr;
};

/// Sets `*out` to digest(message) for each job. Thread-safe. Requires: no `out` is in a message.
void digest_many(std::span<const HashJob> jobs);

/// Collects copies of messages for digest_many(). Not for secrets: it does not wipe the copies.
class HashBatch {
 public:
  /// Sets `out` to digest(parts), at the latest in finish(). `out` must not move until then.
  void add(std::initializer_list<BytesView> parts, Hash& out);
  /// The batch is then ready for new messages.
  void finish();

 private:
  Bytes messages_;
  std::vector<std::size_t> ends_;
  std::vector<HashJob> jobs_;
};

}  // namespace baolian::crypto
