/// Random bytes from the operating system, for keys, salts and identifiers. Consensus and contracts
/// must not use them, because they are deterministic.
#pragma once

#include <span>

#include "core/ids.h"

namespace baolian::crypto {

/// Starts libsodium. Call it once before using anything else in crypto/; further calls do nothing.
/// Ends the process if libsodium cannot start.
void initialize();

void fill_random(std::span<std::uint8_t> out);
std::uint64_t random_number();

/// A random value of a fixed-size type: `random_id<RecordId>()`.
template <typename Id>
Id random_id() {
  Id id;
  fill_random(id.bytes);
  return id;
}

}  // namespace baolian::crypto
