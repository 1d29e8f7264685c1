/// The answer to an insurer's case is also stored under the case's cause, a hash of its facts on
/// the chain. So it counts on whichever claim of the policy year that cause turns up, and the case
/// returns with another cause.
#pragma once

#include <string_view>
#include <vector>

#include "contracts/claims/state.h"
#include "node/runtime/store/local_store.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {

inline constexpr const char* kCloseChoice = "close";
inline constexpr const char* kSamePersonChoice = "same_person";

/// Of the case `bill_corrected`. The time of its answer is that of the newest block, because it
/// answers the corrections up to then.
Hash correction_cause(const ClaimId& claim);

/// Throws UnreadableRow.
bool is_any_answered(const LocalStore& store, const std::vector<Hash>& causes);
inline bool is_answered(const LocalStore& store, const Hash& cause) {
  return is_any_answered(store, {cause});
}
Result<std::optional<TaskAnswer>> last_answer_to(const LocalStore& store, const Hash& cause);

/// Makes it the last answer to this cause.
Result<void> add_answer_to(const LocalStore& store, const Hash& cause, const TaskAnswer& answer,
                           Changes& changes);

/// Turns the closed cases of release 0.4 and earlier into answers. It can be interrupted and
/// repeated.
Result<void> move_closed_cases(const LocalStore& store);

}  // namespace baolian::node
