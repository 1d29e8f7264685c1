/// Engine 4: what a fixed benefit gives for a bill, before limits.
#include <algorithm>

#include "contracts/adjudication/rules.h"
#include "contracts/adjudication/terms.h"

namespace baolian::contracts {
namespace {

/// A benefit that names item codes needs a charge with one.
bool has_item_for(const Liability& liability, const AssembledBill& bill) {
  if (liability.covered.empty() && liability.not_covered.empty()) return true;
  return std::ranges::any_of(bill.items, [&](const BillItem& one) {
    return !one.is_credit && !one.is_refused && liability.takes_codes(one.codes);
  });
}

/// The days that the benefit pays for. The day of discharge counts only if it is the only one.
/// `days_of_stay` counts from the admission, so that two policies in a row share these days.
std::uint64_t benefit_days(const DecisionInput& input, const Benefit& benefit) {
  const ClaimPayload& payload = input.payload;
  if (payload.admitted_day > payload.discharged_day) return 0;
  const bool is_yearly = benefit.per == BenefitUnit::year;
  std::uint64_t first = is_yearly ? payload.discharged_day : payload.admitted_day;
  std::uint64_t end = std::max<std::uint64_t>(payload.discharged_day, first + 1);
  if (benefit.days_of_stay > 0) end = std::min<std::uint64_t>(end, first + benefit.days_of_stay);
  if (input.product.cover_basis == CoverBasis::item_date) {
    first = std::max<std::uint64_t>({first, input.policy.from_day, waiting_ends(input)});
    end = std::min(end, std::uint64_t{input.policy.to_day} + 1);
  }
  return end - std::min(first, end);
}

}  // namespace

std::uint64_t bed_days(const DecisionInput& input) { return benefit_days(input, {}); }

std::uint64_t benefit_by_terms(const DecisionInput& input, const AssembledBill& bill,
                               const Liability& liability) {
  const Benefit& benefit = *liability.terms.benefit;
  // A sale or a visit has no days in hospital, unless the liability names its kind.
  const bool has_no_days = benefit.per == BenefitUnit::day && liability.reports.empty() &&
                           input.payload.details.kind != ReportKind::inpatient_discharge;
  if (liability.takes_nothing || has_no_days || input.payload.invoices.empty() ||
      !has_item_for(liability, bill)) {
    return 0;
  }
  const WideAmount sum = WideAmount{benefit.amount} * benefit_days(input, benefit);
  return static_cast<std::uint64_t>(std::min<WideAmount>(sum, kExpenseMax));
}

bool is_used_up(const Liability& liability, const Accumulators& sums) {
  const Benefit& benefit = *liability.terms.benefit;
  const std::uint64_t most = benefit.per == BenefitUnit::year
                                 ? std::min(benefit.amount, liability.limit)
                                 : liability.limit;
  return sums.value(liability_accumulator(liability.id)) >= most;
}

bool is_benefit_open(const DecisionInput& input, const AssembledBill& bill,
                     const Liability& liability) {
  return !is_used_up(liability, input.accumulators) && benefit_by_terms(input, bill, liability) > 0;
}

std::uint64_t highest_benefit(const Product& product, const ClaimPayload& payload,
                              const TermFacts& terms, const CodeMap* map) {
  if (!product.has_benefit()) return 0;
  Product known = product;
  known.cover_basis = CoverBasis::discharge;  // so that every day counts
  for (Liability& one : known.liabilities) {
    one.covered = one.not_covered = {};  // a supplement can add the item
    // An adjuster can enter another fact.
    std::erase_if(one.when, [](const FactValue& listed) {
      return std::ranges::contains(kStatedFacts, listed.fact);
    });
    if (std::ranges::count(terms.lists, one.terms.diagnosis_list, &UsedList::catalog) == 0) {
      one.terms.diagnosis_list = {};
    }
  }
  DecisionInput input{known, {}, {}, payload, {}, {}, map, {}};
  input.settlement.terms = terms;
  const Product compared = compared_product(input);
  const DecisionInput of_class = with_product(input, compared);
  const AssembledBill bill = assemble(of_class);
  std::uint64_t out = 0;
  for (const Liability& one : compared.liabilities) {
    if (one.terms.benefit) out += std::min(benefit_by_terms(of_class, bill, one), one.limit);
  }
  return std::min(out, product.total_limit);
}

}  // namespace baolian::contracts
