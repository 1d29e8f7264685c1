/// What the rules on bills keep besides their flags (node/claims/insurer/risk).
#pragma once

#include "node/runtime/store/tables.h"

namespace baolian::node {

struct ScreenedBill;

/// It has facts of the bill, so it goes when the bill is destroyed.
inline constexpr Table<EncounterId, ScreenedBill> kScreenedBills{242, "screened_bills",
                                                                 TableClass::work};
/// Stays with a stop that waits for a decision.
inline constexpr Table<EncounterId, Mark> kStoppedStays{243, "stopped_stays", TableClass::work};

}  // namespace baolian::node
