/// A node does business only on the newest protocol version. On an older chain it is in upgrade
/// mode: it orders, executes and serves blocks, and runs only the routes, controllers, calls and
/// messages that declare `in_upgrade_mode`. Api, Reconciler and Peers check that; functions do not.
#pragma once

#include <cstdint>

#include "core/result.h"
#include "crypto/validator_set.h"

namespace baolian::node {

/// `protocol_version`: that of the next block.
constexpr bool is_upgrade_mode(std::uint16_t protocol_version) {
  return protocol_version < crypto::kProtocolVersionReleased;
}

/// In upgrade mode, refuses with ApiCode::upgrade_required.
Result<void> check_business_allowed(std::uint16_t protocol_version);

/// Whether a signed transaction has an operation other than those of membership and records.read.
/// False for bytes that are no transaction.
bool is_business(BytesView transaction);

}  // namespace baolian::node
