/// Asks the evaluators and checks their answers.
///
/// While all three answer, each part arrives twice, and a comparison suffices. If one is missing or
/// two differ, the node asks for proofs. So no unchecked pseudonym reaches the chain, and one
/// evaluator can neither stop the work nor blame another.
#pragma once

#include <atomic>
#include <map>
#include <set>

#include "core/mutex.h"
#include "node/persons/pseudonyms/evaluator.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/peers.h"

namespace baolian::node {

/// Any institution may ask, so that the evaluator can count and explain its refusal.
inline constexpr Call<EvaluateRequest, EvaluateReply> kEvaluateCall{{.callers = any_institution,
                                                                     .timeout_ms = 5'000,
                                                                     .concurrency = 4,
                                                                     .needs_only_connection = true,
                                                                     .in_upgrade_mode = true}};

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
  EvaluatorClient(const Services& services, Evaluator& own) : services_(services), own_(own) {}

  /// As Pseudonyms::Ask.
  Result<std::vector<NumberSecret>> ask(Evaluation& asked);
  /// Evaluators that refuse to name one more patient today.
  std::set<InstitutionId> at_limit();

 private:
  using Steady = std::chrono::steady_clock;
  using Reply = std::pair<InstitutionId, EvaluateReply>;
  struct Attempt;

  std::set<InstitutionId> reachable(const KeyCalendar& calendar);
  std::uint8_t doubtful_parts(const KeyCalendar& calendar, const std::set<InstitutionId>& asked);
  void exchange(Attempt& attempt, std::uint8_t proved);
  bool touches_reserve(const BlindQuestion& question) const;
  Result<void> count(const Attempt& attempt, std::uint32_t day, bool is_emergency);
  Result<void> uncount(const Attempt& attempt, std::uint32_t day);
  Result<void> count_for_portal(std::size_t persons, std::uint32_t day);
  void doubt(const InstitutionId& evaluator);
  void note_limit(const BlindQuestion& question, const Reply& reply);
  void note_wrong(const Attempt& attempt);
  Error failure(const KeyCalendar& calendar, const Attempt& attempt) const;

  const Services& services_;
  Evaluator& own_;
  std::atomic<std::int64_t> open_questions_ = 0;
  Mutex mutex_;
  /// Until then, a question does not count on this evaluator.
  std::map<InstitutionId, Steady::time_point> doubted_ GUARDED_BY(mutex_);
  /// The day of such a refusal, and the epoch, whose parameters are the limits.
  std::map<InstitutionId, std::pair<std::uint32_t, Epoch>> limits_ GUARDED_BY(mutex_);
};

}  // namespace baolian::node
