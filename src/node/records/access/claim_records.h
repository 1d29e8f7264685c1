/// Requests the records of a claim for its insurer: the sealed bill and records supplied later.
#pragma once

#include <optional>

#include "ledger/transaction.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Requests a record of a claim from its custodian once the custodian's node can answer. Requests
/// it again if the grant ended without a delivery. Returns: as submit_once().
Result<TimeMs> request_claim_record(const Services& services, const ClaimId& claim,
                                    const contracts::RecordRef& record);

/// Whether the chain refused the request, so that the record will not come.
bool is_claim_record_refused(const Services& services, const ClaimId& claim,
                             const contracts::RecordRef& record);

/// The grant under which the record is delivered or was delivered; nullopt if the chain has not
/// executed the request yet, or refused it.
std::optional<GrantId> granted_claim_record(const Services& services, const ClaimId& claim,
                                            const contracts::RecordRef& record);

/// The program's access to the bill of this grant, if it will decide as soon as the chain has the
/// receipt. Sent with the receipt, it needs no block of its own.
std::optional<ledger::Operation> reading_with_receipt(const Services& services, const GrantId& id);

}  // namespace baolian::node
