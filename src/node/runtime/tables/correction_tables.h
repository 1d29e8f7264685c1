/// What a hospital keeps to tell corrected data from the data that it replaces.
#pragma once

#include <utility>

#include "node/runtime/store/tables.h"

namespace baolian::node {

/// By a keyed hash of the stay number and the kind of time: how the reported file dates itself. The
/// kind "clock lead" is a duration: how far that date was ahead of this node's clock.
inline constexpr Table<Salt, TimeMs> kSourceTimes{157, "source_times"};
/// By a version of a bill or a draft (claims/duplicates/bill_order.h), and a member who has sent
/// it: the time of that file's export; zero if it states none.
inline constexpr Table<std::pair<Salt, MemberId>, TimeMs> kBillSenders{169, "bill_senders"};
/// By the start of their day: rows on the chain with an access that was another person's
/// (records/reports/misreported_rows.h).
inline constexpr Table<std::pair<TimeMs, LogMark>, Mark> kMisreportedRows{158, "misreported_rows"};

}  // namespace baolian::node
