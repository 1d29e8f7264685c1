/// The stream of the suite `sm`: a nonce, SM4 in counter mode, and HMAC-SM3 (docs/spec/formats.md,
/// Suites). Other folders call encrypt_stream().
#pragma once

#include <optional>

#include "core/bytes.h"
#include "crypto/secret.h"

namespace baolian::crypto {

Bytes make_sm4_stream(const Secret& key, BytesView associated_data, BytesView plaintext);
/// nullopt for a wrong key, other associated data, or bytes that were changed, removed or added.
std::optional<Secret> open_sm4_stream(const Secret& key, BytesView associated_data,
                                      BytesView stream);

}  // namespace baolian::crypto
