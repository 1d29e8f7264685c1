/// What a hospital has told a payer (node/claims/insurer/cases/death_warnings.h).
#pragma once

#include <cstdint>
#include <optional>

#include "node/runtime/store/tables.h"

namespace baolian::node {

/// Other insurers' policies that ended before a discharge and within the payer's cover.
struct EndedCovers {
  Salt tag{};
  std::uint16_t all = 0;
  std::uint16_t backdated = 0;
  std::uint16_t later = 0;

  bool empty() const { return all == 0 && later == 0; }

  FIELDS(EndedCovers){
      FIELD(tag, "the hospital's keyed hash of them and of the payer's policy"),
      FIELD(all, "their number"), FIELD(backdated, "those that were ended after their last day"),
      FIELD(later, "the number of other backdated ends, which concern only the payee")};
};

/// Without a limit, a hospital could undo each ruling of the adjusters.
inline constexpr std::uint8_t kWarningChangesMax = 9;

struct DeathWarning {
  Version<1> version{};
  EndedCovers ended{};
  TimeMs at{};
  std::uint8_t changes = 0;
  std::optional<TimeMs> withdrawn_at{};

  FIELDS(DeathWarning){FIELD(ended, "as the hospital last stated them"),
                       FIELD(at, "the block time at which the payer learned of them"),
                       FIELD(changes, "of this row, at the payer")};
  ADDED_FIELD(withdrawn_at, "when the payer last learned that a backdated end no longer counts");
};

/// The payer writes its row first, and the hospital after the reply.
inline constexpr Table<ClaimId, DeathWarning> kDeathWarnings{153, "death_warnings",
                                                             TableClass::permanent};
/// At the payer: the block time since which the reporter does not confirm the claim's warnings.
inline constexpr Table<ClaimId, TimeMs> kUnconfirmedWarnings{159, "unconfirmed_warnings",
                                                             TableClass::work};
/// When each other insurer last ended any policy.
inline constexpr Table<InstitutionId, TimeMs> kLastPolicyEnds{176, "last_policy_ends",
                                                              TableClass::permanent};

}  // namespace baolian::node
