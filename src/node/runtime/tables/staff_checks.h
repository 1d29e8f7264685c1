/// The tables of the lists that the rules on staff need.
#pragma once

#include <string>
#include <utility>

#include "contracts/records/access_report.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

struct KeptVisit;

/// By hashes under a key of this node: of the number; and of number, department and first day.
using VisitKey = std::pair<LogMark, LogMark>;
inline constexpr Table<VisitKey, KeptVisit> kVisits{247, "visits", TableClass::work};
/// When the last complete list of visits came. Its one key is 0.
inline constexpr Table<Height, TimeMs> kVisitsArrived{248, "visits_arrived", TableClass::permanent};
/// The column `number` of the list of staff.
inline constexpr Table<contracts::AccessReader, std::string> kStaffNumbers{249, "staff_numbers",
                                                                           TableClass::permanent};

}  // namespace baolian::node
