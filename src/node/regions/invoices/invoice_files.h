/// Reads the scans and the typed bill of a submission.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "formats/fhir/fhir.h"
#include "node/claims/hospital/invoices/submissions.h"

namespace baolian::node::invoices {

/// By the first bytes, never by a name: that of a PDF, JPEG or PNG. Empty for any other file.
std::string_view media_type_of(BytesView scan);

/// `scans` are base64. Returns: Errc::bad_argument; as read_typed_bill().
Result<SubmittedFiles> read_submitted_files(const Services& services, const std::string& person,
                                            const std::vector<std::string>& scans,
                                            std::string_view bill);

struct TypedBill {
  fhir::Discharge discharge;
  std::string hospital;
};
/// One bill of this person, whose invoices every reporter would know by the same tags. Returns:
/// Errc::bad_argument; ApiCode::bill_has_faults; the errors of fhir::read_discharges().
Result<TypedBill> read_typed_bill(const Services& services, const std::string& person,
                                  std::string_view file);

/// Code and number of each public invoice that has these digits, wherever its code ends, and with
/// any count of zeros before its number.
/// Requires: an invoice of read_typed_bill().
std::set<std::pair<std::string, std::string>> divisions_of(const contracts::Invoice& invoice);

/// The bill as the office reports it. Its source record gets the hospital, the reference of the
/// check and the scans.
fhir::Discharge handed_in_discharge(TypedBill typed, const SubmittedFiles& files,
                                    const std::string& checked);

}  // namespace baolian::node::invoices
