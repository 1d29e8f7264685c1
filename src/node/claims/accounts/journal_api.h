/// The route of the cash journal.
#pragma once

#include "node/claims/common/journal.h"
#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

struct JournalRow {
  static constexpr std::string_view kSchema = "JournalEntry";
  Hash id = {};
  TimeMs at_ms = {};
  JournalAccount debit = JournalAccount::cash;
  JournalAccount credit = JournalAccount::patient;
  std::optional<std::uint64_t> amount_fen = {};
  std::string reference = {};
  std::optional<MemberId> member = {};
  std::optional<std::string> member_name = {};
  std::optional<EncounterId> stay = {};
  std::optional<std::string> number = {};
  std::optional<std::int64_t> total_fen = {};
  std::optional<ClaimId> claim = {};
  std::optional<std::uint16_t> decision = {};
  std::optional<Hash> reverses = {};

  FIELDS(JournalRow){
      FIELD(id, "unique within its stay or claim"),
      FIELD(at_ms, "when it was booked"),
      FIELD(debit, "account"),
      FIELD(credit, "account"),
      OMITTED_FIELD(amount_fen, "left out if the chain refuses the access to the claim"),
      FIELD(reference, kAnyLength, "of the bank, or the invoice of a settlement; may be empty"),
      OMITTED_FIELD(member, "who stated it, unless the node booked it"),
      OMITTED_FIELD(member_name, "if the institution has given one"),
      OMITTED_FIELD(stay, "for an entry of the counter"),
      OMITTED_FIELD(number, "of that stay, as written"),
      OMITTED_FIELD(total_fen, "what was then paid for that stay in all, less refunds"),
      OMITTED_FIELD(claim, "for an entry of an insurer"),
      OMITTED_FIELD(decision, "its number in that claim"),
      OMITTED_FIELD(reverses, "the entry that it takes back"),
  };
};

struct ListJournal {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/journal",
      /// A data officer gets the entries of stays, an adjuster those of claims. The access to each
      /// stay and claim is recorded.
      .summary = "The money that has moved, the oldest entry first.",
      .roles = {Role::data_officer, Role::claims_adjuster},
      .retry = Retry::runs_again,
      .records_access = true,
      .allows_token = true,
  };
  struct In {
    std::optional<EncounterId> stay = {};
    std::optional<ClaimId> claim = {};
    std::string after = {};
    std::uint64_t limit = 1000;
    std::uint64_t from_ms = 0;
    std::optional<std::uint64_t> to_ms = {};

    FIELDS(In){
        INPUT(stay, "only the entries of this stay, as one page"),
        INPUT(claim, "only those of this claim, as one page"),
        INPUT(after, "`next` of the page before"),
        INPUT(limit, "rows; default 1000", .is_positive = true, .max = 1000),
        INPUT(from_ms, "only entries from this time on"),
        INPUT(to_ms, "only entries before this time"),
    };
  };
  RECORD(Out,
      (std::vector<JournalRow>, entries, "one page"),
      (std::optional<std::string>, next, "for `after`; null on the last page"),
      (std::string, currency, "ISO 4217"));
};

}  // namespace baolian::node::v1
