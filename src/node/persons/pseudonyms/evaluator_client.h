/// Asks the evaluators and checks their answers.
///
/// While all three answer, each part arrives twice, and a comparison suffices. If one is missing or
/// two differ, the node asks for proofs. So no unchecked pseudonym reaches the chain, and one
/// evaluator can neither stop the work nor blame another.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <set>

#include "core/mutex.h"
#include "node/persons/pseudonyms/evaluation.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// The evidence against an evaluator. It has no number of a person.
struct WrongAnswer {
  Version<1> version;
  TimeMs at;
  BlindQuestion question;
  std::vector<SignedAnswer> answers;

  FIELDS(WrongAnswer){
      FIELD(at, "by the node's clock, ms"),
      FIELD(question, "what was asked"),
      FIELD(answers, at_most(2 * contracts::kEvaluators), "the wrong one and those that refute it"),
  };
};

/// Threads: safe for concurrent use.
class EvaluatorClient {
 public:
  struct Ports {
    std::function<std::set<InstitutionId>()> connected;
    std::function<EvaluateReply(const EvaluateRequest&)> own_evaluator;
  };
  EvaluatorClient(const Services& services, Ports ports)
      : services_(services), ports_(std::move(ports)) {}

  /// As Pseudonyms::Ask.
  Result<std::vector<NumberSecret>> ask(Evaluation& asked);
  void on_reply(const InstitutionId& from, BytesView message);
  /// Evaluators that refuse to name one more patient today.
  std::set<InstitutionId> at_limit();
  /// Ends all waiting.
  void stop();

 private:
  using Steady = std::chrono::steady_clock;
  using Reply = std::pair<InstitutionId, EvaluateReply>;
  struct Inbox {
    std::set<InstitutionId> awaited;
    std::deque<Reply> replies;
  };
  struct Attempt;

  std::set<InstitutionId> reachable(const KeyCalendar& calendar);
  std::uint8_t doubtful_parts(const KeyCalendar& calendar, const std::set<InstitutionId>& asked);
  void exchange(Attempt& attempt, std::uint8_t proved);
  std::optional<Reply> next_reply(const RequestId& request, Steady::time_point deadline);
  void doubt(const InstitutionId& evaluator);
  void note_limit(const BlindQuestion& question, const Reply& reply);
  void note_wrong(const Attempt& attempt);
  Error failure(const KeyCalendar& calendar, const Attempt& attempt) const;

  const Services& services_;
  const Ports ports_;
  Mutex mutex_;
  ConditionVariable arrived_;
  std::map<RequestId, Inbox> inboxes_ GUARDED_BY(mutex_);
  /// Until then, a question does not count on this evaluator.
  std::map<InstitutionId, Steady::time_point> doubted_ GUARDED_BY(mutex_);
  /// The day of such a refusal, and the epoch, whose parameters are the limits.
  std::map<InstitutionId, std::pair<std::uint32_t, Epoch>> limits_ GUARDED_BY(mutex_);
  bool stopping_ GUARDED_BY(mutex_) = false;
};

}  // namespace baolian::node
