/// What an insurer needs to compare a bill with the person's other bills.
#pragma once

#include "node/runtime/store/tables.h"

namespace baolian::node {

struct ComparedBill;

/// Claims that earlier programs decided have no row until another bill is compared with them.
inline constexpr Table<ClaimId, ComparedBill> kComparedBills{196, "compared_bills",
                                                             TableClass::work};

/// Of the index of records: all inpatient stays of the chain, by the first bytes
/// of each day tag. Only an insurer has rows.
using DayTagStart = FixedBytes<struct DayTagStartTag, 8>;
inline constexpr Table<std::pair<DayTagStart, EncounterId>, Mark> kStaysOfDays{197, "stays_of_days",
                                                                               TableClass::index};
inline DayTagStart start_of(const DayTag& tag) {
  return DayTagStart::from(tag.view().first(DayTagStart::kSize));
}

}  // namespace baolian::node
