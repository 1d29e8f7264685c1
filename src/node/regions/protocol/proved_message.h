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

/// Bounds a stranger's genesis or evidence without parsing it. Returns: Errc::limit_exceeded.
Result<void> check_sent_file(std::string_view file);

/// Verifies nothing. It spares the office the costly proofs and facts of other evidence.
/// Returns: Errc::evidence_invalid unless the file is about an applied export.
Result<void> check_names_export(std::string_view evidence_file);

/// Requires: `evidence` is that of the request, and it verifies. Returns: Errc::evidence_invalid
/// unless it proves an applied export of this message; the errors of read_message().
Result<ProvedMessage> prove_message(const Request& request, const ledger::Evidence& evidence);

}  // namespace baolian::node::regions
