/// The check of another party's encryption key. It needs no randomness, so contracts may use it.
#pragma once

#include "core/ids.h"

namespace baolian::crypto {

/// Whether seal() accepts the key: it is an X25519 key and not of low order.
bool can_seal_to(const EncryptionKey& key);

}  // namespace baolian::crypto
