/// Faults that only the hospital's FHIR resources show, because the bill does not keep these facts.
#pragma once

#include <map>

#include "node/claims/hospital/discharges/bill_gate.h"

namespace baolian::node {

struct SourceFindings {
  bool is_older = false;  ///< than the resources of a bill that was reported for this stay
  bool is_newer = false;  ///< by one of its times
  bool follows_wrong_clock = false;  ///< the reported file was dated in the future
  bool contradicts_number = false;   ///< the patient's birth date is another person's
  /// The numbers of two invoices of which one may have been issued in place of the other.
  std::optional<std::pair<std::string, std::string>> overlap{};
};
Result<SourceFindings> check_source(const Services& services, const fhir::Discharge& discharge);
/// The latest time at which the file says that its bill was valid; zero if it names none. The date
/// of an invoice does not count, because a bill can change after it.
TimeMs export_time(const Services& services, const fhir::Discharge& discharge);
/// Whether this export_time() lies between `since` and now, by this node's clock.
bool is_exported_since(const Services& services, TimeMs exported, TimeMs since);
/// The totals above zero that the file's cancelled Claims state, by invoice number.
std::map<std::string, std::uint64_t> cancelled_totals(const fhir::Discharge& discharge);
/// Whether a correction is dated further into the future than the reported file was. It then comes
/// from another clock, and may be older. Such a time is stored, so that a retry stops as well.
Result<bool> note_future_times(const Services& services, const fhir::Discharge& discharge);

/// For a bill that is being reported.
void keep_source_time(const Services& services, const fhir::Discharge& discharge, Changes& changes);
/// For a file that repeats the reported bill, which was still valid at the file's times.
Result<void> raise_source_times(const Services& services, const fhir::Discharge& discharge,
                                Changes& changes);

}  // namespace baolian::node
