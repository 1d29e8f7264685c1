/// The persons whose deaths insurers have asked to record.
#pragma once

#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// By a hash of the person's number, under a key of this node. A row is written before the officer
/// signs, so it counts only if its policy has ended. Zeros: the death shortened no cover.
inline constexpr Table<Salt, PolicyId> kReportedDeaths{165, "reported_deaths"};

/// At a bureau, by a hash of a line that an officer has seen. The value enters kSuperseded
/// when an insurer next asks to take that person's death back.
inline constexpr Table<Salt, Salt> kShownDeaths{250, "shown_deaths"};

}  // namespace baolian::node
