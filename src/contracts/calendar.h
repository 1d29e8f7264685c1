/// Civil days and months in the chain's fixed UTC offset. Uses no time zone database and no clock.
#pragma once

#include <cstdint>
#include <string>

#include "core/ids.h"

namespace baolian::contracts {

/// Days from 1970-01-01 to this instant in the chain's time zone; 0 for earlier days.
std::uint32_t civil_day(TimeMs time, std::int16_t utc_offset_minutes);
/// The instant at which a civil day begins; 0 if that is before 1970.
TimeMs start_of_day(std::uint32_t day, std::int16_t utc_offset_minutes);
/// Months from 1970-01 to the month of a civil day.
std::uint32_t civil_month(std::uint32_t day);
/// A civil day as "2026-01-31", a month as "2026-01".
std::string civil_date_text(std::uint32_t day);
std::string civil_month_text(std::uint32_t month);
/// The first civil day of a month (months since 1970-01).
std::uint32_t first_day_of_month(std::uint32_t month);

}  // namespace baolian::contracts
