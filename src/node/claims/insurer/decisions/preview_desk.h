/// An insurer's side of a preview: applies the sums of a policy year to a hospital's expenses.
///
/// An answer shows how much of deductible and limits is left. So each one needs a question that the
/// hospital has just recorded on the chain, where its auditors and the regulator find it.
///
/// Threads: safe for concurrent use.
#pragma once

#include <map>
#include <mutex>
#include <set>

#include "node/claims/common/counter_messages.h"
#include "node/claims/common/public_contents.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// The answers that recorded questions have paid for. One question pays for the policies of one
/// person, each once.
class PreviewAllowance {
 public:
  /// How long after its block a question counts.
  static constexpr std::uint64_t kQuestionMs = 2 * 60'000;

  /// A hospital's questions in one block.
  struct Questions {
    InstitutionId hospital;
    Height height;
    TimeMs at;
    std::size_t count = 0;
  };
  /// Returns whether the hospital may have one more answer about this policy, and counts it.
  bool take(const Questions& recorded, const PolicyId& policy, TimeMs now);

 private:
  struct Taken {
    TimeMs at;
    std::multiset<PolicyId> policies;
  };
  std::mutex mutex_;  // guards the members below
  TimeMs now_;        ///< never decreases, so that a forgotten question stays too old
  std::map<std::pair<Height, InstitutionId>, Taken> taken_;
};

class PreviewDesk {
 public:
  /// All arguments outlive this object.
  PreviewDesk(const Services& services, const PublicContents& contents)
      : services_(services), contents_(contents) {}

  /// Returns: Errc::not_authorized without an own policy on these days, an effective consent or a
  /// recorded question; Errc::bad_argument for expenses that do not fit the product.
  Result<PreviewAnswer> answer(const InstitutionId& hospital, const PreviewQuestion3& asked,
                               Height recorded);

 private:
  const Services& services_;
  const PublicContents& contents_;
  PreviewAllowance allowance_;
};

}  // namespace baolian::node
