/// The routes that list letters, and that send them by post (docs/integrate/api.md).
#pragma once

#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

RECORD(LetterState,
    (ClaimId, claim, "its id"),
    (std::string, insurer_name, "of the claim"),
    (ClaimState, state, "where it stands"),
    (std::uint64_t, reviews, "how many the person asked for"),
    (OneOf<"none|waits|given|on_request|asks_for_papers">, letter, "the state of its letters"),
    (std::optional<TimeMs>, due_ms, "the deadline of a letter that waits"));

RECORD(ListedLetter,
    (ClaimId, claim, "its id"),
    (std::uint64_t, decision, "its number"),
    (std::string, person, "the end of the ID number"),
    (OneOf<"papers|decision">, about, "it asks for supporting documents, or explains a decision"),
    (bool, held, "the bill was corrected too late"),
    (std::optional<TimeMs>, due_ms, "its deadline; null: none"));
using NamedLetter = Named<"Letter", ListedLetter>;

struct ListLetters {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/letters",
      /// At an insurer. `person` has the last four characters of the ID number. `about` is
      /// `decision` or `papers`. `held` is set after a late correction.
      .summary = "The letters of this insurer that wait.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::data_officer},
      .retry = Retry::runs_again,
  };
  RECORD(In,
      (std::optional<std::uint64_t>, limit, "rows of a page, at most 1000", .is_positive = true),
      (std::optional<Hash>, after, "`next` of the page before"));
  RECORD(Out,
      (std::vector<NamedLetter>, letters, "of this page"),
      (std::optional<Hash>, next, "`after` of the next page; null at the end"));
};

struct FindLetters {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/letters/query",
      /// `letter` is `waits`, `given`, `on_request`, `asks_for_papers` or `none`.
      .summary = "The letters for a person at the counter.",
      .roles = {Role::clinician, Role::claims_adjuster, Role::data_officer},
      .retry = Retry::runs_again,
  };
  RECORD(In, (PersonInput, person, "who is at the counter", .is_required = true));
  RECORD(Row,
      (Inline<LetterState>, state, ""),
      (std::string, reporter_name, "the hospital"),
      (TimeMs, filed_ms, "when the claim was filed"),
      (std::string, product_name, "in Chinese; empty if not known"),
      (std::string, product_name_en, "in English"));
  RECORD(Out,
      (std::vector<Row>, letters, "one row for each claim"),
      (Omitted<Height>, access_height, "the block that records the question"));
};

struct ListMailings {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/mailings",
      /// Sorted by deadline. `printed=1` lists earlier mailings, the newest first. `claim` lists
      /// all letters of one claim; those given in any way have `printed_ms`.
      .summary = "The letters that are due, by deadline; or those that were printed.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::data_officer},
      .retry = Retry::runs_again,
  };
  RECORD(In,
      (bool, printed, "lists earlier mailings, the newest first"),
      (std::optional<std::uint64_t>, limit, "rows of a page, at most 1000", .is_positive = true),
      (std::optional<std::string>, after, "`next` of the page before"),
      (std::optional<ClaimId>, claim, "lists all letters of this claim"));
  RECORD(Row,
      (Inline<ListedLetter>, letter, ""),
      (Omitted<TimeMs>, printed_ms, "when it was printed or given"));
  RECORD(Out,
      (std::vector<Row>, letters, "of this page"),
      (std::optional<std::string>, next, "`after` of the next page; null at the end"));
};

struct MailLetters {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/mailings",
      /// Takes 1 to 50 letters of this insurer. A repeat returns copies.
      .summary = "Records letters as sent and returns them for printing.",
      .roles = {Role::claims_adjuster, Role::data_officer},
      .retry = Retry::runs_again,  // each showing of a letter is recorded
      .records_access = true,
  };
  RECORD(Asked,
      (std::optional<ClaimId>, claim, "its id"),
      (std::optional<std::uint64_t>, decision, "its number, 1 to 65535"));
  RECORD(In,
      (std::vector<Asked>, letters, "1 to 50", .is_required = true),
      (std::optional<std::string>, language, "zh or en; default: zh"),
      (std::optional<std::string>, form, "reference of the mailing, at most 128 bytes"));
  RECORD(Mailed,
      (ClaimId, claim, "its id"),
      (std::uint64_t, decision, "its number"),
      (std::string, recipient, "the person's number"),
      (std::string, letter, "its text"),
      (Height, height, "the block that records the delivery"));
  RECORD(Failed,
      (ClaimId, claim, "its id"),
      (std::uint64_t, decision, "its number"),
      (std::string, message, "why it was not handed over"));
  RECORD(Out,
      (std::vector<Mailed>, letters, "to print"),
      (std::vector<Failed>, failed, "the others"));
};

}  // namespace baolian::node::v1
