#include "crypto/random.h"

#include <sodium.h>

#include <array>
#include <cstdio>
#include <cstdlib>

namespace baolian::crypto {

void initialize() {
  // sodium_init() may run repeatedly and in several threads, but takes a lock. The static variable
  // avoids it.
  static const int outcome = sodium_init();
  if (outcome < 0) {
    std::fputs("baolian: libsodium cannot start: no source of random bytes?\n", stderr);
    std::abort();
  }
}

void fill_random(std::span<std::uint8_t> out) {
  initialize();
  randombytes_buf(out.data(), out.size());
}

std::uint64_t random_number() {
  std::array<std::uint8_t, sizeof(std::uint64_t)> bytes{};
  fill_random(bytes);
  return first_bytes(bytes);
}

}  // namespace baolian::crypto
