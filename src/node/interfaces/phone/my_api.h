/// The routes with which a person reads the own data (docs/spec/api.md).
#pragma once

#include "node/audit/api/access_answers.h"
#include "node/claims/access/consents_api.h"
#include "node/claims/insurer/desk/letters_api.h"

namespace baolian::node::v1 {

struct MyStatus {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/my/status",
      /// `person` is masked. `revision` changes whenever the person's lists change.
      /// The [specification](../spec/api.md#signatures-of-persons-and-employees) has the rules for
      /// all routes below `/v1/my`.
      .summary = "Whose key this is, and whether the lists have changed.",
      .roles = kPerson,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  using In = NoInputs;
  RECORD(Out,
      (std::string, person, "the person's number, masked"),
      (bool, registered, "false: the phone is only admitted"),
      (std::vector<InstitutionId>, insurers, "for which the phone needs a key"),
      (std::uint64_t, revision, "changes with the person's lists"));
};

struct MyAccesses {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/my/accesses",
      /// Shows no users or ids. `repeated` counts the accesses of one system within an hour that
      /// a row stands for.
      /// The node records a look at the lists as a question, once in ten minutes. `corrected_stays`
      /// in `left_out` names a hospital that has corrected a stay to another patient.
      .summary = "Who accessed the own data.",
      .roles = kPerson,
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  using In = AuditWindowInput;
  RECORD(Row,
      (TimeMs, time_ms, "of the access or request"),
      (std::optional<Height>, height, "of its block; null: the staff log has it"),
      (std::uint64_t, leaf, "its place in the block"),
      (std::string, outcome, "such as read or denied"),
      (std::string, reader_name, "the institution that read or asked"),
      (std::vector<std::string>, roles, "of its employee or service account"),
      (OneOf<"person|program">, read_by, "who saw the record"),
      (std::string, purpose, "as the reader stated it"),
      (std::string, basis, "the kind of the legal basis"),
      (std::string, class_, "of the record"),
      (Omitted<std::string>, code, "the reason of a denial"),
      (Omitted<std::string>, letter_for_name, "the institution for which a letter was opened"),
      (std::uint64_t, repeated, "accesses that this row stands for"));
  RECORD(Out,
      (std::vector<Row>, accesses, "to the person's records"),
      (Inline<std::optional<InquiryAnswer>>, inquiry, ""),
      (std::vector<NamedErasure>, erasures, "of the person's records"),
      (std::vector<NamedKeyChange>, keys, "changes of the person's keys"),
      (Inline<AccessGaps>, gaps, ""),
      (Inline<std::optional<ReportedAccesses>>, reports, ""));
};

struct MyConsents {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/my/consents",
      .summary = "The own consents.",
      .roles = kPerson,
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  using In = NoInputs;
  using Out = ConsentsOfPerson;
};

struct MyClaims {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/my/claims",
      /// `all_hospitals` is false at a hospital.
      /// `amounts=1` asks the insurers for `payable_fen`, for up to 5 s.
      /// A hospital serves only the claims that it reported. A stay that was corrected to another
      /// patient leaves the list. After a decision, only its hospital knows that, and other nodes
      /// show the claim as `in_doubt`.
      .summary = "The own claims.",
      .roles = kPerson,
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  RECORD(In, (bool, amounts, "ask the insurers for the payouts"));
  RECORD(Step,
      (TimeMs, time_ms, "of its block"),
      (std::string, operation, "name of its kind"));
  RECORD(Row,
      (Inline<LetterState>, state, ""),
      (std::string, product_name, "empty if this node lacks the terms"),
      (std::string, product_name_en, "in English"),
      (Omitted<std::string>, reporter_name, "the hospital, unless `in_doubt`"),
      (Omitted<TimeMs>, filed_ms, "when it was filed, unless `in_doubt`"),
      (bool, in_doubt, "the stay may be another person's"),
      (bool, letter_here, "always true"),
      (std::vector<std::uint16_t>, decisions, "numbers of those that are not outdated"),
      (Omitted<std::uint64_t>, payable_fen, "the sum of the newest letter"),
      (std::vector<Step>, steps, "the oldest first; none if `in_doubt`"));
  RECORD(Out,
      (std::vector<Row>, claims, "of the person"),
      (bool, all_hospitals, "false: only the claims of this hospital"));
};

struct MyLetter {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/my/claims/*/letter",
      /// The letter then counts as handed over. `lines` lead from `billed_fen` to `granted_fen`,
      /// or without it to `payable_fen`.
      .summary = "The letter about an own claim, with its amounts.",
      .roles = kPerson,
      .retry = Retry::runs_again,
      .records_access = true,
  };
  RECORD(In,
      (ClaimId, claim, "id of the claim", .place = Place::path),
      (std::uint64_t, decision, "its number; 0: the node chooses", .max = UINT16_MAX),
      (std::optional<contracts::Language>, language, "default: zh"));
  RECORD(Line,
      (OneOf<"paid_by_others|not_covered|own_share|not_paid">, what, "why it is not paid here"),
      (std::uint64_t, amount_fen, "part of the bill"));
  RECORD(Out,
      (ClaimId, claim, "its id"),
      (std::uint64_t, decision, "its number"),
      (std::string, letter, "its text"),
      (std::uint64_t, more, "other letters of the claim that wait"),
      (Height, height, "the block that records the access or receipt"),
      (Omitted<std::uint64_t>, billed_fen, "total of the bill"),
      (Omitted<std::uint64_t>, payable_fen, "for the claim in all"),
      (Omitted<std::uint64_t>, granted_fen, "before anything is set off"),
      (Omitted<std::uint64_t>, set_off_fen, "approved, but not paid"),
      (Omitted<std::uint64_t>, kept_fen, "overpayment of the claim"),
      (std::vector<Line>, lines, "the parts of the bill that are not approved"));
};

struct MyReminders {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/my/reminders",
      /// `what` is `paper_due`, `letter_waits`, `paid`, `consent_ends` or `cover_ends`.
      .summary = "What ends soon, or waits for the person.",
      .roles = kPerson,
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  using In = NoInputs;
  RECORD(Row,
      (OneOf<"paper_due|letter_waits|paid|consent_ends|cover_ends">, what, "its kind"),
      (std::string, institution_name, "the insurer or grantee"),
      (TimeMs, due_ms, "the deadline, end or time of payment"),
      (Omitted<ClaimId>, claim, "that it is about"),
      (Omitted<ConsentId>, consent, "that ends"));
  RECORD(Out, (std::vector<Row>, reminders, "payments and ends within 30 days, and what waits"));
};

}  // namespace baolian::node::v1
