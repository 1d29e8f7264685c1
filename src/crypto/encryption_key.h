/// The check of another party's encryption key. It needs no randomness, so contracts may use it.
#pragma once

#include "core/ids.h"

namespace baolian::crypto {

/// Whether seal() accepts the key: it is of the suite, and on the curve (SM2) or not of low order
/// (X25519).
bool can_seal_to(const EncryptionKey& key);

}  // namespace baolian::crypto
