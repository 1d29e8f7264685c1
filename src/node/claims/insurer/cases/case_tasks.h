/// Makes the cases of claim_cases.h tasks of the node: reads their facts, and carries out answers.
///
/// Threads: safe for concurrent use.
#pragma once

#include "node/claims/insurer/cases/claim_cases.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

class ClaimIndex;
class ClaimWork;
class OwedGrants;
class PayoutChecker;

class CaseTasks {
 public:
  /// All members outlive this object.
  struct Parts {
    const PublicContents& contents;
    const ClaimIndex& index;
    const OwedGrants& grants;
    ClaimWork& work;
    PayoutChecker& payouts;
  };
  /// Adds the kinds to `services.tasks`.
  CaseTasks(const Services& services, const Parts& parts);

  const Parts& parts() const { return parts_; }
  /// Of a claim or an own stay.
  Result<std::vector<ClaimCase>> open_cases(const Hash& subject) const;
  /// Answers a cause of the claim for which no task is open.
  Result<void> answer_cause(const ClaimId& claim, const Hash& cause,
                            const TaskAnswer& answer) const;

 private:
  Result<CaseFacts> facts_of(claims::ClaimRows rows) const;
  Result<std::optional<ClaimCase>> find(std::string_view name, const Hash& subject) const;
  Result<std::vector<Hash>> subjects(std::string_view name, const std::optional<Hash>& after,
                                     std::size_t limit) const;
  Result<Changes> effect(const StaffTask& task, const TaskAnswer& answer) const;
  Result<Changes> close_payout(const ClaimCase& open, const TaskAnswer& answer) const;
  Result<Changes> close_overpayment(const ClaimCase& open, const TaskAnswer& answer) const;
  Result<void> log_answer(const Hash& subject, const Hash& cause, TaskAnswer answer,
                          Changes& changes) const;
  void wake(const Hash& subject) const;

  const Services& services_;
  const Parts parts_;
};

}  // namespace baolian::node
