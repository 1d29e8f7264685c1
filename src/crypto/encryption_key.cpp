#include "crypto/encryption_key.h"

#include <sodium.h>

#include <array>

#include "crypto/sm2.h"

namespace baolian::crypto {

bool can_seal_to(const EncryptionKey& key) {
  if (!is_encryption_key(key)) return false;
  if (suite() == Suite::sm) return Sm2Key::of_public(key.view()).has_value();
  // X25519 makes every scalar a multiple of 8, so each gives zero for the same points.
  const std::array<std::uint8_t, crypto_scalarmult_SCALARBYTES> scalar{};
  std::array<std::uint8_t, crypto_scalarmult_BYTES> product{};
  return crypto_scalarmult(product.data(), scalar.data(), key.bytes.data() + 1) == 0;
}

}  // namespace baolian::crypto
