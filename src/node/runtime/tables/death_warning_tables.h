/// What a hospital has told a payer (node/claims/cases/death_warnings.h).
#pragma once

#include <cstdint>

#include "node/runtime/store/tables.h"

namespace baolian::node {

/// Other insurers' policies that ended before a discharge. All zeros: there is none.
struct EndedCovers {
  Salt tag{};
  std::uint16_t all = 0;
  std::uint16_t backdated = 0;

  FIELDS(EndedCovers){FIELD(tag, "the hospital's keyed hash of them and of the payer's policy"),
                      FIELD(all, "their number"),
                      FIELD(backdated, "those that were ended after their last day")};
};

struct DeathWarning {
  Version<1> version{};
  EndedCovers ended{};
  TimeMs at{};
  std::uint8_t changes = 0;

  FIELDS(DeathWarning){FIELD(ended, "as the hospital last stated them"),
                       FIELD(at, "the block time at which the payer learned of them"),
                       FIELD(changes, "of this row, at the payer")};
};

/// The payer writes its row first, and the hospital after the reply.
inline constexpr Table<ClaimId, DeathWarning> kDeathWarnings{153, "death_warnings"};

}  // namespace baolian::node
