/// Ties a message to the evidence that came with it. An office and `baolian verify` both do this.
#pragma once

#include "ledger/evidence/evidence_file.h"
#include "node/regions/protocol/messages.h"

namespace baolian::node::regions {

struct ProvedMessage {
  Message message = {};
  contracts::RecordsExport operation = {};
  Hash leaf = {};  ///< names the operation
  Height height = {};
  TimeMs at = {};  ///< of its block
};

/// Requires: `evidence` is that of the request, and it verifies. Returns: Errc::evidence_invalid
/// unless it proves an applied export of this message; the errors of read_message().
Result<ProvedMessage> prove_message(const Request& request, const ledger::Evidence& evidence);

}  // namespace baolian::node::regions
