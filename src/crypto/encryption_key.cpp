#include "crypto/encryption_key.h"

#include <sodium.h>

#include <array>

#include "crypto/signing.h"

namespace baolian::crypto {

bool can_seal_to(const EncryptionKey& key) {
  if (key.bytes[0] != static_cast<std::uint8_t>(Algorithm::x25519)) return false;
  // X25519 makes every scalar a multiple of 8, so each gives zero for the same points.
  const std::array<std::uint8_t, crypto_scalarmult_SCALARBYTES> scalar{};
  std::array<std::uint8_t, crypto_scalarmult_BYTES> product{};
  return crypto_scalarmult(product.data(), scalar.data(), key.bytes.data() + 1) == 0;
}

}  // namespace baolian::crypto
