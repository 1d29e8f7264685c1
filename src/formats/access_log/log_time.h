/// Times as databases, spreadsheets and logs write them.
#pragma once

#include <optional>
#include <string_view>

#include "core/ids.h"

namespace baolian::access_log {

inline constexpr std::uint64_t kMinuteMs = 60'000;
inline constexpr std::uint64_t kHourMs = 60 * kMinuteMs;
inline constexpr std::uint64_t kDayMs = 24 * kHourMs;

struct ZonedTime {
  TimeMs at;
  std::int16_t utc_offset_minutes = 0;
};

/// Reads "2026-12-21T08:02:11.5+08:00", "2026/12/21 8:02", "2026年12月21日 下午2:05" and
/// "20261221080211". nullopt without a time of day, or if the year is not first: 01/02/2026 has
/// two meanings.
std::optional<ZonedTime> read_time(std::string_view text, std::int16_t utc_offset_minutes);

/// When the civil hour or day of this time began. Requires: a time after 1970-01-02.
TimeMs start_of(std::uint64_t unit_ms, TimeMs time, std::int16_t utc_offset_minutes);

}  // namespace baolian::access_log
