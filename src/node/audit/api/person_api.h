/// Audit questions that are recorded before they are answered: about a person or an invoice.
#pragma once

#include "node/audit/api/access_answers.h"
#include "node/audit/person/answer_file.h"

namespace baolian::node::v1 {

RECORD(PersonQuestionInput,
    (Inline<AuditWindowInput>, window, ""),
    (PersonInput, person, "about whom", .is_required = true),
    (bool, statement, "make evidence that names the person; only at the bureau"),
    (std::string, reason, "for the question, up to 512 bytes"));

RECORD(VisitStatement,
    (Hash, id, "of the lists about a pseudonym"),
    (std::string, canonical, "the bureau's signed statement whose it is, for evidence"));

RECORD(SignedStatement,
    (std::uint64_t, version, "of the statement"),
    (Commitment, person, "a commitment to the person's number"),
    (std::uint64_t, visits, "pseudonyms of the person that have lists"),
    (std::vector<AnswerPart>, parts, "the evidence that belongs to the answer"),
    (std::vector<AnswerLine>, summary, "question, period and counts"),
    (std::vector<AnswerLine>, rows, "what no list proves"),
    (std::vector<AnswerLine>, gaps, "what the answer lacks"));

RECORD(SignedAnswer,
    (Hash, id, "of the statement"),
    (std::string, format, "baolian-signed-answer"),
    (SignedStatement, statement, "what is signed"),
    (Signature, signature, "by this node"),
    (std::optional<ledger::PersonNumber>, person, "null: the file does not name the person"),
    (std::vector<std::string>, parts, "empty; the client adds the evidence"));
using NamedSignedAnswer = Named<"AnswerFile", SignedAnswer>;

RECORD(PersonAnswer,
    (std::string, question, "person or after-revocation"),
    (NamedQuestionReceipt, recorded, "the question on the chain"),
    (Inline<AccessCoverage>, coverage, ""),
    (Omitted<std::vector<VisitStatement>>, statements, "if asked for: one for each visit"),
    (Omitted<VisitStatement>, statement, "the first of them"),
    (std::vector<std::string>, lists_elsewhere, "institutions that prove further lists"),
    (std::uint64_t, not_in_evidence, "refusals that the evidence of `lists` lacks"),
    (Omitted<std::vector<OperationPlace>>, other_refusals, "where the chain has those"),
    (Omitted<std::uint64_t>, bills_without_claim, "of the person"),
    (Inline<std::optional<InquiryAnswer>>, inquiry, ""),
    (Inline<std::optional<ReportedAccesses>>, reported, ""),
    (Omitted<std::uint64_t>, consents_left_out, "if the person has too many"),
    (Omitted<NamedSignedAnswer>, signed_, "at an authority: the frame of an evidence file"),
    (Omitted<NamedSignedAnswer>, signed_denials, "the same for the refused accesses alone"));

struct AuditPerson {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/audit/person",
      /// See [who may ask](../spec/audit.md#who-may-ask), and the
      /// [gaps](../spec/person-answer.md#gaps) in `left_out`. One access is one row. Its `outcome`
      /// is `read`, `granted` (not sent), `released` (not received), `received`, `mismatched`,
      /// `exported` or `denied`. If the system in `member` read for an employee, `asked_by` is the
      /// actual reader. `corrected` marks a row that a correction may have given to or taken from
      /// this person. Erasures are no accesses, and stand in `erasures`. `bases` has the claims and
      /// consents under which accesses were allowed, and the person's other consents to these
      /// readers. `reported` has up to 20,000 rows from hospitals' own systems, without search hits
      /// unless `all` is true. Ask again from `more_from_ms` or `reported_more_from_ms` for the
      /// rest. In `keys`, only the institution that acted sees the `member`. With `statement`, the
      /// bureau's node signs which person each list belongs to, for
      /// [evidence](#post-v1auditevidence).
      .summary = "The accesses to the records of a person.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<PersonQuestionInput>, question, ""),
      (bool, all, "also list the hits of searches in the institutions' own systems"));
  RECORD(Out,
      (Inline<PersonAnswer>, answer, ""),
      (std::vector<NamedAccess>, accesses, "by time, with the refused ones"),
      (std::vector<NamedErasure>, erasures, "of the person's records"),
      (std::vector<NamedKeyChange>, keys, "changes of the person's keys"),
      (std::vector<NamedLegalBasis>, bases, "the consents and claims of the readers"));
};

RECORD(LaterAccess,
    (Inline<ShownAccess>, access, ""),
    (bool, asked_before, "it was requested before the end, and arrived after it"),
    (bool, same_consent, "it named the consent that ended"));

RECORD(EndedConsent,
    (ConsentId, consent, "its id"),
    (InstitutionId, grantee, "to whom it was given"),
    (std::string, grantee_name, "its name"),
    (TimeMs, given_ms, "when it was given"),
    (Omitted<TimeMs>, revoked_ms, "when it was revoked"),
    (Omitted<TimeMs>, ended_ms, "when it ended without a revocation"),
    (std::vector<LaterAccess>, accesses, "by the grantee since then"),
    (Omitted<std::vector<ReportedRow>>, reported, "the same in its own systems"));
using NamedEndedConsent = Named<"EndedConsent", EndedConsent>;

struct AuditAfterRevocation {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/audit/after-revocation",
      /// Lists revoked and expired consents, each with the grantee's later accesses. It leaves out
      /// a consent with more than 20,000 accesses, and those above 1,000 from one institution;
      /// `consents_left_out` counts them.
      .summary = "Accesses after a consent of a person ended.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  using In = PersonQuestionInput;
  RECORD(Out,
      (Inline<PersonAnswer>, answer, ""),
      (std::vector<NamedEndedConsent>, revocations, "consents that were revoked"),
      (std::vector<NamedEndedConsent>, expired, "consents that ended otherwise"));
};

RECORD(InvoiceReport,
    (TimeMs, reported_ms, "when the invoice was reported"),
    (InstitutionId, reporter, "who reported it"),
    (std::string, reporter_name, "its name"),
    (std::uint64_t, claims, "filed for its stay"));
using NamedInvoiceReport = Named<"InvoiceReport", InvoiceReport>;

RECORD(InvoiceAttempt,
    (TimeMs, time_ms, "of its block"),
    (Inline<OperationPlace>, place, ""),
    (InstitutionId, reporter, "who sent it"),
    (std::string, reporter_name, "its name"),
    (std::string, code, "of its receipt"));
using NamedInvoiceAttempt = Named<"InvoiceAttempt", InvoiceAttempt>;

struct AuditInvoice {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/audit/invoice",
      /// `stands` is false if all reports of the invoice were taken back. `others` has further
      /// stays with this invoice number. `taken_back`, `refused` and `refused_before` cover only
      /// the blocks `searched_from` to `searched_to`. Continue with `next` as `after`, under the
      /// same `request_id`. `older_than_snapshot` and `unreadable` mean that this node lacks
      /// blocks.
      .summary = "Who reported an invoice, and who tried to.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::string, code, "of the invoice, or the id of the hospital whose own number it is"),
      (std::string, number, "of the invoice", .is_required = true),
      (std::string, reason, "for the question, up to 512 bytes"),
      (std::uint64_t, after, "`next` of the previous answer"));
  RECORD(Out,
      (Inline<InvoiceReport>, first, ""),
      (bool, stands, "false: all its reports were taken back"),
      (std::vector<NamedInvoiceReport>, others, "later reports that stand"),
      (Omitted<std::vector<OperationPlace>>, doubled,
       "the reports, if several stand although the number is unique"),
      (std::vector<NamedInvoiceAttempt>, refused, "attempts to report it again"),
      (std::vector<NamedInvoiceAttempt>, refused_before, "attempts before the first report"),
      (std::vector<NamedInvoiceAttempt>, taken_back, "reports that no longer stand"),
      (std::uint64_t, unreadable, "operations whose blocks this node no longer has"),
      (Height, searched_from, "the first block that was searched"),
      (Height, searched_to, "the last one"),
      (Height, first_block, "the oldest one that this node has"),
      (bool, older_than_snapshot, "blocks before this node's snapshot were not searched"),
      (std::optional<Height>, next, "continue with this `after`"),
      (NamedQuestionReceipt, recorded, "the question on the chain"));
};

struct ShowAuditQuestion {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/questions/*/*",
      .summary = "What a recorded question was about.",
      .roles = {Role::audit_admin, Role::data_officer},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::uint64_t, height, "of the block that records it", .place = Place::path),
      (std::uint64_t, leaf, "its place in the block", .place = Place::path));
  RECORD(Out,
      (TimeMs, time_ms, "of its block"),
      (MemberId, member, "who asked"),
      (NamedPurpose, purpose, "as the chain has it"),
      (std::string, question, "its kind, such as person"),
      (std::string, about, "such as the person's number"),
      (std::string, reason, "as the user stated it; may be empty"),
      (Salt, salt, "opens the commitment"),
      (std::string, canonical, "the bytes of the question"),
      (Commitment, commitment, "as the chain has it"));
};

}  // namespace baolian::node::v1
