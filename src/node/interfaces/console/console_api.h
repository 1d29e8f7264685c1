/// The routes for the caller, the feed of events and their counts.
#pragma once

#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

struct ShowCaller {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/me",
      .summary = "The user who asks.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  using In = NoInputs;
  RECORD(Out,
      (MemberId, member, "its id"),
      (std::string, kind, "person or system"),
      (std::vector<NamedRole>, roles, "on the chain"),
      (TimeMs, valid_to_ms, "the end of its validity"),
      (std::vector<std::string>, institution_kinds, "of this institution, such as hospital"));
};

RECORD(ShownFeedEvent,
    (std::string, id, "block, operation and event; the same on every node"),
    (std::string, type, "such as claim.paid"),
    (TimeMs, time_ms, "block time"),
    (Omitted<ClaimId>, claim, "its id"),
    (Omitted<EncounterId>, stay, "its id"),
    (Omitted<RecordId>, record, "its id"),
    (Omitted<ConsentId>, consent, "its id"),
    (Omitted<Hash>, proposal, "its id"),
    (Omitted<ProductId>, product, "its id"),
    (Omitted<InstitutionId>, reporter, "who reported the stay"),
    (Omitted<std::string>, reporter_name, "its name"),
    (Omitted<InstitutionId>, insurer, "of the claim, account or policies"),
    (Omitted<std::string>, insurer_name, "its name"),
    (Omitted<InstitutionId>, reader, "who asked for the record"),
    (Omitted<std::string>, reader_name, "its name"),
    (Omitted<InstitutionId>, custodian, "who keeps the record"),
    (Omitted<std::string>, custodian_name, "its name"),
    (Omitted<InstitutionId>, holder, "who answers an erasure"),
    (Omitted<std::string>, holder_name, "its name"),
    (Omitted<InstitutionId>, grantee, "of the consent"),
    (Omitted<std::string>, grantee_name, "its name"),
    (Omitted<TimeMs>, reported_ms, "when the stay was reported"),
    (Omitted<std::uint32_t>, policies, "how many the operation names"),
    (Omitted<std::string>, month, "such as 2027-01"),
    (Omitted<std::string>, code, "of a refusal, a missed deadline or a premium"),
    (Omitted<std::vector<NamedRole>>, roles, "of the user who asked for the record"),
    (Omitted<OneOf<"person|program">>, read_by, "who reads the record"),
    (Omitted<NamedPurpose>, purpose, "of the access"),
    (Omitted<std::string>, basis, "of the access, such as consent"),
    (Omitted<Hash>, basis_id, "the id of that basis"));
using NamedFeedEvent = Named<"FeedEvent", ShownFeedEvent>;

struct ListFeed {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/feed",
      /// A bureau or regulator gets all events. The types are `stay.` with `reported`, `corrected`;
      /// `claim.` with `filed`, `received`, `needs_paper`, `needs_person`, `decided`, `paid`,
      /// `closed`, `withdrawn`, `void`; `record.` with `read`, `received`, `denied`, `erased`,
      /// `destroyed`, `kept`; `consent.` with `given`, `revoked`; `account.` with `settled`,
      /// `overdue`; `policies.` with `premium`, `ended`, `balances`; `proposal.` with `opened`,
      /// `applied`; `letter.waits`, `deadline.missed` and `product.reported`. `kinds` takes types
      /// or their first words: `claim.paid,record`. `code` names a missed deadline, a refusal, or
      /// what became of a premium: `debited`, `returned` or `received`. An insurer gets no
      /// `stay.reported`, and an enrolment causes no `consent.given`. After `stay.corrected`, each
      /// claim has `claim.received`, `claim.decided` and `claim.paid` again. The chain hides
      /// amounts, so ask for the [ClaimResponse](#post-v1fhirclaimresponse_search) to learn whether
      /// money was paid. An event has the same `id` on every node, and `after` takes it too.
      /// Without `after`, the feed starts now; `0` is the oldest stored block. A block that the
      /// node no longer has gives `pruned`. A block that it does not have yet gives an empty answer
      /// with a `note`. The node holds up to 256 requests with `wait_ms`. A user's 33rd ends that
      /// user's oldest one with an empty answer.
      .summary = "Events that concern this institution, in order.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::optional<std::string>, after,
       "`next` of an answer, an event's id, or 0; default: now"),
      (std::optional<std::string>, kinds,
       "types or their groups, such as claim.paid,record; default: all"),
      (std::optional<std::uint64_t>, limit, "rows of a page; default and at most 1000",
       .is_positive = true),
      (std::uint64_t, wait_ms, "how long to wait if there is no event", .max = 25000));
  RECORD(Out,
      (std::vector<NamedFeedEvent>, events, "in the order of the chain"),
      (std::string, next, "for `after`"),
      (bool, more, "ask again at once, also after an empty page"),
      (Omitted<std::string>, note, "if `after` lies beyond the newest block"));
};

RECORD(CountedStep,
    (std::uint64_t, count, "without repeated steps"),
    (std::optional<std::uint64_t>, median_ms,
     "since the report of the stay; null if none is known"));
using StepCount = Named<"StepCount", CountedStep>;

struct ShowOverview {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/overview",
      /// Counts the events of the [feed](#get-v1feed), without corrected bills and decisions that
      /// replace another. `from_ms` is at most 7 days ago, and is rounded down to a quarter of an
      /// hour; the default is the chain's midnight. `median_ms` counts from the report of the
      /// discharge, with two significant digits. After a start, ask again until `complete` is true.
      .summary = "Counts and durations of recent stays, claims and accesses.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::optional<std::uint64_t>, from_ms, "at most 7 days ago; default: the start of today"));
  RECORD(Out,
      (TimeMs, from_ms, "as counted: a full quarter of an hour, or the oldest block here"),
      (bool, complete, "false: time ran out, and the next call counts on"),
      (bool, knows_stays, "this institution reports stays, or is an authority"),
      (StepCount, stays, "that were reported"),
      (StepCount, filed, "claims"),
      (StepCount, received, "claims"),
      (StepCount, decided, "claims"),
      (StepCount, paid, "claims"),
      (std::uint64_t, accesses, "records that were read or received"),
      (std::uint64_t, denied, "accesses that were refused"),
      (std::vector<NamedFeedEvent>, recent_steps,
       "the newest events of stays and claims, in order"),
      (std::vector<NamedFeedEvent>, recent_accesses, "the same of records"),
      (std::string, next, "for `after` of the feed"));
};

}  // namespace baolian::node::v1
