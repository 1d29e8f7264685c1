/// The task `possible_death`: a grant for a stay that ended after a death, or a bank order to a
/// dead person, or to the heir of a living one.
#pragma once

#include <optional>

#include "node/claims/common/deaths.h"
#include "node/runtime/store/payout_cases.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {

inline constexpr std::string_view kGrantStands = "grant_stands";

struct DeathFacts {
  Death death = {};
  std::uint32_t discharged_day = kDayNotStated;  ///< known from the first payable decision on
  bool is_in_review = false;
  std::uint64_t granted = 0;
  bool is_grant_checked = false;       ///< by adjusters who knew of the death
  std::uint64_t owed_to_the_dead = 0;  ///< by bank
  std::uint64_t owed_to_heir_of_the_living = 0;
};

enum class DeathStep : std::uint8_t { none, decide, check_grant, name_heir, name_payee };
/// What adjusters do next. Each step holds the claim's bank orders.
DeathStep next_death_step(const DeathFacts& facts);

/// The open task as a row of kPayoutCases, which is its index.
Result<std::optional<PayoutCase>> find_death_case(const Services& services, const ClaimId& claim);
/// `on_answer` gets the claim's policy. `services` outlives the kind.
TaskKind death_task_kind(const Services& services, std::function<void(const PolicyId&)> on_answer);

}  // namespace baolian::node
