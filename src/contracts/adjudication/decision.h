/// decide(): decides on a bill under a product, as a pure function (docs/spec/products.md). Equal
/// inputs give equal bytes on every machine, so anyone who can open the inputs can recompute the
/// decision exactly.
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
/// Engine 6 is engine 5 for products and bills of format 4: see conditions/conditions.h.
///
/// Engine 5 decides on chains of protocol version 4: see policy_year.h.
///
/// Engine 4 decides on chains of protocol version 3. It differs from engine 3 in these points:
/// - an earlier payer's payout reduces the items that it was made for (rules_payers.cpp);
/// - a bill pays F of the year's expense less what the group has granted, and what others left of
///   an invoice cuts the payout, not the expense;
/// - a decision can replace the claim's earlier one, and keeps what cannot be taken back;
/// - it knows the kinds of bills, and the other members of product format 3.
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

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "contracts/adjudication/bill.h"
#include "contracts/adjudication/code_map.h"
#include "contracts/adjudication/grant.h"
#include "contracts/adjudication/product.h"
#include "contracts/rules.h"

namespace baolian::contracts {

/// The newest engine that takes a policy's sums from the chain. Later ones replay the year.
inline constexpr std::uint16_t kEngineVersion = 4;
inline constexpr std::uint16_t kReplayingEngine = 5;
inline constexpr std::uint16_t kEngineVersionMax = 6;

/// The highest engine for new decisions on a chain with these rules.
constexpr std::uint16_t engine_for(const Rules& rules) {
  if (rules.replays_years) return kEngineVersionMax;
  return rules.has_settlement ? 4 : 3;
}

/// The engine for a new decision. Auditors with an earlier program can recompute the lower one.
inline std::uint16_t engine_for(const Product& product, const ClaimPayload& bill) {
  return product.needs_format_4() || bill.context ? kEngineVersionMax : kReplayingEngine;
}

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
  report_differs = 8,          ///< detail: the ReportDifference; the hospital corrects the bill
  // needs a person
  diagnosis_ambiguous = 101,  ///< detail: index of the diagnosis
  diagnosis_excluded = 102,   ///< detail: index of the diagnosis
  diagnosis_unmapped = 103,   ///< detail: index of the diagnosis; the product excludes some
  liability_by_person = 104,  ///< detail: number of the liability
  supplement_unusable = 105,  ///< detail: index of the supplement
  amount_too_large = 106,     ///< detail: 0; an amount or a sum exceeds kExpenseMax
  supplement_to_read = 107,   ///< detail: index of the supplement; it has only a paper
  stay_before_enrolment = 108,
  payout_large = 109,            ///< above the product's person_above
  policy_under_review = 110,     ///< the insurer reviews every claim of the policy
  corrected_too_late = 111,      ///< the reporter corrected the bill after a decision
  return_unclear = 112,          ///< detail: index of the item; its charge may be paid otherwise
  invoice_doubled = 113,         ///< another reporter's invoice of this tag has a payable decision
  kind_by_person = 114,          ///< the product does not say whether it covers this kind of bill
  settlement_unconfirmed = 115,  ///< the product needs the signature of a bureau
  prescription_filled = 116,     ///< another sale under the policy has this prescription
  ruling_outdated = 117,         ///< a correction changed what an adjuster had decided on
  review_continues = 118,     ///< the bill was corrected during a review that the person requested
  history_unknown = 119,      ///< a diagnosis may be pre-existing, and the bureau has not answered
  reporter_not_listed = 120,  ///< detail: number of the liability
  prescriber_not_listed = 121,  ///< detail: number of the liability
  item_not_listed = 122,        ///< detail: index of the item
  risk_flag = 123,              ///< a rule of the insurer's risk control has stopped the bill
  fact_unknown = 124,           ///< detail: the BillFact
  // reduces the payout
  outside_cover = 201,      ///< detail: number of items for cover basis item_date, else 0
  in_waiting_period = 202,  ///< detail: as for outside_cover
  dates_reversed = 203,
  declined_by_person = 204,
  item_refused = 205,  ///< refused by a person; detail: index of the item
  kind_not_covered = 206,
  pre_existing = 207,  ///< the tiers for pre-existing diseases apply
};

constexpr auto enum_names(ReasonCode) {
  std::array<std::string_view, 208> out{};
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
  name(ReasonCode::report_differs, "report_differs");
  name(ReasonCode::kind_by_person, "kind_by_person");
  name(ReasonCode::settlement_unconfirmed, "settlement_unconfirmed");
  name(ReasonCode::prescription_filled, "prescription_filled");
  name(ReasonCode::ruling_outdated, "ruling_outdated");
  name(ReasonCode::review_continues, "review_continues");
  name(ReasonCode::kind_not_covered, "kind_not_covered");
  name(ReasonCode::history_unknown, "history_unknown");
  name(ReasonCode::reporter_not_listed, "reporter_not_listed");
  name(ReasonCode::prescriber_not_listed, "prescriber_not_listed");
  name(ReasonCode::item_not_listed, "item_not_listed");
  name(ReasonCode::risk_flag, "risk_flag");
  name(ReasonCode::fact_unknown, "fact_unknown");
  name(ReasonCode::pre_existing, "pre_existing");
  return out;
}

/// The highest number of reasons in a decision. If there are more, the lowest ones are kept.
inline constexpr std::uint32_t kReasonsMax = 1024;
inline constexpr std::uint32_t kTraceStepsMax = 4096;

struct DecisionReason {
  ReasonCode code{ReasonCode::invoice_without_total};
  std::uint32_t detail = 0;

  friend auto operator<=>(const DecisionReason&, const DecisionReason&) = default;
  FIELDS(DecisionReason){FIELD(code, "why"), FIELD(detail, "of what, by code")};
};

/// In place of the index of an invoice: a fixed benefit.
inline constexpr std::uint16_t kNoInvoice = 0xFFFF;

/// The payout of one liability for one invoice.
struct DecisionLine {
  std::uint16_t liability = 0;
  std::uint16_t invoice = 0;         ///< index in the payload, or kNoInvoice
  std::uint64_t eligible = 0;        ///< part of the invoice that the liability covers
  std::uint64_t expense_before = 0;  ///< of its group, in the policy year or the claim
  std::uint64_t expense_after = 0;   ///< plus the eligible expense that the balance allows
  std::uint64_t by_tiers = 0;        ///< what is due: F(after) less what was granted before
  std::uint64_t paid = 0;            ///< by_tiers, cut to the limits and the invoice's balance

  FIELDS(DecisionLine){
      FIELD(liability, "number of the liability"),
      FIELD(invoice, "index of the invoice"),
      FIELD(eligible, "of its expense base, minor units"),
      FIELD(expense_before, "of its group before"),
      FIELD(expense_after, "of its group after"),
      FIELD(by_tiers, "F(after) - F(before); since engine 4, F(after) less what was granted"),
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

/// What stays paid under a liability although it is no longer due.
struct KeptAmount {
  std::uint16_t liability = 0;
  std::uint64_t amount = 0;

  FIELDS(KeptAmount){FIELD(liability, "number of the liability"), FIELD(amount, "minor units")};
};

/// How a decision differs from the one that it replaces.
struct Replacement {
  std::uint64_t paid_before = 0;
  std::vector<KeptAmount> kept;
  std::uint64_t returned = 0;
  bool is_corrected = false;

  FIELDS(Replacement){
      FIELD(paid_before, "the payout that it replaces, minor units"),
      FIELD(kept, at_most(32), "what could not be taken back, by liability"),
      FIELD(returned, "what the person paid back"),
      FIELD(is_corrected, "the bill has a newer version than that payout was for"),
  };
};

struct Decision {
  Version<1> version;
  std::uint16_t engine = kEngineVersion;
  std::uint16_t rule_set = kRuleSetVersion;
  Outcome outcome{Outcome::needs_person};
  std::vector<DecisionReason> reasons;  ///< ascending
  std::uint64_t billed = 0;             ///< sum of the invoices' totals
  std::uint64_t payable = 0;            ///< what is paid for the claim in all
  Withheld withheld{Withheld::none};
  std::vector<DecisionLine> lines;             ///< by invoice, then by liability
  std::vector<std::uint64_t> invoice_payouts;  ///< one for each invoice of the payload
  Accumulators before;                         ///< all that the decision used, without this claim
  Accumulators after;                          ///< the same accumulators after the decision
  std::vector<TraceStep> trace;
  std::optional<Replacement> replacement{};

  /// The sum of the lines.
  std::uint64_t granted() const;
  /// The claim's overpayment. Since engine 5 it can be less than `payable` less granted().
  std::uint64_t kept() const;
  /// Engine 5: what is granted, but withheld because other claims of the year were paid too much.
  std::uint64_t set_off() const;
  /// Engine 5: of the policy year after this decision; all paid amounts less all grants.
  std::int64_t year_balance() const;
  /// Engine 5; `bill` for earlier ones.
  CauseKind cause() const;
  /// Engine 5: SettlementFacts::others_balance, for a recomputation.
  std::int64_t others_balance() const;
  /// Engine 5, cause `money`: the part of the paid amount that the replay grants and the lines do
  /// not. It is no overpayment. The lines lag behind the replay if the bill is destroyed.
  std::uint64_t paid_rise() const;
  /// Engine 5: a review would have lowered the expense, so the standing one stayed. Later decisions
  /// must carry the ruling of the newest decision for which this is false.
  bool ignores_ruling() const;
  bool cancels_repayment() const;
  /// The sum of the lines without an invoice.
  std::uint64_t benefit() const;

  FIELDS(Decision){
      FIELD(engine, "version of the engine"),
      FIELD(rule_set, "version of the rules"),
      FIELD(outcome, "what it comes to"),
      FIELD(reasons, set_of(kReasonsMax), "why it waits or withholds"),
      FIELD(billed, "sum of the invoices, minor units"),
      FIELD(payable, "sum of the lines and of what is kept, minor units"),
      FIELD(withheld, "of what kind the difference is"),
      FIELD(lines, at_most(2048), "by invoice, then liability"),
      FIELD(invoice_payouts, at_most(kInvoicesMax), "one for each invoice"),
      FIELD(before, "accumulators that were looked at"),
      FIELD(after, "the same ones afterwards"),
      FIELD(trace, at_most(kTraceStepsMax), "rule by rule"),
  };
  ADDED_FIELD(replacement, "if the claim had a payout; since engine 4");
};

/// The version of a list that counts for a bill.
struct UsedList {
  CatalogId catalog;
  std::uint32_t catalog_version = 0;
  Hash content;
  std::shared_ptr<const CodeList> list{};  ///< of `content`; not encoded. Null: it is empty

  FIELDS(UsedList){
      FIELD(catalog, "its id"),
      FIELD(catalog_version, "the newest one on the day of the service"),
      FIELD(content, "hash of that version"),
  };
};

/// What the terms of product format 3 need to know.
struct TermFacts {
  std::uint8_t premium_class = 0;
  std::uint32_t unbroken_from_day = 0;
  std::vector<PolicyId> earlier_policies{};
  std::optional<bool> is_pre_existing{};
  std::vector<UsedList> lists{};
  InstitutionId reporter{};
  std::string reporter_name{};

  FIELDS(TermFacts){
      FIELD(premium_class, "of the policy"),
      FIELD(unbroken_from_day, "first civil day of unbroken cover; 0 = the policy's first day"),
      FIELD(earlier_policies, at_most(128), "that make the cover unbroken, the newest first"),
      FIELD(is_pre_existing, "as a bureau or an adjuster said; none = nobody did"),
      FIELD(lists, at_most(128), "those that the product names"),
      FIELD(reporter, "of the bill"),
      FIELD(reporter_name, at_most(256), "its name on the chain"),
  };
};

/// A payer that comes earlier in the order and has decided on this version of the bill.
struct EarlierPayer {
  Hash content;
  PolicyFacts policy;
  std::vector<std::uint64_t> payouts;
  std::optional<Product> product{};  ///< of `content`; not encoded. None: it covers every item
  TermFacts terms{};

  FIELDS(EarlierPayer){
      FIELD(content, "hash of its product; zeros = not known, so it covers every item"),
      FIELD(policy, "its days of cover"),
      FIELD(payouts, at_most(kInvoicesMax), "one for each invoice of the payload"),
      FIELD(terms, "its class, the reporter and its lists"),
  };
};

struct PolicyYear;

/// What engine 4 needs besides bill, product and sums.
struct SettlementFacts {
  std::vector<EarlierPayer> earlier{};
  std::optional<Decision> standing{};
  bool is_corrected = false;
  std::optional<std::uint64_t> available{};
  std::uint64_t returned = 0;
  bool is_confirmed = false;
  std::uint64_t restored = 0;
  TermFacts terms{};
  /// What other bills have taken over of the kept part of `standing`. Not encoded: the kept amounts
  /// of the resulting decision give the same decision in its place.
  std::vector<KeptAmount> falls_last{};
  /// Engine 5 only. Encoded as an added field of the decision's file.
  std::optional<GrantFacts> grant{};
  /// Engine 5; not encoded. The engine puts this bill in place of the claim's standing one, and
  /// computes the balance of the others. Null: `others_balance` counts, as in a recomputation.
  std::shared_ptr<const PolicyYear> year{};
  std::int64_t others_balance = 0;
  std::uint64_t paid_rise = 0;  ///< Decision::paid_rise(); it too counts only without `year`

  /// `restored` is then the cancelled part of the repayment, and no money moves.
  bool cancels_repayment() const { return grant && grant->cause.cancels_repayment(); }

  FIELDS(SettlementFacts){
      FIELD(earlier, at_most(64), "in the order of payers"),
      FIELD(standing, "the claim's decision that is to be replaced"),
      FIELD(is_corrected, "that decision was on an earlier version of the bill"),
      FIELD(available, "by how much the payout may fall; none = the patient is at the counter"),
      FIELD(returned, "of the kept part, by the person; nothing else changes then"),
      FIELD(is_confirmed, "a bureau countersigned the bill"),
      FIELD(restored, "counts as paid again: a wrong charge to the hospital, or a wrong repayment"),
      FIELD(terms, "class, unbroken cover, history and lists"),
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
  std::uint16_t engine = kEngineVersion;  ///< 1 to kEngineVersionMax
  SettlementFacts settlement{};           ///< `accumulators` and `invoices` are without `standing`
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
///   `accept`. So it is while a fact is missing.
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
/// a liability that does not exist, for entries without `accept`, for expenses above the bill, and
/// for `accept` without a fact that is missing.
Result<void> check_ruling(const DecisionInput& input);

/// The sums of the policy year without what this decision added to them.
Accumulators without(Accumulators sums, const Decision& decision);

/// The expense of one invoice under one liability, after what others paid.
struct ExpenseLine {
  std::uint16_t invoice = 0;
  std::uint16_t liability = 0;
  std::uint64_t amount = 0;
  bool is_pre_existing = false;

  FIELDS(ExpenseLine){
      FIELD(invoice, "index of the invoice; 65535 = a fixed benefit"),
      FIELD(liability, "number of the liability"),
      FIELD(amount, "minor units"),
      FIELD(is_pre_existing, "the tiers for pre-existing diseases apply"),
  };
};

/// In the order in which they were computed.
std::vector<ExpenseLine> expense_lines(const Decision& decision);

/// Applies deductibles, tiers and limits to expenses, without the bill: for a preview, or to see
/// whether a decided claim would pay more now. The result has lines, payouts and sums. `product`:
/// after Product::for_class() and ::for_bill(), or from product_of_decision().
/// Returns: Errc::bad_argument for an invoice or liability that does not exist, or a huge amount.
Result<Decision> pay_expenses(const Product& product, std::uint16_t engine,
                              const Accumulators& sums, const std::vector<InvoiceBalance>& invoices,
                              const std::vector<ExpenseLine>& expenses,
                              const Accumulators& stay_expenses = {});

/// The ruling on an earlier version of the bill, for the items of this version. nullopt: an item
/// that it names has changed, or the bill has a new doubt, so a person must decide again.
/// Engine 5 also carries a ruling to another decision on the same version, unless that has a new
/// doubt or its grant rises above `person_above`.
/// Requires: `earlier` has a ruling.
std::optional<Ruling> carried_ruling(const DecisionInput& earlier, const DecisionInput& input);

}  // namespace baolian::contracts
