/// Carries the questions of counters to other institutions, and hands those of other counters to
/// the parts that answer them.
///
/// Threads: safe for concurrent use.
#pragma once

#include <functional>

#include "node/claims/common/counter_messages.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

class CounterExchange {
 public:
  /// They get only questions of hospitals and pharmacies that may act. The text of an error goes to
  /// the asking institution.
  struct Answers {
    std::function<Result<PreviewAnswer>(const InstitutionId&, const PreviewQuestion3&, Height)>
        preview;
    std::function<Result<ReasonsAnswer>(const InstitutionId&, const ReasonsQuestion&)> reasons;
    std::function<Result<SettlementAnswer>(const InstitutionId&, const SettlementQuestion&)>
        settlement;
  };
  /// `services` outlives this object.
  CounterExchange(const Services& services, Answers answers);

  /// Each returns: Errc::busy at once if no node of the institution is connected; Errc::timed_out
  /// after the time limit; Errc::rejected with the other node's reason. `recorded`: the block with
  /// the question of the hospital's member.
  Result<PreviewAnswer> ask(const InstitutionId& insurer, const PreviewQuestion3& question,
                            Height recorded);
  Result<ReasonsAnswer> ask(const InstitutionId& insurer, const ReasonsQuestion& question,
                            std::uint64_t wait_ms);
  Result<SettlementAnswer> ask(const InstitutionId& bureau, const SettlementQuestion& question);

 private:
  const Services& services_;
  const Answers answers_;
};

}  // namespace baolian::node
