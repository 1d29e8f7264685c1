#include "contracts/adjudication/policy_year.h"

#include <algorithm>
#include <tuple>

#include "contracts/adjudication/rules.h"

namespace baolian::contracts {
namespace {

constexpr std::size_t kTimeDigits = 20;

using YearBills = std::vector<const YearBill*>;

YearBills other_bills(const PolicyYear& year, const ClaimId& claim) {
  YearBills out;
  for (const YearBill& one : year.bills) {
    if (one.claim != claim) out.push_back(&one);
  }
  return out;
}

std::uint64_t first_day_of_policy(const Decision& decision) {
  for (const TraceStep& step : decision.trace) {
    if (const auto day = traced(step, "cover_from_day")) return *day;
  }
  return 0;
}

/// Two policies of one year can each have a claim on a stay. They count in the order of payers,
/// or each grant would depend on the other.
using PlaceInYear = std::tuple<const BillOrder&, std::uint64_t, const ClaimId&>;

PlaceInYear place_in_year(const YearBill* bill) {
  return {bill->order, first_day_of_policy(bill->decision), bill->claim};
}

/// The sums also have the family's expenses before `end`; without it, all of them.
Result<YearReplay> replay_bills(const PolicyYear& year, YearBills bills,
                                const BillOrder* end = nullptr) {
  std::ranges::sort(bills, {}, place_in_year);
  std::vector<FamilyExpense> family = year.family;
  std::ranges::sort(family, std::greater(), &FamilyExpense::order);
  YearReplay out;
  out.sums = year.opening;
  const auto add_family_before = [&](const BillOrder* place) {
    for (; !family.empty() && (place == nullptr || family.back().order < *place);
         family.pop_back()) {
      const std::uint16_t id = group_accumulator(family.back().group);
      out.sums.set(id, add_limited(std::min(out.sums.value(id), kExpenseMax),
                                   std::min(family.back().amount, kExpenseMax)));
    }
  };
  for (const YearBill* const bill : bills) {
    add_family_before(&bill->order);
    TRY(Decision step, pay_expenses(*bill->product, kReplayingEngine, out.sums, bill->invoices,
                                    expense_lines(bill->decision), bill->stay_expenses));
    out.sums.total_paid = step.after.total_paid;
    for (const AccumulatorValue& one : step.after.values) out.sums.set(one.id, one.amount);
    out.granted = add_limited(out.granted, step.granted());
    out.paid = add_limited(out.paid, std::min(bill->decision.payable, kExpenseMax));
    out.steps.emplace(bill->claim, std::move(step));
  }
  add_family_before(end);
  return out;
}

}  // namespace

BillOrder order_of(const ClaimPayload& bill, const EncounterId& stay) {
  if (bill.invoices.empty()) return {bill.discharged_day, {}, {}, stay};
  const Invoice& first = bill.invoices[invoice_order(bill).front()];
  if (!bill.context) return {bill.discharged_day, first.code, first.number, stay};
  // Numbers of different windows show no order. A visit's further invoice moves only its end.
  const bool is_stay = bill.kind() == BillKind::inpatient_discharge;
  std::string code = std::to_string((is_stay ? bill.discharged : bill.admitted).value);
  code.insert(0, kTimeDigits - code.size(), '0').append(first.code);
  return {bill.discharged_day, std::move(code), first.number, stay};
}

std::vector<FamilyExpense> family_expenses(const Product& product, const PolicyYear& year) {
  std::vector<FamilyExpense> out;
  for (const DeductibleGroup& group : product.groups) {
    if (group.scope != DeductibleScope::family) continue;
    out.push_back({{}, group.id, year.opening.value(group_accumulator(group.id))});
    for (const YearBill& bill : year.bills) {
      for (const ExpenseLine& one : expense_lines(bill.decision)) {
        const Liability* const liability = bill.product->find_liability(one.liability);
        if (liability != nullptr && liability->group == group.id)
          out.push_back({bill.order, group.id, one.amount});
      }
    }
  }
  return out;
}

Result<YearReplay> replay(const PolicyYear& year) {
  YearBills bills;
  for (const YearBill& one : year.bills) bills.push_back(&one);
  return replay_bills(year, std::move(bills));
}

Result<Accumulators> sums_before_bill(const PolicyYear& year, const ClaimId& claim,
                                      const BillOrder& order, std::uint32_t from_day) {
  const PlaceInYear own{order, from_day, claim};
  YearBills bills = other_bills(year, claim);
  std::erase_if(bills, [&](const YearBill* one) { return place_in_year(one) > own; });
  TRY(YearReplay replayed, replay_bills(year, std::move(bills), &order));
  return std::move(replayed.sums);
}

std::uint64_t paid_rise_of(const YearBill& bill, const YearReplay& replayed) {
  const auto step = replayed.steps.find(bill.claim);
  if (step == replayed.steps.end()) return 0;
  const std::uint64_t paid = std::min(bill.decision.payable, step->second.granted());
  return paid - std::min(paid, bill.decision.granted());
}

std::int64_t balance_of_others(const PolicyYear& year, const YearReplay& replayed,
                               const ClaimId& claim) {
  std::int64_t out = 0;
  for (const YearBill* const one : other_bills(year, claim)) {
    std::uint64_t granted = one->decision.granted();
    if (const auto step = replayed.steps.find(one->claim); step != replayed.steps.end()) {
      // A set-off against money that the replay grants would be released seconds later.
      granted = std::min(granted, step->second.granted()) + paid_rise_of(*one, replayed);
    }
    out = limited_balance(out + signed_amount(one->decision.payable) - signed_amount(granted));
  }
  return out;
}

std::int64_t balance_beside(const SettlementFacts& facts, const YearBill* decided) {
  if (!facts.year || !facts.grant) return limited_balance(facts.others_balance);
  const PolicyYear& year = *facts.year;
  YearBills bills = other_bills(year, facts.grant->claim);
  if (bills.empty()) return 0;
  if (decided != nullptr) bills.push_back(decided);
  const auto replayed = decided != nullptr ? replay_bills(year, std::move(bills)) : replay(year);
  // A bill that cannot be replayed gets no other grant, so the standing ones count.
  const YearReplay none;
  return balance_of_others(year, replayed ? *replayed : none, facts.grant->claim);
}

Accumulators stay_expenses_after(const YearBill& bill) {
  Accumulators out = bill.stay_expenses;
  for (const ExpenseLine& one : expense_lines(bill.decision)) {
    const Liability* const liability = bill.product->find_liability(one.liability);
    const auto* const group = liability ? bill.product->find_group(liability->group) : nullptr;
    if (group == nullptr || group->scope != DeductibleScope::claim || one.amount == 0) continue;
    const auto add = [&](std::uint16_t id) {
      out.set(id, std::min(out.value(id), kExpenseMax) + std::min(one.amount, kExpenseMax));
    };
    add(group_accumulator(group->id));
    if (one.is_pre_existing) add(pre_existing_accumulator(group->id));
  }
  return out;
}

bool has_other_grant(const YearBill& bill, const YearReplay& replayed) {
  const auto found = replayed.steps.find(bill.claim);
  if (found == replayed.steps.end() || bill.invoices.empty()) return false;
  const Decision& step = found->second;
  const Decision& standing = bill.decision;
  // A benefit that adjusters decide has no line while it is used up, so only the bill can tell.
  const auto is_freed = [&](const Liability& one) {
    return one.terms.benefit && one.decider == Decider::person &&
           is_used_up(one, standing.before) && !is_used_up(one, step.before);
  };
  return step.invoice_payouts != standing.invoice_payouts || step.benefit() != standing.benefit() ||
         std::ranges::any_of(bill.product->liabilities, is_freed);
}

}  // namespace baolian::contracts
