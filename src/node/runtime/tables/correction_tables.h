/// What a hospital keeps to tell corrected data from the data that it replaces.
#pragma once

#include <utility>

#include "node/runtime/store/tables.h"

namespace baolian::node {

/// By a keyed hash of the stay number and the kind of time: how the reported file dates itself.
inline constexpr Table<Salt, TimeMs> kSourceTimes{157, "source_times"};
/// By the start of their day: rows on the chain with an access that was another person's
/// (records/reports/misreported_rows.h).
inline constexpr Table<std::pair<TimeMs, LogMark>, Mark> kMisreportedRows{158, "misreported_rows"};

}  // namespace baolian::node
