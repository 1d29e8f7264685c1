/// The persons for whose death an insurer has asked to end a policy.
#pragma once

#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// By a hash of the person's number, under a key of this node. A row is written before the officer
/// signs, so it counts only if its policy has ended. Zeros: the death shortened no cover.
inline constexpr Table<Salt, PolicyId> kReportedDeaths{165, "reported_deaths"};

}  // namespace baolian::node
