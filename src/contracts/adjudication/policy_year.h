/// Engine 5: a claim's grant is its step in the replay of the policy year. Money moves only towards
/// a grant, and never takes the year's balance past 0 (docs/spec/payouts.md).
///
/// To decide a bill, call decide() with sums_before_bill() as `accumulators`, with `invoices` as
/// public funds and earlier payers leave them, and with SettlementFacts::grant and ::year.
#pragma once

#include <map>

#include "contracts/adjudication/decision.h"

namespace baolian::contracts {

/// The standing decision of a claim, of engine 4 or 5.
struct YearBill {
  ClaimId claim;
  BillOrder order;
  std::shared_ptr<const Product> product;  ///< from product_of_decision()
  Decision decision;
  std::vector<InvoiceBalance> invoices;  ///< as that decision got them
  Accumulators stay_expenses{};
};

/// What another person of the family has added to a deductible group of scope family.
struct FamilyExpense {
  BillOrder order;
  std::uint16_t group = 0;
  std::uint64_t amount = 0;
};

struct PolicyYear {
  Accumulators opening{};         ///< opening balances, and payouts from before protocol version 3
  std::vector<YearBill> bills{};  ///< in any order
  std::vector<FamilyExpense> family{};  ///< in any order
};

/// What a person's year adds to PolicyYear::family of the relatives. Opening balances come first.
std::vector<FamilyExpense> family_expenses(const Product& product, const PolicyYear& year);

struct YearReplay {
  std::map<ClaimId, Decision> steps;  ///< results of pay_expenses()
  Accumulators sums;                  ///< after the last bill
  std::uint64_t granted = 0;          ///< by the steps
  std::uint64_t paid = 0;             ///< by the standing decisions

  std::uint64_t overpayment() const { return paid > granted ? paid - granted : 0; }
};

BillOrder order_of(const ClaimPayload& bill, const EncounterId& stay);

/// Returns, like sums_before_bill(): the errors of pay_expenses().
Result<YearReplay> replay(const PolicyYear& year);
/// The sums after the other claims that come before this place. `from_day`: of the claim's policy;
/// without it, all other claims on the stay come first.
Result<Accumulators> sums_before_bill(const PolicyYear& year, const ClaimId& claim,
                                      const BillOrder& order, std::uint32_t from_day = UINT32_MAX);
/// Paid less granted of the other claims, by rule 4 of docs/spec/payouts.md.
std::int64_t balance_of_others(const PolicyYear& year, const YearReplay& replayed,
                               const ClaimId& claim);
/// By how much the replay raises the bill's grant, as far as that is paid.
std::uint64_t paid_rise_of(const YearBill& bill, const YearReplay& replayed);
/// What the decision has counted for deductibles of scope claim: GrantFacts::stay_expenses of the
/// product's next policy.
Accumulators stay_expenses_after(const YearBill& bill);

/// Whether the bill must be decided again with the cause `year`.
bool has_other_grant(const YearBill& bill, const YearReplay& replayed);
/// The decision with the cause `money`: the lines of `facts.standing`, with the paid amount and
/// overpayment that follow from `available`, `returned` and the year. It needs no bill. It is owed
/// if `payable` or kept() differs from the standing one. Requires: `facts.standing` and `.grant`.
Decision decide_money(const SettlementFacts& facts);

}  // namespace baolian::contracts
