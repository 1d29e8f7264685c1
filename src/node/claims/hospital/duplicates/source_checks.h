/// Faults that only the hospital's FHIR resources show, because the bill does not keep these facts.
#pragma once

#include <map>

#include "node/claims/hospital/discharges/bill_gate.h"

namespace baolian::node {

struct SourceFindings {
  bool contradicts_number = false;  ///< the patient's birth date is another person's
  /// The numbers of two invoices of which one may have been issued in place of the other.
  std::optional<std::pair<std::string, std::string>> overlap{};
};
SourceFindings check_source(const fhir::Discharge& discharge);

/// The totals above zero that the file's cancelled Claims state, by invoice number.
std::map<std::string, std::uint64_t> cancelled_totals(const fhir::Discharge& discharge);

/// The latest `meta.lastUpdated` of the file's Claims and Invoices; zero if it has none up to its
/// arrival. The times of the Bundle date the envelope, so they count only with `trust_bill_times`.
TimeMs update_time(const Services& services, std::string_view bundle, TimeMs arrived);

}  // namespace baolian::node
