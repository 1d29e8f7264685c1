/// What the calls of a visit or a sale say about its kind of bill. Internal to fhir/.
#pragma once

#include "formats/fhir/national/stay.h"

namespace baolian::fhir {

enum class CareKind : std::uint8_t { stay, ordinary_visit, emergency, special_visit, sale };

/// Returns: Errc::fhir_invalid if the `med_type` of a visit is missing, not known, or not the same
/// in all valid settlements.
Result<CareKind> kind_of_care(const NationalStay& stay);

/// The number of a sale's first prescription; empty if it has none. `notes` says if it has more.
std::string prescription_of_sale(const NationalInvoice& invoice, std::vector<std::string>& notes);

}  // namespace baolian::fhir
