/// Versions that have no message: earlier releases reported them, or they were lost with a disk.
/// Those releases kept some facts only as keyed hashes, which a message must name to find them. So
/// a stay is converted when its next message comes.
#pragma once

#include "node/claims/hospital/inbox/inbox_store.h"

namespace baolian::node {

/// BillStatement::sender. Each system has its own clock; all clerks have the billing system's.
MemberId clock_of_sender(const Services& services, const MemberId& sender);

/// Sets `inbox.reported`. A reported version that the inbox lacks counts as accepted. Returns: the
/// errors of the local store.
Result<void> enter_reported_version(const Services& services,
                                    const std::optional<EarlierReport>& report, StayInbox& inbox);

/// Finds the earlier version that the bill is or completes, and what those releases knew of its
/// invoices.
void match_earlier_versions(const Services& services, const EncounterId& stay,
                            const fhir::Discharge& discharge, BillStatement& says,
                            StayInbox& inbox);

/// Whether they saw a file of this person or stay that cancels the invoice, and took no new bill.
bool was_seen_cancelled(const Services& services, const contracts::ClaimPayload& bill,
                        const std::string& bare);

/// The amounts and items of an invoice, in any order of the items. Stored hashes depend on it.
std::string invoice_charges_text(const contracts::ClaimPayload& bill, std::size_t index);

}  // namespace baolian::node
