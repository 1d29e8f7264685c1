/// Monthly counts for auditors: settlements at the counter, and questions to an evaluator.
#pragma once

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

RECORD(CounterTimesOfInsurer,
    (InstitutionId, insurer, "its id"),
    (std::string, insurer_name, "its name"),
    (std::uint64_t, settlements, "claims filed in the month, but none that ended undecided"),
    (std::uint64_t, at_counter, "those whose first payout went to the hospital"),
    (std::uint64_t, to_person, "those referred to an adjuster"),
    (std::uint64_t, undecided, "those without a payable decision yet"),
    (std::optional<std::uint64_t>, median_ms, "from the filing to the first such decision"));

struct AuditCounterTimes {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/counter",
      /// At a bureau or regulator. `median_ms` is null without a decision. `complete` is false if
      /// the store lacks blocks of the month.
      .summary = "By insurer: how many claims of a month were settled at the counter, how fast.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In, (std::optional<std::string>, month, "such as 2027-03; this month if it is missing"));
  RECORD(Out,
      (std::string, month, "such as 2027-03"),
      (bool, complete, "all its blocks were read"),
      (std::vector<CounterTimesOfInsurer>, insurers, "by name"));
};

RECORD(PseudonymParty,
    (InstitutionId, institution, "its id"),
    (std::string, institution_name, "its name"));

RECORD(PseudonymKeys,
    (std::optional<std::string>, from, "the first day of their use; null: not fixed yet"),
    (OneOf<"incomplete|ready|in_use|earlier|retired|destroyed">, state, "of the keys"));

RECORD(PseudonymLimits,
    (std::uint64_t, persons, "the parameter pseudonyms_a_day"),
    (std::uint64_t, ahead, "the parameter pseudonyms_ahead"),
    (std::uint64_t, tags, "tags a day"));

RECORD(PseudonymQuestions,
    (std::string, day, "civil date"),
    (Inline<PseudonymParty>, asker, ""),
    (std::uint64_t, persons, "pseudonyms for care, or for other institutions"),
    (std::uint64_t, customers, "pseudonyms that an insurer asked for itself"),
    (std::uint64_t, enrolled, "persons that it enrolled"),
    (std::uint64_t, accesses, "pseudonyms for reported accesses"),
    (std::uint64_t, tags, "of stays and invoices"),
    (std::uint64_t, refused, "above a limit, or under keys that it may not use"));

RECORD(UncountedPeriod,
    (std::optional<TimeMs>, from_ms, "its start; null: not known"),
    (TimeMs, to_ms, "its end"));

RECORD(WrongEvaluation,
    (TimeMs, time_ms, "when it came"),
    (Inline<PseudonymParty>, evaluator, ""),
    (std::string, evidence_base64, "what this node has kept of the answer"));

struct AuditPseudonyms {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/pseudonyms",
      /// A key holder also gives `questions`, and the `uncounted` periods for which it may lack
      /// counts. `wrong_answers` are those that this node received.
      .summary =
          "Questions to this pseudonym key holder by institution and day, and wrong answers.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In, (std::optional<std::string>, month, "such as 2027-03; this month if it is missing"));
  RECORD(Out,
      (std::string, month, "such as 2027-03"),
      (bool, is_evaluator, "this institution is one"),
      (std::vector<PseudonymParty>, evaluators, "the present ones"),
      (std::vector<PseudonymKeys>, keys, "of the pseudonym key holders"),
      (PseudonymLimits, limits, "for the questions of one institution"),
      (std::vector<PseudonymQuestions>, questions, "by day and institution"),
      (std::vector<UncountedPeriod>, uncounted, "that touch the month"),
      (std::vector<WrongEvaluation>, wrong_answers, "of pseudonym key holders"));
};

}  // namespace baolian::node::v1
