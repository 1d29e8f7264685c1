/// Carries the questions of counters to other institutions, and hands those of other counters to
/// the parts that answer them.
///
/// Threads: safe for concurrent use. Own threads answer, because a bureau's program may be slow.
#pragma once

#include <functional>

#include "node/claims/counter/counter_messages.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/institution_requests.h"
#include "node/runtime/mesh/pending_replies.h"

namespace baolian::node {

class CounterExchange {
 public:
  /// They get only questions of hospitals and pharmacies that may act. The text of an error goes to
  /// the asking institution.
  struct Answers {
    std::function<Result<PreviewAnswer>(const InstitutionId&, const PreviewQuestion&, Height)>
        preview;
    std::function<Result<ReasonsAnswer>(const InstitutionId&, const ReasonsQuestion&)> reasons;
    std::function<Result<SettlementAnswer>(const InstitutionId&, const SettlementQuestion&)>
        settlement;
  };
  /// `services` outlives this object.
  CounterExchange(const Services& services, Answers answers);

  void start();
  void stop() { requests_.stop(); }
  void on_certified(Height height) { requests_.on_certified(height); }
  static bool takes(std::uint8_t kind);
  /// Mesh thread; does not block. Requires: takes() its first byte.
  void on_message(const InstitutionId& from, Bytes message);

  /// Each returns: Errc::busy at once if no node of the institution is connected; Errc::timed_out
  /// after `wait_ms`; Errc::rejected with the other node's reason. `recorded`: the block with the
  /// question of the hospital's member.
  Result<PreviewAnswer> ask(const InstitutionId& insurer, const PreviewQuestion& question,
                            Height recorded, std::uint64_t wait_ms);
  Result<ReasonsAnswer> ask(const InstitutionId& insurer, const ReasonsQuestion& question,
                            std::uint64_t wait_ms);
  Result<SettlementAnswer> ask(const InstitutionId& bureau, const SettlementQuestion& question,
                               std::uint64_t wait_ms);

 private:
  /// A reply of any of the kinds.
  struct Replied {
    RequestId request;
    Bytes sealed;
    std::string reason;
  };
  template <typename Request, typename Answer>
  Result<Answer> exchange(const InstitutionId& to, BytesView question, Height height,
                          std::uint64_t wait_ms);
  template <typename Request, typename Reply, typename Question, typename Handler>
  std::optional<Height> serve(const InstitutionId& from, BytesView message, const Handler& handler);
  template <typename Reply>
  void take_reply(const InstitutionId& from, BytesView message);
  std::optional<Height> answer(const InstitutionId& from, BytesView message);
  void send(const InstitutionId& to, Bytes message);

  const Services& services_;
  const Answers answers_;
  PendingReplies<Replied> asking_;
  InstitutionRequests requests_;  // last member: its threads use the others
};

}  // namespace baolian::node
