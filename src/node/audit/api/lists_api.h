/// Audit questions that name no person: the chain's lists, the staff log, members and evidence.
#pragma once

#include "node/audit/api/access_answers.h"

namespace baolian::node::v1 {

struct AuditRecord {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/records/*",
      /// The first eight digits of the id are enough. `refused` is null if there are too many
      /// refusals to count. `left_out` names authorities whose staff read decisions or letters
      /// about the record.
      .summary = "The accesses to a record.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::string, id, "of the record, or its first 8 digits", .place = Place::path),
      (Inline<AuditWindowInput>, window, ""));
  RECORD(Out,
      (RecordId, record, "its id"),
      (Inline<AccessCoverage>, coverage, ""),
      (std::vector<NamedAccess>, accesses, "by time"),
      (std::vector<NamedErasure>, erasures, "of the record and its copies"),
      (std::vector<NamedLegalBasis>, bases, "the consents and claims that allowed the accesses"),
      (std::optional<std::uint64_t>, refused,
       "accesses that were denied; null: not all were read"));
};

struct AuditDenials {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/denials",
      /// `not_in_evidence` counts the refusals that the evidence of `lists` lacks.
      .summary = "Accesses that the chain denied.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<AuditWindowInput>, window, ""),
      (std::optional<InstitutionId>, institution, "only those of its users"),
      (std::optional<std::string>, record, "only those to this record; 8 digits are enough"));
  RECORD(Out,
      (Inline<AccessCoverage>, coverage, ""),
      (std::vector<NamedAccess>, accesses, "by time"),
      (Omitted<RecordId>, record, "as asked"),
      (Omitted<std::uint64_t>, not_in_evidence, "rows that this institution cannot prove"));
};

RECORD(AlarmPlace,
    (std::uint64_t, index, "its position in the list of alarms"),
    (TimeMs, raised_ms, "when the chain reported it"),
    (Inline<OperationPlace>, operation, ""));

RECORD(MissedDeadline,
    (Inline<AlarmPlace>, place, ""),
    (std::string, claim, "its id; empty for a report of accesses or an account"),
    (std::string, deadline, "its kind"),
    (TimeMs, due_ms, "when it was due"),
    (std::optional<InstitutionId>, debtor,
     "null: the insured person, or both sides of an account"),
    (std::string, debtor_name, "who missed it"),
    (Omitted<std::string>, insurer_name, "of the claim or account"),
    (Omitted<std::string>, reporter_name, "its hospital"),
    (Omitted<std::string>, system, "whose accesses were not reported"),
    (Omitted<bool>, open, "it is still not done"),
    (Omitted<std::string>, month, "of an account"),
    (Omitted<InstitutionId>, insurer, "of an account"),
    (Omitted<InstitutionId>, reporter, "of an account"));

RECORD(RaisedFlag,
    (Inline<AlarmPlace>, place, ""),
    (std::string, flag, "its rule, or invoice_doubled"),
    (Hash, about, "the id of what was flagged"),
    (InstitutionId, raised_on, "the institution whose operation raised it"),
    (std::string, raised_on_name, "its name"),
    (Omitted<InstitutionId>, other, "that reported the same invoices"),
    (Omitted<std::string>, other_name, "its name"),
    (Omitted<std::uint64_t>, invoices, "that both reported"));

struct AuditOverdue {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/overdue",
      /// A missed access report has `system`. A missed monthly account has `month`, `insurer` and
      /// `reporter`. Their `claim` is empty. The flag `invoice_doubled` is `about` a stay, and
      /// names the `other` hospital.
      .summary = "Deadlines that were missed.",
      .roles = kAuditRoles | Role::claims_adjuster,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<AuditWindowInput>, window, ""),
      (std::uint64_t, after, "`next` of the previous page"));
  RECORD(Out,
      (Inline<AuditPeriod>, period, ""),
      (std::vector<MissedDeadline>, deadlines, "that were due in the period"),
      (std::vector<RaisedFlag>, flags, "that were raised in the period"),
      (std::vector<ChainList>, lists, "the list of alarms, for evidence"),
      (std::uint64_t, unreadable, "entries whose blocks this node no longer has"),
      (std::uint64_t, missing, "entries older than this node's chain"),
      (std::optional<std::uint64_t>, next, "continue with this `after`"));
};

RECORD(AuditedPayout,
    (Inline<ShownLogEntry>, entry, ""),
    (Omitted<ClaimId>, claim, "if this node has the block"),
    (Omitted<std::uint64_t>, decision, "its number"),
    (Omitted<std::string>, reporter_name, "the hospital of the claim"),
    (Omitted<std::int64_t>, amount_fen, "what moved; negative if money came back"),
    (Omitted<bool>, nothing_paid, "the amount is 0"),
    (Omitted<bool>, cancels_repayment, "the decision cancels a repayment"));

struct AuditPayouts {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/payouts",
      .summary = "The payouts of an insurer.",
      .roles = kAuditRoles | Role::claims_adjuster,
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<AuditWindowInput>, window, ""),
      (std::optional<InstitutionId>, insurer, "whose payouts; it must be given"),
      (std::uint64_t, after, "`next` of the previous page"));
  RECORD(Out,
      (Inline<LogPage>, page, ""),
      (std::vector<AuditedPayout>, entries, "the oldest first"),
      (Inline<AuditPeriod>, period, ""),
      (std::string, insurer_name, "its name"),
      (std::string, currency, "ISO 4217"),
      (bool, amounts_shown, "only the insurer's own staff sees them"));
};

RECORD(AuditedMember,
    (MemberId, member, "its id"),
    (std::string, kind, "person or system"),
    (std::vector<NamedRole>, roles, "its newest ones"),
    (TimeMs, valid_from_ms, "not before it came to the chain"),
    (TimeMs, valid_to_ms, "not after its institution was removed"),
    (Omitted<std::string>, software, "of a system"),
    (Omitted<MemberId>, responsible, "the person who answers for a system"));

RECORD(AuditedInstitution,
    (InstitutionId, institution, "its id"),
    (std::string, name, "its present name"),
    (std::vector<std::string>, kinds, "such as hospital"),
    (std::string, region, "its code"),
    (std::string, standing, "in the consortium, now"),
    (std::vector<AuditedMember>, members, "that were valid at any time in the period"),
    (std::optional<PublicKey>, next, "continue with this `after` and `institution`"));

struct AuditMembers {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/members",
      /// Lists at most 10,000 users of each institution. If its `next` is not null, ask for that
      /// `institution` with `after`.
      .summary = "The users that were valid in a period.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<AuditWindowInput>, window, ""),
      (std::optional<InstitutionId>, institution, "only this one"),
      (std::optional<std::uint64_t>, limit,
       "users of each institution; at most 10,000 are given", .is_positive = true),
      (std::optional<PublicKey>, after, "`next` of `institution` on the previous page"));
  RECORD(Out,
      (Inline<AuditPeriod>, period, ""),
      (TimeMs, created_ms, "when the chain began"),
      (std::vector<AuditedInstitution>, institutions, "that belonged to the chain in the period"));
};

struct AuditStaffLog {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/staff",
      /// `action` is the command. `evidence` is `REFUSED` with a code for a refused request.
      /// `left_out` has periods whose entries were lost. The parameters `action` and `about`
      /// select by the beginning.
      .summary = "The staff log of this institution.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<AuditWindowInput>, window, ""),
      (std::optional<std::uint64_t>, limit, "entries; at most 1,000 are given",
       .is_positive = true),
      (std::uint64_t, after, "`next` of the previous page"),
      (std::optional<std::string>, employee, "a name, or 8 or more digits of a user id"),
      (std::string, action, "such as consent"),
      (std::string, about, "a person's number, or an id"),
      (bool, refused, "only refused requests"));
  RECORD(Out,
      (Inline<AuditPeriod>, period, ""),
      (std::vector<NamedStaffEntry>, entries, "the oldest first"),
      (std::optional<std::uint64_t>, next, "continue with this `after`"),
      (Height, access_height, "block that records the question; 0: the staff log does"),
      (std::vector<LeftOut>, left_out, "what the answer lacks"));
};

struct ProveCheckpoint {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/checkpoint",
      /// `history` proves that the newest header follows from the header `then` at `height`.
      /// `trail` has the changes of validators.
      .summary = "The newest certified header, and proof of an older one.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In, (std::uint64_t, height, "of the older header"));
  RECORD(Out,
      (AnyObject, header, "the newest certified one, in the form of evidence files"),
      (AnyObject, certificate, "of that header"),
      (std::vector<AnyObject>, trail, "the changes of epochs that lead to it"),
      (std::optional<AnyObject>, then, "the header at `height`, if this node has it"),
      (std::vector<Hash>, history, "proves that it is in the history of the newest one"));
};

struct ShowAuditGenesis {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/genesis",
      .summary = "The genesis file, with which evidence is verified.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  using In = NoInputs;
  using Out = AnyObject;
};

RECORD(ChainListInput,
    (Inline<AuditWindowInput>, window, ""),
    (std::optional<std::string>, kind, "of the list, such as reads_of_record"),
    (std::optional<std::string>, id, "of what the list is about"));

struct AuditLog {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/log",
      /// `count` is the log's length. For the kind reads_at_institution, `left_out` names
      /// `reads_of_copies` and `letters_and_decisions`.
      /// The pages have each entry exactly once and in order, also those added while you read.
      /// [Formats](../spec/formats.md) lists the kinds. A node that joined with a snapshot lacks
      /// the entries below `first_index_here`. The node records a look at a log about a person as a
      /// question, once in ten minutes.
      .summary = "A page of a list that the chain keeps.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<ChainListInput>, list, ""),
      (std::optional<std::uint64_t>, limit, "entries; at most 1,000 are given",
       .is_positive = true),
      (std::uint64_t, after, "`next` of the previous page"));
  using Out = LogPage;
};

struct AuditEvidence {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/evidence",
      /// `kind` and `id` select a log; `height` and `leaf` select one operation. The default
      /// `version` is 1. Version 2 adds a summary and names, 3 what the lists about a person lack,
      /// and 4 who signed and who acted.
      .summary = "Evidence of a list or an operation.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<ChainListInput>, list, ""),
      (std::optional<std::uint64_t>, height, "of an operation, instead of a list"),
      (std::uint64_t, leaf, "its place in the block"),
      (std::optional<std::uint64_t>, version, "of the evidence format; 1 if it is missing"));
  using Out = AnyObject;
};

struct AuditPersonEvidence {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/audit/evidence",
      /// `statement` is the `canonical` of a statement from `POST /v1/audit/person`. The default
      /// and lowest `version` is 2.
      .summary = "Evidence of a list that names its person, or of a signed answer.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<AuditWindowInput>, window, ""),
      (std::string, kind, "of the list, or `answer`", .is_required = true),
      (std::string, id, "of the list or the signed answer", .is_required = true),
      (std::string, statement, "`canonical` of a statement, or the signature of the answer",
       .is_required = true),
      (std::optional<std::uint64_t>, version, "of the evidence format for a list, from 2 on"));
  using Out = AnyObject;
};

}  // namespace baolian::node::v1
