/// What bureaus said about pre-existing diseases. A bureau and an insurer keep the same row, so a
/// person's settlements are searched once for a claim.
#pragma once

#include "node/runtime/base/decision_file.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

inline constexpr Table<ClaimId, HistoryAnswer> kHistoryAnswers{150, "history_answers",
                                                               TableClass::permanent};

}  // namespace baolian::node
