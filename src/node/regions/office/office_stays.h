/// How a stay of another region becomes a stay of the office. All hospitals share the office's
/// name on the chain, so their numbers must be kept apart here.
#pragma once

#include <string>

#include "formats/fhir/fhir.h"
#include "node/regions/office/office_accounts.h"
#include "node/runtime/tables/office_tables.h"

namespace baolian::node::regions {

/// The stored row, or a new one. It writes the row again if a restore has lost it. Returns: the
/// errors of the store and of TagScope::ask().
Result<OfficeStay> find_office_stay(const Services& services, const Hospital& hospital,
                                    const EncounterId& sent_id);
/// Requires: a TagScope with the number.
EncounterId id_of_number(const Services& services, const std::string& number);
/// The hospital's version that this chain has; 0: none, or not known.
Result<std::uint32_t> version_taken(const Services& services, const OfficeStay& stay);

/// Decodes a stranger's bill, and checks what the reader of FHIR guarantees for an own one.
/// Returns: Errc::bad_argument.
Result<contracts::ClaimPayload> read_sent_bill(BytesView bytes, const ledger::Genesis& home,
                                               std::uint32_t last_day);
/// The bill under the office's numbers, without a source record. Returns: Errc::bad_argument.
Result<fhir::Discharge> relayed_discharge(const Services& services, const OfficeStay& stay,
                                          contracts::ClaimPayload bill);

}  // namespace baolian::node::regions
