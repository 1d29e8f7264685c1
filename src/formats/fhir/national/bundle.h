/// Writes a stay of the national interface as a FHIR Bundle. The Bundle becomes the source record,
/// so it has only the facts of the bill. Internal to fhir/.
#pragma once

#include <string>

#include "formats/fhir/fhir.h"
#include "formats/fhir/national/visit.h"

namespace baolian::fhir {

/// Adds to the notes of `stay`.
/// Returns: Errc::fhir_invalid, fhir_no_person, bad_amount or limit_exceeded, with call and field.
Result<std::string> national_bundle(const std::string& number, NationalStay& stay, CareKind kind,
                                    const FhirOptions& options);

}  // namespace baolian::fhir
