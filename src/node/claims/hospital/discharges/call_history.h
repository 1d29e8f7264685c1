/// A file of the national interface has all calls of its stay so far. So its calls show whether it
/// is older or newer than another file, whatever the order of arrival. The functions do nothing for
/// a FHIR file, and return the errors of LocalStore::get().
#pragma once

#include <optional>

#include "node/claims/hospital/discharges/bill_gate.h"

namespace baolian::node {

/// The fault of a file that lacks a call which this node has seen.
Result<std::optional<BillFault>> missing_call_fault(const Services& services,
                                                    const fhir::Discharge& discharge);

/// Keeps the calls, unless some are missing and no person has accepted that.
Result<void> keep_seen_calls(const Services& services, const fhir::Discharge& discharge,
                             bool is_accepted);

/// `list`: the commitment to the record list of the version that these calls become.
void add_reported_calls(const Services& services, const fhir::Discharge& discharge,
                        const Commitment& list, Changes& changes);

/// Whether a clerk or a FHIR file has replaced the bill of these calls with the version `list`,
/// and no settlement was made since.
Result<bool> are_calls_replaced(const Services& services, const fhir::Discharge& discharge,
                                const Commitment& list);

/// Whether the file has the calls of the reported version, and further ones.
Result<bool> continues_calls(const Services& services, const fhir::Discharge& discharge,
                             const Commitment& list);

/// For a version that repeats the bill; both are named by their record lists.
Result<void> copy_reported_calls(const Services& services, const Commitment& from,
                                 const Commitment& to);

}  // namespace baolian::node
