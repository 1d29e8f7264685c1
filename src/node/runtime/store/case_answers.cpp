#include "node/runtime/store/case_answers.h"

#include "crypto/hash.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {

Hash correction_cause(const ClaimId& claim) {
  return crypto::hash_in_domain("case", {as_bytes("bill_corrected"), claim.view()});
}

bool is_any_answered(const LocalStore& store, const std::vector<Hash>& causes) {
  return !or_throw(store.keys_of(kTaskAnswers, causes)).empty();
}

Result<std::optional<TaskAnswer>> last_answer_to(const LocalStore& store, const Hash& cause) {
  TRY(auto rows, store.scan_of(kTaskAnswers, cause));
  return rows.empty() ? std::nullopt : std::optional(std::move(rows.back().value));
}

Result<void> add_answer_to(const LocalStore& store, const Hash& cause, const TaskAnswer& answer,
                           Changes& changes) {
  TRY(const auto earlier, store.keys_of(kTaskAnswers, {cause}));
  std::uint64_t number = answer.at.value;
  for (const auto& one : earlier) number = std::max(number, one.second.value + 1);
  changes.put(kTaskAnswers, {cause, AnswerNumber{number}}, answer);
  return ok();
}

}  // namespace baolian::node
