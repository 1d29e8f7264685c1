/// Parts of the answers that list accesses, for auditors and for the person's phone.
#pragma once

#include "node/records/reports/reported_rows.h"
#include "node/runtime/api/write_receipt.h"
#include "node/runtime/base/audit_log_page.h"

namespace baolian::node::v1 {

RECORD(AuditWindowInput,
    (std::uint64_t, from_ms, "start of the period"),
    (std::optional<std::uint64_t>, to_ms, "its end, not included"));

RECORD(AuditPeriod,
    (TimeMs, from_ms, "start of the period that the answer covers"),
    (std::optional<TimeMs>, to_ms, "its end, not included; null: open"));

RECORD(OperationPlace,
    (Height, height, "of its block"),
    (std::uint64_t, leaf, "its place in the block"));

RECORD(ShownAccess,
    (TimeMs, time_ms, "of the access or request"),
    (std::optional<Height>, height, "of its block; null: the staff log has it"),
    (std::uint64_t, leaf, "its place in the block"),
    (std::string, outcome, "denied, read, granted, released, received, mismatched or exported"),
    (InstitutionId, reader, "the institution that read or asked"),
    (std::string, reader_name, "its name"),
    (std::optional<MemberId>, member, "its employee or service account"),
    (Omitted<std::string>, member_name, "of `asked_by`, or else of `member`; only of own staff"),
    (std::vector<NamedRole>, roles, "of the user"),
    (OneOf<"person|program">, read_by, "who saw the record"),
    (NamedPurpose, purpose, "as the reader stated it"),
    (std::string, basis, "the kind of the legal basis"),
    (std::optional<Hash>, basis_id, "of the consent, claim, registration or order"),
    (std::string, signed_by, "whose key signed for the user"),
    (RecordId, record, "its id"),
    (std::uint64_t, version, "of the record"),
    (Omitted<InstitutionId>, custodian, "that keeps the original"),
    (Omitted<std::string>, custodian_name, "its name"),
    (Omitted<MemberId>, asked_by, "the employee for whom a service account read"),
    (Omitted<std::vector<NamedRole>>, asked_by_roles, "of that employee"),
    (Omitted<bool>, asked_by_not_in_evidence, "evidence cannot tie the access to that employee"),
    (Omitted<OneOf<"none|not_checked">>, registration, "of the patient, under the basis `care`"),
    (Omitted<bool>, for_unnamed_person,
     "a service account read for someone whom the chain does not name"),
    (Omitted<std::string>, letter_for_name, "the institution for which a letter was opened"),
    (Omitted<GrantId>, grant, "of a request"),
    (Omitted<TimeMs>, delivered_ms, "when the requested record arrived"),
    (Omitted<std::string>, code, "the reason of a denial"),
    (Omitted<std::string>, why, "the same as a sentence"),
    (Omitted<std::string>, cause, "of a denial: bill_without_claim"),
    (Omitted<OneOf<"to_other_person|from_other_person">>, corrected,
     "the hospital changed whose the record is"),
    (Omitted<OneOf<"letter|decision">>, opened, "what an authority's employee read"),
    (Omitted<ChainId>, home, "the chain of the region to which a bill was sent"),
    (Omitted<std::string>, home_name, "of that region"));
using NamedAccess = Named<"Access", ShownAccess>;

RECORD(ShownErasure,
    (TimeMs, time_ms, "of its block"),
    (Inline<OperationPlace>, place, ""),
    (OneOf<"erased|destroyed|kept">, step, "the erasure itself, or what became of a copy"),
    (InstitutionId, institution, "that took the step"),
    (std::string, institution_name, "its name"),
    (std::string, class_, "of the record"),
    (Omitted<RecordId>, record, "not for a phone"),
    (Omitted<MemberId>, member, "who erased it; not for a phone"),
    (Omitted<std::string>, kept_until, "the day until which the copy is kept"));
using NamedErasure = Named<"ErasureEntry", ShownErasure>;

RECORD(AccessGaps,
    (std::vector<LeftOut>, left_out, "what the answer lacks"),
    (std::uint64_t, unreadable, "entries whose blocks this node no longer has"),
    (std::uint64_t, missing, "entries older than this node's chain"),
    (std::optional<TimeMs>, more_from_ms, "the list was too long: ask again from this time"));

RECORD(AccessCoverage,
    (Inline<AuditPeriod>, period, ""),
    (std::vector<ChainList>, lists, "the chain's complete lists, for evidence"),
    (Inline<AccessGaps>, gaps, ""));

RECORD(ShownKeyChange,
    (TimeMs, time_ms, "of its block"),
    (std::optional<Height>, height, "of its block; null if that is not here, or is hidden"),
    (std::uint64_t, leaf, "its place in the block"),
    (OneOf<"registered|removed">, change, "what happened to the key"),
    (std::optional<PublicKey>, key, "null for a removal"),
    (InstitutionId, institution, "that attested it; zeros if it is hidden"),
    (std::string, institution_name, "its name"),
    (std::string, audience_name, "the insurer for whose pseudonym the key is, or `care`"),
    (Omitted<MemberId>, member, "who took the form down; only of own staff"),
    (Omitted<std::string>, member_name, "that user's name"));
using NamedKeyChange = Named<"KeyChange", ShownKeyChange>;

RECORD(ShownQuestion,
    (TimeMs, time_ms, "when it was asked"),
    (InstitutionId, institution, "where it was asked"),
    (std::string, institution_name, "its name"),
    (Omitted<MemberId>, member, "who asked; not for a phone"),
    (Omitted<std::string>, member_name, "only of own staff"),
    (std::vector<std::string>, roles, "of the user"),
    (std::string, topic, "what was asked, such as cover"),
    (std::optional<Height>, height, "of the block that records it; null: none does"),
    (std::uint64_t, leaf, "its place in the block"));
using NamedQuestion = Named<"AskedQuestion", ShownQuestion>;

RECORD(InquiryCounts,
    (std::uint64_t, asked, "institutions that this node asked about the person"),
    (std::uint64_t, answered, "those that answered"));

RECORD(InquiryAnswer,
    (std::vector<NamedQuestion>, questions, "who asked about the person; only at an authority"),
    (InquiryCounts, institutions, "from which `questions` comes"));

RECORD(LegalBasis,
    (Hash, basis_id, "of the consent or claim"),
    (OneOf<"consent|claim">, kind, "what it is"),
    (InstitutionId, institution, "that may read under it"),
    (std::string, institution_name, "its name"),
    (TimeMs, from_ms, "when it took effect"),
    (std::optional<TimeMs>, to_ms, "when a consent expires"),
    (Omitted<TimeMs>, ended_ms, "when it was revoked or withdrawn, or became void"),
    (Omitted<std::string>, attested_by_name, "the institution that attested a consent"));
using NamedLegalBasis = Named<"LegalBasis", LegalBasis>;

RECORD(QuestionReceipt,
    (RequestId, request_id, "to ask again without a new record"),
    (Inline<OperationPlace>, place, ""),
    (TimeMs, time_ms, "of its block"),
    (Omitted<bool>, repeated, "the request id was used before"));
using NamedQuestionReceipt = Named<"Recorded", QuestionReceipt>;

RECORD(ShownStaffEntry,
    (TimeMs, time_ms, "when it happened"),
    (MemberId, member, "who acted"),
    (Omitted<std::string>, member_name, "if this node knows it"),
    (std::string, action, "the command"),
    (std::string, about, "an id or a person's number"),
    (std::string, evidence, "such as a form or a reason; `REFUSED` with a code for a refusal"),
    (Omitted<Commitment>, commitment, "to the evidence, as the chain has it"));
using NamedStaffEntry = Named<"StaffEntry", ShownStaffEntry>;

}  // namespace baolian::node::v1
