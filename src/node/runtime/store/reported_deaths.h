/// The persons whose deaths insurers have asked to record.
#pragma once

#include "node/runtime/store/tables.h"

namespace baolian::node {

/// By a hash of the person's number, under a key of this node. A row is written before the officer
/// signs, so it counts only if its policy has ended. Zeros: the death shortened no cover.
inline constexpr Table<Salt, PolicyId> kReportedDeaths{165, "reported_deaths", TableClass::work};

/// At a bureau, by a hash of a line that an officer has seen. The value enters kDeathWithdrawals
/// when an insurer next asks to take that person's death back.
inline constexpr Table<Salt, Salt> kShownDeaths{250, "shown_deaths", TableClass::permanent};

/// These keys are hashes under a key of this node too (insurance/policies/death_records.cpp).
using DeathMarks = Table<Salt, Mark>;
/// What was known of a person's life when a file was prepared.
inline constexpr DeathMarks kDeathStamps{232, "death_stamps", TableClass::permanent};
/// At a bureau: the insurers whose last word on a person was a death.
inline constexpr DeathMarks kDeathRecorders{233, "death_recorders", TableClass::work};
/// Deaths that an insurer has taken back, or has asked a bureau to take back.
inline constexpr DeathMarks kDeathWithdrawals{234, "death_withdrawals", TableClass::permanent};

}  // namespace baolian::node
