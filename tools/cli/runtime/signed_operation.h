/// Operations that a member signs with its own key and sends as a transaction of its own: votes and
/// changes of members.
#pragma once

#include "cli/runtime/client.h"
#include "contracts/operations.h"

namespace baolian::cli {

/// Sends the operation and waits for its outcome. Returns: {"height", "block_time_ms", "code"};
/// Errc::rejected with the receipt's code and advice; the errors of the connection and the node.
Result<nlohmann::json> send_signed(const Context& context, const ledger::Operation& operation);

RequestId new_request_id();

template <typename Content>
Result<nlohmann::json> send_signed(const Context& context, const Content& content) {
  return send_signed(context, contracts::make_operation(content, new_request_id()));
}

}  // namespace baolian::cli
