/// The steps of decide(): assembling the bill, then applying the rules one by one. Internal to this
/// folder.
///
/// Views and pointers are valid as long as the DecisionInput.
#pragma once

#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "contracts/adjudication/decision.h"
#include "contracts/adjudication/payout.h"

namespace baolian::contracts {

/// a + b, or kExpenseMax + 1 if the sum is above kExpenseMax. Requires: a and b are at most
/// kExpenseMax + 1.
std::uint64_t add_limited(std::uint64_t a, std::uint64_t b);

/// The sum of the invoices' totals, by add_limited().
std::uint64_t billed_total(const ClaimPayload& payload);

/// One line of the bill, with the class from the payload, a supplement or a person's entry.
struct BillItem {
  const Item* item = nullptr;
  CatalogueClass catalogue_class = CatalogueClass::unknown;
  std::vector<CodedValue> codes;  ///< all codes of the item, from compared_codes()
  bool is_credit = false;         ///< a return or discount: its amount counts as negative
  bool is_refused = false;        ///< a person refused payment for it
  std::int64_t rounding = 0;      ///< added to its amount, so that the items give the total

  /// With the rounding; negative for a credit. Requires: amounts_computable().
  std::int64_t signed_amount() const {
    const auto amount = static_cast<std::int64_t>(item->amount.value_or(0)) + rounding;
    return is_credit ? -amount : amount;
  }
};

/// The payload's items and the lines that supplements added.
struct AssembledBill {
  std::vector<BillItem> items;          ///< the payload's items, then the added lines
  std::vector<std::uint32_t> unusable;  ///< supplements that do not fit the bill; not applied
  std::vector<std::uint32_t> to_read;   ///< supplements without facts
};
AssembledBill assemble(const DecisionInput& input);

/// Charges and credits of items, summed by invoice. Each sum is limited to kExpenseMax + 1.
class ItemSums {
 public:
  explicit ItemSums(std::size_t invoices) : charged_(invoices), credited_(invoices) {}
  /// Requires: the item names one of the invoices.
  void add(const BillItem& one);
  bool is_computable(std::size_t invoice) const;
  /// Charges minus credits, at least 0.
  std::uint64_t sum(std::size_t invoice) const;
  /// The part of the credits that exceeds the charges.
  std::uint64_t excess_credit(std::size_t invoice) const;

 private:
  std::vector<std::uint64_t> charged_;
  std::vector<std::uint64_t> credited_;
};

/// The codes of an item or a diagnosis in the form that this version of the engine compares.
std::vector<CodedValue> compared_codes(std::uint16_t engine, const std::string& system,
                                       const std::string& code,
                                       const std::vector<FurtherCode>& further, std::size_t index);

/// The same input with another product, which must outlive it.
DecisionInput with_product(const DecisionInput& input, const Product& product);

/// The reasons and the trace that the rules have produced so far.
struct Findings {
  std::vector<DecisionReason> papers;
  std::vector<DecisionReason> persons;
  std::vector<TraceStep> trace;

  void paper(ReasonCode code, std::size_t detail);
  void person(ReasonCode code, std::size_t detail);
  void step(std::uint16_t rule, TraceResult result, std::vector<TraceInput> inputs);
};

/// Applies all rules that can make a bill wait for paper or for a person.
void find_doubts(const DecisionInput& input, const AssembledBill& bill, Findings& findings);

/// The product with the codes that the engine compares, the values of the policy's class, and the
/// liabilities and waiting period for the bill's kind, facts and diagnoses.
Product compared_product(const DecisionInput& input);

/// Whether all amounts and sums are at most kExpenseMax. Otherwise nothing may be computed with
/// them.
bool amounts_computable(const DecisionInput& input, const AssembledBill& bill);

/// Whether the invoice states what basic insurance paid, even if that is 0. `rest` does not count:
/// readers of a bill compute it from the parts that are not stated.
bool has_payment_split(const Invoice& invoice);

/// Rule 1: parts and items add up to each invoice's total, and the classes that matter are known.
void check_amounts(const DecisionInput& input, const AssembledBill& bill, Findings& findings);

/// Rules 10 and 11: excluded and ambiguous diagnoses, and liabilities that a person decides.
void check_codes(const DecisionInput& input, const AssembledBill& bill, Findings& findings);

/// Codes as ranges are compared with them: under their system, and under "" for ranges without one.
using CodeKeys = std::set<CodedValue>;

/// The codes of the bill's diagnoses and their targets in the map. If no diagnosis is marked as
/// principal, the first one is.
CodeKeys diagnosis_keys(const DecisionInput& input, bool only_principal);

/// Engine 4: liabilities take nothing without their diagnoses, and some diagnoses need not wait.
void apply_diagnoses(const DecisionInput& input, Product& product);

/// Rules 13 to 15 (engine 4).
void check_policy_terms(const DecisionInput& input, const AssembledBill& bill, Findings& findings);

/// The charges for which the liability with this index pays, or may pay if a person decides so.
std::vector<std::size_t> charges_under(const DecisionInput& input, const AssembledBill& bill,
                                       std::size_t index);

/// The facts without which the terms for this bill are not known.
std::set<BillFact> missing_facts(const DecisionInput& input, const AssembledBill& bill);
/// Rule 17.
void check_facts(const DecisionInput& input, const AssembledBill& bill, Findings& findings);

/// Whether the bill's expenses are for a pre-existing disease.
bool is_for_pre_existing(const DecisionInput& input);

/// The days for which a daily benefit would pay.
std::uint64_t bed_days(const DecisionInput& input);
/// What a liability with a benefit gives for the bill, before limits.
std::uint64_t benefit_by_terms(const DecisionInput& input, const AssembledBill& bill,
                               const Liability& liability);
/// Whether that is above 0, and the policy year has not used up the benefit.
bool is_benefit_open(const DecisionInput& input, const AssembledBill& bill,
                     const Liability& liability);

/// Requires: the liability has a benefit.
bool is_used_up(const Liability& liability, const Accumulators& sums);

/// The value with this name that a rule used.
std::optional<std::uint64_t> traced(const TraceStep& step, std::string_view name);

/// The policy's class; nullopt if the product has none, or no rule was applied.
std::optional<std::uint8_t> class_of(const Decision& decision);

/// The parts of a line's expense_before and expense_after that were for pre-existing diseases.
struct PreExistingPart {
  std::uint64_t before = 0;
  std::uint64_t after = 0;

  std::uint64_t growth() const { return after > before ? after - before : 0; }
};
/// One for each line.
std::vector<PreExistingPart> pre_existing_parts(const Decision& decision);

/// Engine 3: a person decides if the invoice of a return lacks its charge, or pays that otherwise.
void check_returns(const DecisionInput& input, const AssembledBill& bill, Findings& findings);

/// Rule 12 (engine 2): a person decides if the stay began before the person was enrolled.
void check_enrolment(const DecisionInput& input, Findings& findings);

/// The first day after the waiting period.
std::uint64_t waiting_ends(const DecisionInput& input);

/// The result of rule 2.
struct DateFinding {
  std::vector<DecisionReason> reasons;  ///< why the payout is reduced
  bool stay_excluded = false;           ///< the cover does not include the stay
  std::vector<bool> excluded_items;     ///< one entry for each item; empty = none is excluded

  bool excludes(std::size_t item) const { return !excluded_items.empty() && excluded_items[item]; }
};
DateFinding check_dates(const DecisionInput& input, const AssembledBill& bill, Findings& findings);

/// Whether the days alone show that nothing is granted, whatever a paper or an adjuster adds.
bool has_no_covered_day(const DecisionInput& input, const AssembledBill& bill);

/// Rule 18: for each item, the part that lies above a sublimit of expenses.
std::vector<std::int64_t> excess_of_items(const DecisionInput& input, const AssembledBill& bill,
                                          const DateFinding& dates, Findings& findings);

/// Adds to `before` what `sums` has used of the sublimits that apply, in the bill's periods.
void add_sublimit_sums(const Product& product, const Accumulators& sums, Accumulators& before);

/// The most that sublimits leave for a line, and the number of the one that leaves least.
struct SublimitRoom {
  std::uint16_t sublimit = 0;
  std::uint64_t left = UINT64_MAX;
};

/// Counts one bill against the sublimits of payouts and bills. `sums`: from add_sublimit_sums().
class GrantSublimits {
 public:
  explicit GrantSublimits(const Product& product) : product_(product) {}
  SublimitRoom room(std::uint16_t liability, const Accumulators& sums) const;
  void count(std::uint16_t liability, std::uint64_t paid, Accumulators& sums);

 private:
  const Product& product_;
  Accumulators of_bill_;  ///< this bill's payouts, by sublimit
};

/// The expense of one invoice under a liability that the engine decides.
struct Expense {
  std::uint64_t eligible = 0;  ///< sum of the items that the liability covers
  std::uint64_t counted = 0;   ///< the part of it that other payers left unpaid
};
/// The expenses by liability, then by invoice.
///
/// Since engine 2: each item belongs to one liability. That is the first one for which a person
/// entered an expense and that covers the item, else the first one of the engine that covers it.
/// Payments by basic insurance reduce items inside the catalogue first. Payments by earlier
/// insurers reduce the items that this product covers first.
///
/// Engine 1: an item counts for each liability that covers it. Payments by others reduce only the
/// invoice's balance.
std::vector<std::vector<Expense>> expenses(const DecisionInput& input, const AssembledBill& bill,
                                           const DateFinding& dates);

/// The index of the liability that the item belongs to; the number of liabilities if there is none.
std::size_t liability_of(const DecisionInput& input, const BillItem& item);

/// expenses() of engine 4.
std::vector<std::vector<Expense>> expenses_after_payers(const DecisionInput& input,
                                                        const AssembledBill& bill,
                                                        const DateFinding& dates);

/// The expenses that are lower if earlier payers have refused the same items as the ruling. No
/// insurer learns another's refusals, so only an adjuster can tell. Leaves out entered expenses.
std::vector<RecognizedExpense> expenses_if_all_refuse(const DecisionInput& published);

/// For each item of the earlier bill, its position in this one; nullopt if it has changed.
std::vector<std::optional<std::uint16_t>> item_places(const DecisionInput& earlier,
                                                      const DecisionInput& input);

/// What public funds and earlier payers left of an invoice's items.
struct LeftByDays {
  std::uint64_t with_cover = 0;
  std::uint64_t without_cover = 0;
};
/// Engine 4: one for each invoice.
std::vector<LeftByDays> left_by_days(const DecisionInput& input, const AssembledBill& bill,
                                     const DateFinding& dates);

/// What an earlier payer paid of an invoice; at most kExpenseMax.
std::uint64_t paid_by(const EarlierPayer& payer, std::size_t invoice);

/// What public funds paid of the invoice. Requires: amounts_computable().
std::uint64_t paid_by_funds(const Invoice& invoice);

/// The sums that a decision starts from: those of all groups per policy year, and of these
/// liabilities.
Accumulators sums_before(const Product& product, std::uint16_t engine, const Accumulators& sums,
                         const std::set<std::uint16_t>& liabilities);

/// Engine 4: makes a payable decision replace the one that stands. Requires: there is one.
void replace_standing(const DecisionInput& input, Decision& decision);

/// Rule 16 (engine 5): turns the grant of a payable decision into the paid amount.
void pay_grant(const DecisionInput& input, const Product& published, Decision& decision);
/// A value of that rule.
std::optional<std::uint64_t> traced_money(const Decision& decision, std::string_view name);

struct YearBill;
/// The balance of the year's other claims, with `decided` in place of the standing bill, if given.
std::int64_t balance_beside(const SettlementFacts& facts, const YearBill* decided);
/// These cut a value so that the sum of a few cannot overflow.
std::int64_t signed_amount(std::uint64_t amount);
std::int64_t limited_balance(std::int64_t balance);

/// Whether the grant rises above the product's person_above.
bool is_large(const DecisionInput& input, const Decision& decision);

/// Rules 3 and 4 for the expenses that `out` has, from `out.before`. Returns: false if they do not
/// fit the input.
bool pay_lines_again(const DecisionInput& input, Decision& out);

/// Rules 3 and 4: computes lines, payouts, payable and `after`.
/// Returns: false if an expense would exceed kExpenseMax; then `out` is unchanged.
bool compute_payout(const DecisionInput& input, const AssembledBill& bill, const DateFinding& dates,
                    Findings& findings, Decision& out);

/// The expense that a person entered for the liability; nullopt if there is none.
std::optional<std::uint64_t> entered_expense(const DecisionInput& input, std::uint16_t liability);
/// Whether a payout is computed for the liability, by its terms or by a person's entry.
bool is_computed(const DecisionInput& input, const Liability& liability);

/// Whether the liability covers the item. An item of unknown class does not count as class C.
bool is_eligible(const Liability& liability, const BillItem& item);
/// Whether it may cover the item, also if its class is unknown.
bool may_take(const Liability& liability, const BillItem& item);

/// Indices of the payload's invoices, sorted by (code, number).
std::vector<std::size_t> invoice_order(const ClaimPayload& payload);

}  // namespace baolian::contracts
