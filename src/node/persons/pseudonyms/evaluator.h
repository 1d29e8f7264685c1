/// Answers the questions for secrets, counts them for each institution and day, and limits them.
#pragma once

#include <deque>
#include <map>

#include "core/mutex.h"
#include "node/persons/pseudonyms/evaluation.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// The numbers that one institution asked for on one day.
struct QuestionCounts {
  Version<1> version;
  std::uint64_t persons = 0;
  std::uint64_t customers = 0;
  std::uint64_t accesses = 0;
  std::uint64_t tags = 0;
  std::uint64_t refused = 0;
  std::uint64_t enrolled = 0;
  Height height;
  std::uint32_t leaf = 0;

  FIELDS(QuestionCounts){
      FIELD(persons, "for care, or for other institutions"),
      FIELD(customers, "an insurer, for itself"),
      FIELD(accesses, "for reported accesses"),
      FIELD(tags, "of stays and invoices"),
      FIELD(refused, "above a limit, or under keys that it may not use"),
      FIELD(enrolled, "persons that it enrolled"),
      FIELD(height, "of the last enrolment that was counted"),
      FIELD(leaf, "its place in the block"),
  };
};

inline constexpr std::uint64_t kTagsForEachPerson = 50;

/// Threads: safe for concurrent use.
class Evaluator {
 public:
  explicit Evaluator(const Services& services) : services_(services) {}

  EvaluateReply answer(const InstitutionId& from, const EvaluateRequest& request);
  /// An enrolment raises its insurer's limit. An event counts once, also if it comes again.
  void on_event(const ledger::Event& event, Height height, std::uint32_t leaf);

 private:
  EvaluatorRefusal count(const InstitutionId& from, const BlindQuestion& question);

  const Services& services_;
  Mutex mutex_;  // also from reading a row of counts until it is written
  /// The last questions of each institution. One that comes again for proofs counts once.
  std::map<InstitutionId, std::deque<Hash>> counted_ GUARDED_BY(mutex_);
};

}  // namespace baolian::node
