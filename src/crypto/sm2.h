/// SM2 (GB/T 32918) by OpenSSL, in forms of fixed length. Only this folder and its tests use it.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <string_view>

#include "core/ids.h"
#include "crypto/secret.h"
#include "crypto/suite.h"

struct evp_pkey_st;

namespace baolian::crypto {

/// A public key, or a key pair. Copies share it. Thread-safe.
class Sm2Key {
 public:
  /// C1 with both coordinates, and C3.
  static constexpr std::size_t kCiphertextOverheadBytes = 65 + 32;

  /// Requires: seed.size() == 32, and `use` is one of the two SM2 algorithms.
  static Sm2Key of_seed(const Secret& seed, Algorithm use);
  /// Requires: the scalar is big-endian, from 1 to n - 2.
  static Sm2Key of_scalar(BytesView scalar, Algorithm use);
  /// `key` is a PublicKey or an EncryptionKey. nullopt unless x is below p and on the curve.
  static std::optional<Sm2Key> of_public(BytesView key);

  /// The algorithm with the parity of y, then x.
  BytesView public_bytes() const { return public_; }

  /// r and s, big-endian. Each call gives another signature. Requires: a key pair.
  Signature sign(BytesView message) const;
  bool verify(BytesView message, const Signature& signature) const;

  /// C1, C3 and C2. Requires: `plaintext` is not empty.
  Bytes encrypt(BytesView plaintext) const;
  /// nullopt for a ciphertext that was changed or is for another key. Requires: a key pair.
  std::optional<Secret> decrypt(BytesView ciphertext) const;

 private:
  std::shared_ptr<evp_pkey_st> key_;
  std::array<std::uint8_t, PublicKey::kSize> public_{};
};

}  // namespace baolian::crypto
