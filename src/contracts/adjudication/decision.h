/// decide(): decides on a bill under a product, as a pure function (docs/claims.md). Equal inputs
/// give equal bytes on every machine, so anyone who can open the inputs can recompute the decision
/// exactly.
///
/// Rules of this rule set, and the result if a rule is not met:
///
/// | rule | what it checks or computes | result |
/// |---|---|---|
/// | 0 | the payload agrees with the report on the chain | dispute: no decision |
/// | 1 | parts and items of each invoice add up to its total; classes are known | needs paper |
/// | 2 | order of dates, cover and waiting period, by the product's cover basis | pays 0 |
/// | 3 | remaining balance of each invoice | payout is cut |
/// | 4 | deductible, tiers, limits: F(after) - F(before), cut to the balance | declared reduction |
/// | 10 | excluded diagnoses; liabilities that a person decides | needs person |
/// | 11 | code maps: an ambiguous code is never resolved automatically | needs person |
/// | 12 | the stay began before the person was enrolled (engine 2) | needs person |
///
/// A decision names the version of the engine that made it; the same version recomputes it. Other
/// institutions sign a decision without computing it, so their programs need not know the version.
///
/// Engine 3 differs from engine 2 in these points:
/// - codes are compared in one form, and a pair counts as two codes (comparable_code.h);
/// - a return of unknown class belongs to a charge that is at least as large;
/// - items and total of an invoice can differ by what rounding explains;
/// - an invoice that states the person's cash waits if the rest has no payer.
///
/// Engine 2 differs from engine 1 in these points:
/// - it has rule 12;
/// - an item of amount 0 can also require a person, if a person decides on its liability;
/// - codes are compared in normalized form, and all codes of an item or a diagnosis count;
/// - an item belongs to one liability, and payments by others reduce its expense (expenses());
/// - an invoice without the amounts that basic insurance paid needs paper;
/// - a person always reads a paper that was brought;
/// - persons can enter classes and expenses, and they decide on payouts above `person_above`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/adjudication/bill.h"
#include "contracts/adjudication/code_map.h"
#include "contracts/adjudication/product.h"

namespace baolian::contracts {

inline constexpr std::uint16_t kEngineVersion = 3;  ///< for new decisions
inline constexpr std::uint16_t kRuleSetVersion = 1;

/// Why a bill waits or pays less. Numbers may be added, never changed. The code determines the
/// meaning of DecisionReason::detail. An index of an item counts the payload's items from 0, then
/// the lines that supplements added.
enum class ReasonCode : std::uint16_t {
  // needs paper
  invoice_without_total = 1,   ///< detail: index of the invoice
  payment_parts_mismatch = 2,  ///< detail: index of the invoice
  items_total_mismatch = 3,    ///< detail: index of the invoice
  item_without_amount = 4,     ///< detail: index of the item; its invoice does not add up
  class_unknown = 5,           ///< detail: index of the item; a liability depends on the class
  payment_split_missing = 6,   ///< detail: index of the invoice
  asked_by_person = 7,         ///< the ruling names the paper
  // needs a person
  diagnosis_ambiguous = 101,  ///< detail: index of the diagnosis
  diagnosis_excluded = 102,   ///< detail: index of the diagnosis
  diagnosis_unmapped = 103,   ///< detail: index of the diagnosis; the product excludes some
  liability_by_person = 104,  ///< detail: number of the liability
  supplement_unusable = 105,  ///< detail: index of the supplement
  amount_too_large = 106,     ///< detail: 0; an amount or a sum exceeds kExpenseMax
  supplement_to_read = 107,   ///< detail: index of the supplement; it has only a paper
  stay_before_enrolment = 108,
  payout_large = 109,         ///< above the product's person_above
  policy_under_review = 110,  ///< the insurer reviews every claim of the policy
  corrected_too_late = 111,   ///< the reporter corrected the bill after a decision
  return_unclear = 112,       ///< detail: index of the item; its charge may be paid otherwise
  invoice_doubled = 113,      ///< another reporter's invoice of this tag has a payable decision
  // reduces the payout
  outside_cover = 201,      ///< detail: number of items for cover basis item_date, else 0
  in_waiting_period = 202,  ///< detail: as for outside_cover
  dates_reversed = 203,
  declined_by_person = 204,
  item_refused = 205,  ///< refused by a person; detail: index of the item
};

constexpr auto enum_names(ReasonCode) {
  std::array<std::string_view, 206> out{};
  const auto name = [&out](ReasonCode code, std::string_view text) {
    out[static_cast<std::size_t>(code)] = text;
  };
  name(ReasonCode::invoice_without_total, "invoice_without_total");
  name(ReasonCode::payment_parts_mismatch, "payment_parts_mismatch");
  name(ReasonCode::items_total_mismatch, "items_total_mismatch");
  name(ReasonCode::item_without_amount, "item_without_amount");
  name(ReasonCode::class_unknown, "class_unknown");
  name(ReasonCode::payment_split_missing, "payment_split_missing");
  name(ReasonCode::asked_by_person, "asked_by_person");
  name(ReasonCode::diagnosis_ambiguous, "diagnosis_ambiguous");
  name(ReasonCode::diagnosis_excluded, "diagnosis_excluded");
  name(ReasonCode::diagnosis_unmapped, "diagnosis_unmapped");
  name(ReasonCode::liability_by_person, "liability_by_person");
  name(ReasonCode::supplement_unusable, "supplement_unusable");
  name(ReasonCode::amount_too_large, "amount_too_large");
  name(ReasonCode::supplement_to_read, "supplement_to_read");
  name(ReasonCode::stay_before_enrolment, "stay_before_enrolment");
  name(ReasonCode::payout_large, "payout_large");
  name(ReasonCode::policy_under_review, "policy_under_review");
  name(ReasonCode::corrected_too_late, "corrected_too_late");
  name(ReasonCode::return_unclear, "return_unclear");
  name(ReasonCode::invoice_doubled, "invoice_doubled");
  name(ReasonCode::outside_cover, "outside_cover");
  name(ReasonCode::in_waiting_period, "in_waiting_period");
  name(ReasonCode::dates_reversed, "dates_reversed");
  name(ReasonCode::declined_by_person, "declined_by_person");
  name(ReasonCode::item_refused, "item_refused");
  return out;
}

/// The highest number of reasons in a decision. If there are more, the lowest ones are kept.
inline constexpr std::uint32_t kReasonsMax = 1024;

struct DecisionReason {
  ReasonCode code{ReasonCode::invoice_without_total};
  std::uint32_t detail = 0;

  friend auto operator<=>(const DecisionReason&, const DecisionReason&) = default;
  FIELDS(DecisionReason){FIELD(code, "why"), FIELD(detail, "of what, by code")};
};

/// The payout of one liability for one invoice.
struct DecisionLine {
  std::uint16_t liability = 0;
  std::uint16_t invoice = 0;         ///< index in the payload
  std::uint64_t eligible = 0;        ///< part of the invoice that the liability covers
  std::uint64_t expense_before = 0;  ///< of its group, in the policy year or the claim
  std::uint64_t expense_after = 0;   ///< plus the eligible expense that the balance allows
  std::uint64_t by_tiers = 0;        ///< F(after) - F(before)
  std::uint64_t paid = 0;            ///< by_tiers, cut to the limits and the invoice's balance

  FIELDS(DecisionLine){
      FIELD(liability, "number of the liability"),
      FIELD(invoice, "index of the invoice"),
      FIELD(eligible, "of its expense base, minor units"),
      FIELD(expense_before, "of its group before"),
      FIELD(expense_after, "of its group after"),
      FIELD(by_tiers, "F(after) - F(before)"),
      FIELD(paid, "after limits and remainder"),
  };
};

/// A value that a rule used.
struct TraceInput {
  std::string name;
  std::int64_t value = 0;

  FIELDS(TraceInput){
      FIELD(name, between(1, 64), "what"),
      FIELD(value, "minor units, days or counts"),
  };
};

enum class TraceResult : std::uint8_t {
  passed = 1,
  applied = 2,
  paper = 3,
  person = 4,
  dispute = 5,
  withheld = 6
};
constexpr auto enum_names(TraceResult) {
  return std::array<std::string_view, 7>{"",       "passed",  "applied", "paper",
                                         "person", "dispute", "withheld"};
}

struct TraceStep {
  std::uint16_t rule = 0;
  std::uint16_t version = 1;
  TraceResult result{TraceResult::passed};
  std::vector<TraceInput> inputs;

  FIELDS(TraceStep){
      FIELD(rule, "number of the rule"),
      FIELD(version, "its version"),
      FIELD(result, "what it came to"),
      FIELD(inputs, at_most(32), "what it looked at"),
  };
};

struct Decision {
  Version<1> version;
  std::uint16_t engine = kEngineVersion;
  std::uint16_t rule_set = kRuleSetVersion;
  Outcome outcome{Outcome::needs_person};
  std::vector<DecisionReason> reasons;  ///< ascending
  std::uint64_t billed = 0;             ///< sum of the invoices' totals
  std::uint64_t payable = 0;            ///< sum of the lines
  Withheld withheld{Withheld::none};
  std::vector<DecisionLine> lines;             ///< by invoice, then by liability
  std::vector<std::uint64_t> invoice_payouts;  ///< one for each invoice of the payload
  Accumulators before;                         ///< every accumulator that the decision used
  Accumulators after;                          ///< the same accumulators after the decision
  std::vector<TraceStep> trace;

  FIELDS(Decision){
      FIELD(engine, "version of the engine"),
      FIELD(rule_set, "version of the rules"),
      FIELD(outcome, "what it comes to"),
      FIELD(reasons, set_of(kReasonsMax), "why it waits or withholds"),
      FIELD(billed, "sum of the invoices, minor units"),
      FIELD(payable, "sum of the lines, minor units"),
      FIELD(withheld, "of what kind the difference is"),
      FIELD(lines, at_most(2048), "by invoice, then liability"),
      FIELD(invoice_payouts, at_most(kInvoicesMax), "one for each invoice"),
      FIELD(before, "accumulators that were looked at"),
      FIELD(after, "the same ones afterwards"),
      FIELD(trace, at_most(4096), "rule by rule"),
  };
};

/// The complete input of a decision.
/// Ownership: refers to product, payload and map, which must outlive it.
struct DecisionInput {
  const Product& product;
  PolicyFacts policy;
  Accumulators accumulators;
  const ClaimPayload& payload;
  std::vector<BillSupplement> supplements;
  std::vector<InvoiceBalance> invoices;   ///< one for each invoice of the payload
  const CodeMap* map = nullptr;           ///< none: codes are compared as written
  std::optional<Ruling> ruling;           ///< the decision of a person, if there is one
  std::uint16_t engine = kEngineVersion;  ///< 1 to kEngineVersion
};

/// Decides on a bill.
///
/// Without a ruling the outcome is the first of these that applies:
/// - needs_person, if papers are missing and a supplement was brought that the engine cannot use;
/// - needs_paper, if papers are missing; the reasons name all of them;
/// - needs_person, if a reason requires a person;
/// - payable.
///
/// With a ruling:
/// - `decline` pays nothing.
/// - `ask_paper` gives needs_paper.
/// - `accept` pays by the product's terms, using the bill and the person's entries. Items of
///   unknown class are not eligible. The reduction is provisional, and its reasons are kept, after
///   a missing paper, an unusable supplement or a refused item, and for a liability without terms
///   for which the person entered no expense.
/// - An amount above kExpenseMax cannot be computed, so the outcome is needs_person even with
///   `accept`.
///
/// A stay outside of the cover pays nothing: the reduction is provisional, and no accumulator
/// changes. The same holds for a single item if the cover basis is item_date.
///
/// Invoices are processed in the order of (code, number), liabilities in the order of their
/// numbers.
///
/// Requires: check_product() and check_ruling() succeed; every item names an invoice of the
/// payload; `invoices` has one entry for each of them; rule 0 is met (report_check.h).
Decision decide(const DecisionInput& input);

/// Checks that a person's entries fit bill and product. Returns: Errc::bad_argument for an item or
/// a liability that does not exist, for entries without `accept`, and for expenses above the bill.
Result<void> check_ruling(const DecisionInput& input);

}  // namespace baolian::contracts
