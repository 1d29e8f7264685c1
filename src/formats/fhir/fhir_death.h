/// Whether a stay's resources state the patient's death.
#pragma once

#include <optional>

#include "contracts/claims/payload.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/fhir_bundle.h"

namespace baolian::fhir {

/// Whether the Patient has `deceasedDateTime`, or `deceasedBoolean` true.
bool is_deceased(const JsonNode& patient);

/// The problem possible_death, by the Patient or by the discharge disposition `exp`. Its number is
/// 1 if the stated day is before the day of discharge, otherwise 2 plus the days after it. A death
/// without a readable day has 2, because nothing says that the patient lived longer.
Result<std::optional<contracts::Problem>> stated_death(const BundleEntry& patient,
                                                       const BundleEntry& encounter,
                                                       CivilDay discharged, int utc_offset_minutes);

}  // namespace baolian::fhir
