/// Operations that concern the chain itself.
#pragma once

#include "contracts/operation_kind.h"
#include "contracts/types.h"

namespace baolian::contracts {

inline constexpr std::uint16_t kSweepMax = 1000;

/// system.sweep, by an agent of an institution with a validator: records which deadlines have
/// passed.
struct SystemSweep {
  static constexpr OperationKind kKind = OperationKind::system_sweep;
  Version<1> version;
  TimeMs up_to;
  std::uint16_t count_max = kSweepMax;

  FIELDS(SystemSweep){
      FIELD(up_to, "deadlines due until then, ms; not after block time"),
      FIELD(count_max, "how many at most, 1 to 1,000"),
  };
};

}  // namespace baolian::contracts
