/// Public-key encryption without a sender's identity: sealed boxes of libsodium (X25519,
/// XSalsa20-Poly1305), or in the suite `sm` a stream under a key that SM2 encrypts.
#pragma once

#include <memory>
#include <vector>

#include "core/ids.h"
#include "core/result.h"
#include "crypto/secret.h"

namespace baolian::crypto {

class Sm2Key;

struct EncryptionKeyPair {
  EncryptionKey public_key;
  Secret secret_key;                    ///< of X25519
  std::shared_ptr<const Sm2Key> sm2{};  ///< instead, in the suite `sm`
};
/// Requires: seed.size() == 32.
EncryptionKeyPair make_encryption_key_pair(const Secret& seed);

/// The keys of one owner. Others may have encrypted to a replaced key just before it was replaced.
struct EncryptionKeyRing {
  EncryptionKeyPair present;
  std::vector<EncryptionKeyPair> replaced;  ///< newest first
};

/// Encrypts to the owner of a key. Returns: Errc::bad_public_key unless can_seal_to().
Result<Bytes> seal(const EncryptionKey& to, BytesView plaintext);
/// Returns: Errc::cannot_open if the box was encrypted to another key or was changed.
Result<Secret> open_sealed(const EncryptionKeyPair& key, BytesView box);
/// Opens the box with the key to which it was encrypted.
Result<Secret> open_sealed(const EncryptionKeyRing& keys, BytesView box);

}  // namespace baolian::crypto
