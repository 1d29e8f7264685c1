/// FHIR dateTime and instant texts, and civil dates in a fixed UTC offset. Uses no clock and no
/// time zone database.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/ids.h"
#include "core/result.h"

namespace baolian::fhir {

/// Days since 1970-01-01 in some time zone.
using CivilDay = std::uint32_t;

enum class Precision : std::uint8_t { instant, day };

struct FhirTime {
  TimeMs at;            ///< UTC; a date without time is midnight in the given zone
  Precision precision;  ///< day = the text had no time
};

/// Reads a time such as "2026-03-05T08:00:00+08:00" or "...Z". Fractions are cut to milliseconds. A
/// date without time, "2026-03-05", is midnight at `utc_offset_minutes`. Also accepts a space
/// instead of T, a time without seconds, and an offset without colon. A leap second counts as the
/// next second.
/// Returns: Errc::fhir_invalid for other forms, impossible dates, times without offset, a year or
/// month alone, and times before 1970-01-01T00:00Z.
Result<FhirTime> parse_fhir_time(std::string_view text, int utc_offset_minutes);

/// The civil day of this instant. Returns: Errc::fhir_invalid if it is before 1970-01-01.
Result<CivilDay> civil_day(TimeMs at, int utc_offset_minutes);

/// "2026-03-05".
std::string format_civil_day(CivilDay day);

/// "2026-03-05 08:00:00+08:00".
std::string format_time(TimeMs at, int utc_offset_minutes);

}  // namespace baolian::fhir
