/// Encryption of payloads with a 32-byte data key. The default is libsodium's secretstream
/// (XChaCha20-Poly1305) in chunks of 64 KiB; `sm` has sm4_stream.h. The default does not commit to
/// its key: a ciphertext can be made that two keys decrypt to different texts. After decryption,
/// compare the plaintext hash with the one in the record commitment, as vault/envelope.h does.
#pragma once

#include "core/bytes.h"
#include "core/result.h"
#include "crypto/secret.h"

namespace baolian::crypto {

inline constexpr std::size_t kDataKeyBytes = 32;
inline constexpr std::size_t kStreamChunkBytes = 64 * 1024;

/// The default's result is a 24-byte header, then chunks with 17 more bytes each. The last chunk is
/// marked as final, so that missing chunks are detected. `associated_data` is authenticated with
/// every chunk. Requires: key.size() == 32.
Bytes encrypt_stream(const Secret& key, BytesView associated_data, BytesView plaintext);
/// Returns: Errc::cannot_open for a wrong key, other associated data, or bytes that were changed,
/// removed or added.
Result<Secret> decrypt_stream(const Secret& key, BytesView associated_data, BytesView ciphertext);

}  // namespace baolian::crypto
