/// Rules 3 and 4: applies deductible and tiers to the expense of the policy year, then cuts the
/// payout to limits and sublimits, and to each invoice's balance.
#include <algorithm>
#include <map>

#include "contracts/adjudication/rules.h"

namespace baolian::contracts {
namespace {

std::uint64_t less(std::uint64_t from, std::uint64_t take) { return from > take ? from - take : 0; }

/// The amount that can be paid of each invoice: its total, or the sum of items on covered days if
/// some days are not covered. Since engine 4 that sum is without what others paid of them.
std::vector<LeftByDays> covered_amounts(const DecisionInput& input, const AssembledBill& bill,
                                        const DateFinding& dates) {
  ItemSums covered(input.payload.invoices.size());
  std::vector<bool> has_other_days(input.payload.invoices.size(), false);
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    if (dates.excludes(i)) {
      has_other_days[bill.items[i].item->invoice] = true;
    } else {
      covered.add(bill.items[i]);
    }
  }
  std::vector<LeftByDays> out(input.payload.invoices.size());
  if (input.engine >= 4 && !dates.excluded_items.empty()) out = left_by_days(input, bill, dates);
  for (std::size_t i = 0; i < out.size(); ++i) {
    if (!has_other_days[i]) {
      out[i].with_cover = input.payload.invoices[i].total.value_or(0);
    } else if (input.engine < 4) {
      out[i].with_cover = covered.sum(i);
    }
  }
  if (input.engine < 6 || !input.ruling) return out;
  // An adjuster may count an unclear return for other days, so it does not cap an entered expense.
  Findings unclear;
  check_returns(input, bill, unclear);
  for (const DecisionReason& one : unclear.persons) {
    const Item& item = *bill.items[one.detail].item;
    if (!dates.excludes(one.detail)) out[item.invoice].with_cover += item.amount.value_or(0);
  }
  return out;
}

/// Computes the payouts of all invoices and liabilities, one after the other, and keeps the sums so
/// far.
class Payout {
 public:
  Payout(const Product& product, std::uint16_t engine, const std::vector<InvoiceBalance>& invoices,
         const Accumulators& before, const Accumulators& stay_expenses)
      : product_(product),
        engine_(engine),
        invoices_(invoices),
        after_(before),
        of_claim_(stay_expenses),
        sublimits_(product),
        payouts_(invoices.size(), 0) {}

  void into(Findings& findings, Decision& out) {
    findings.trace.insert(findings.trace.end(), trace_.begin(), trace_.end());
    out.lines = std::move(lines_);
    out.payable = after_.total_paid - out.before.total_paid;
    out.invoice_payouts = std::move(payouts_);
    out.after = std::move(after_);
  }

  std::uint64_t paid_of(std::size_t invoice) const { return payouts_[invoice]; }

  std::uint64_t left_of(std::size_t invoice) const {
    return less(invoices_[invoice].balance, payouts_[invoice]);
  }

  /// Returns: false if the expense would exceed kExpenseMax.
  bool pay(const Liability& liability, std::size_t invoice, const Expense& of_invoice,
           bool is_pre_existing) {
    const std::uint16_t paid_id = liability_accumulator(liability.id);
    const std::uint64_t paid_before = after_.value(paid_id);
    const std::uint64_t invoice_left = left_of(invoice);
    const std::uint64_t limit_left = less(liability.limit, paid_before);
    const std::uint64_t total_left = less(product_.total_limit, after_.total_paid);
    DecisionLine line{liability.id, static_cast<std::uint16_t>(invoice), of_invoice.eligible};
    const std::uint64_t counted =
        engine_ < 4 ? std::min(of_invoice.counted, invoice_left) : of_invoice.counted;
    // Without a group the whole expense is due. This is the case if a person decides on a
    // liability without terms.
    line.expense_after = line.by_tiers = counted;
    const DeductibleGroup* group = product_.find_group(liability.group);
    PreExistingPart part;
    if (counted > kExpenseMax ||
        (group != nullptr && !count(*group, counted, is_pre_existing, line, part))) {
      return false;
    }
    const std::uint64_t due = std::min({line.by_tiers, limit_left, total_left, invoice_left});
    const SublimitRoom room = sublimits_.room(liability.id, after_);
    line.paid = std::min(due, room.left);
    sublimits_.count(liability.id, line.paid, after_);
    after_.set(paid_id, paid_before + line.paid);
    after_.total_paid += line.paid;
    payouts_[invoice] += line.paid;
    trace_line(line, invoice_left, limit_left, total_left);
    auto& inputs = trace_.back().inputs;
    if (line.paid < due) {
      inputs.push_back({"sublimit", room.sublimit});
      inputs.push_back({"cut", static_cast<std::int64_t>(due - line.paid)});
    }
    if (part.after > 0) {
      inputs.push_back({"pre_existing_before", static_cast<std::int64_t>(part.before)});
      inputs.push_back({"pre_existing_after", static_cast<std::int64_t>(part.after)});
    }
    lines_.push_back(line);
    return true;
  }

  /// Only limits reduce a benefit. Requires: the liability has one; `amount` <= kExpenseMax.
  void pay_benefit(const Liability& liability, std::uint64_t amount) {
    const Benefit& benefit = *liability.terms.benefit;
    const std::uint16_t paid_id = liability_accumulator(liability.id);
    const std::uint64_t paid_before = after_.value(paid_id);
    const std::uint64_t limit_left = less(liability.limit, paid_before);
    const std::uint64_t total_left = less(product_.total_limit, after_.total_paid);
    DecisionLine line{liability.id, kNoInvoice, amount, 0, amount, amount};
    if (benefit.per == BenefitUnit::year) {
      line.by_tiers = std::min(amount, less(benefit.amount, paid_before));
    }
    line.paid = std::min({line.by_tiers, limit_left, total_left});
    after_.set(paid_id, paid_before + line.paid);
    after_.total_paid += line.paid;
    trace_line(line, 0, limit_left, total_left);
    lines_.push_back(line);
  }

  /// Returns: false if the expense does not fit the product or the invoices.
  bool pay_line(const ExpenseLine& one, std::uint64_t eligible) {
    const Liability* const liability = product_.find_liability(one.liability);
    if (liability == nullptr || one.amount > kExpenseMax) return false;
    if (!liability->terms.benefit) {
      return one.invoice < invoices_.size() &&
             pay(*liability, one.invoice, {eligible, one.amount}, one.is_pre_existing);
    }
    if (one.invoice != kNoInvoice) return false;
    pay_benefit(*liability, one.amount);
    return true;
  }

  void trace_invoice(std::size_t invoice, std::uint64_t without_cover) {
    const std::uint64_t balance = invoices_[invoice].balance;
    trace_.push_back({3,
                      1,
                      TraceResult::applied,
                      {{"invoice", static_cast<std::int64_t>(invoice)},
                       {"balance_before", static_cast<std::int64_t>(balance)},
                       {"paid", static_cast<std::int64_t>(payouts_[invoice])},
                       {"balance_after", static_cast<std::int64_t>(balance - payouts_[invoice])}}});
    if (without_cover > 0) {
      trace_.back().inputs.push_back({"without_cover", static_cast<std::int64_t>(without_cover)});
    }
  }

 private:
  /// Adds the expense to its group and computes what is due. For scope claim the sums start with
  /// what earlier policies counted for the stay, and are not kept.
  bool count(const DeductibleGroup& group, std::uint64_t expense, bool is_pre_existing,
             DecisionLine& line, PreExistingPart& part) {
    const bool is_yearly = group.scope != DeductibleScope::claim;
    Accumulators& sums = is_yearly ? after_ : of_claim_;
    line.expense_before = sums.value(group_accumulator(group.id));
    line.expense_after = line.expense_before + expense;
    if (line.expense_before > kExpenseMax || line.expense_after > kExpenseMax) return false;
    if (!group.pre_existing_tiers.empty()) {
      part.before = std::min(sums.value(pre_existing_accumulator(group.id)), line.expense_before);
      part.after = part.before + (is_pre_existing ? expense : 0);
      sums.set(pre_existing_accumulator(group.id), part.after);
    }
    const bool has_granted = is_yearly && engine_ == 4;
    const std::uint64_t granted =
        has_granted ? sums.value(granted_accumulator(group.id))
                    : cumulative_payout(group, product_.rounding, line.expense_before, part.before);
    line.by_tiers =
        less(cumulative_payout(group, product_.rounding, line.expense_after, part.after), granted);
    sums.set(group_accumulator(group.id), line.expense_after);
    if (has_granted || engine_ >= 5) line.by_tiers = std::min(line.by_tiers, expense);
    if (has_granted) sums.set(granted_accumulator(group.id), granted + line.by_tiers);
    return true;
  }

  void trace_line(const DecisionLine& line, std::uint64_t invoice_left, std::uint64_t limit_left,
                  std::uint64_t total_left) {
    const auto number = [](std::uint64_t value) { return static_cast<std::int64_t>(value); };
    trace_.push_back({4,
                      1,
                      TraceResult::applied,
                      {{"liability", line.liability},
                       {"invoice", line.invoice},
                       {"eligible", number(line.eligible)},
                       {"invoice_left", number(invoice_left)},
                       {"expense_before", number(line.expense_before)},
                       {"expense_after", number(line.expense_after)},
                       {"by_tiers", number(line.by_tiers)},
                       {"limit_left", number(limit_left)},
                       {"total_left", number(total_left)},
                       {"paid", number(line.paid)}}});
  }

  const Product& product_;
  const std::uint16_t engine_;
  const std::vector<InvoiceBalance>& invoices_;
  Accumulators after_;
  Accumulators of_claim_;
  GrantSublimits sublimits_;
  std::vector<std::uint64_t> payouts_;
  std::vector<DecisionLine> lines_;
  std::vector<TraceStep> trace_;
};

Payout payout_from(const DecisionInput& input, const Accumulators& before) {
  const auto& grant = input.settlement.grant;
  return {input.product, input.engine, input.invoices, before,
          input.engine >= 5 && grant ? grant->stay_expenses : Accumulators{}};
}

/// How much of an entered expense an invoice can still take. Since engine 4 a later payer that
/// decided first does not reduce it.
std::uint64_t room_on(const DecisionInput& input, const Payout& payout, std::size_t invoice) {
  if (input.engine < 4) return payout.left_of(invoice);
  const Invoice& bill = input.payload.invoices[invoice];
  std::uint64_t out = less(bill.total.value_or(0), paid_by_funds(bill) + payout.paid_of(invoice));
  for (const EarlierPayer& payer : input.settlement.earlier) {
    out = less(out, paid_by(payer, invoice));
  }
  return out;
}

}  // namespace

std::vector<std::size_t> invoice_order(const ClaimPayload& payload) {
  std::vector<std::size_t> out(payload.invoices.size());
  for (std::size_t i = 0; i < out.size(); ++i) out[i] = i;
  std::stable_sort(out.begin(), out.end(), [&](std::size_t a, std::size_t b) {
    const Invoice& x = payload.invoices[a];
    const Invoice& y = payload.invoices[b];
    return x.code != y.code ? x.code < y.code : x.number < y.number;
  });
  return out;
}

bool compute_payout(const DecisionInput& input, const AssembledBill& bill, const DateFinding& dates,
                    Findings& findings, Decision& out) {
  Payout payout = payout_from(input, out.before);
  const auto expense_of = expenses(input, bill, dates);
  excess_of_items(input, bill, dates, findings);  // for the trace
  const std::vector<LeftByDays> covered = covered_amounts(input, bill, dates);
  std::map<std::uint16_t, std::uint64_t> taken;  // of the entered expenses, by earlier invoices
  const bool has_lower_ratio = is_for_pre_existing(input);
  for (const std::size_t invoice : invoice_order(input.payload)) {
    for (std::size_t l = 0; l < input.product.liabilities.size(); ++l) {
      const Liability& liability = input.product.liabilities[l];
      if (!is_computed(input, liability) || liability.terms.benefit) continue;
      Expense expense = expense_of[l][invoice];
      if (const auto entered = entered_expense(input, liability.id)) {
        const std::uint64_t part =
            std::min({*entered - taken[liability.id], room_on(input, payout, invoice),
                      less(covered[invoice].with_cover, payout.paid_of(invoice))});
        taken[liability.id] += part;
        expense = {part, part};
      }
      if (!payout.pay(liability, invoice, expense, has_lower_ratio)) return false;
    }
    payout.trace_invoice(invoice, covered[invoice].without_cover);
  }
  for (const Liability& liability : input.product.liabilities) {
    if (!liability.terms.benefit || !is_computed(input, liability)) continue;
    const std::uint64_t most = benefit_by_terms(input, bill, liability);
    const std::uint64_t amount = entered_expense(input, liability.id).value_or(most);
    if (most > 0) payout.pay_benefit(liability, std::min(amount, most));
  }
  payout.into(findings, out);
  return true;
}

bool pay_lines_again(const DecisionInput& input, Decision& out) {
  Payout payout = payout_from(input, out.before);
  const std::vector<InvoiceBalance>& left = input.invoices;
  std::vector<ExpenseLine> lines = expense_lines(out);
  for (std::size_t i = 0; i < lines.size(); ++i) {
    ExpenseLine& one = lines[i];
    if (one.invoice < left.size()) one.amount = std::min(one.amount, left[one.invoice].balance);
    if (!out.before.has(liability_accumulator(one.liability)) ||
        !payout.pay_line(one, out.lines[i].eligible)) {
      return false;
    }
  }
  Findings findings;
  std::map<std::uint64_t, std::uint64_t> without_cover;
  for (const TraceStep& step : out.trace) {
    if (step.rule == 3) {
      without_cover[traced(step, "invoice").value_or(0)] =
          traced(step, "without_cover").value_or(0);
    } else if (step.rule != 4) {
      findings.trace.push_back(step);
    }
  }
  for (std::size_t i = 0; i < left.size(); ++i) payout.trace_invoice(i, without_cover[i]);
  payout.into(findings, out);
  out.trace = std::move(findings.trace);
  return true;
}

Accumulators sums_before(const Product& product, std::uint16_t engine, const Accumulators& sums,
                         const std::set<std::uint16_t>& liabilities) {
  Accumulators out;
  out.total_paid = sums.total_paid;
  for (const DeductibleGroup& group : product.groups) {
    if (group.scope == DeductibleScope::claim) continue;
    const std::uint64_t expense = sums.value(group_accumulator(group.id));
    out.set(group_accumulator(group.id), expense);
    if (engine < 4) continue;
    const std::uint64_t part = sums.value(pre_existing_accumulator(group.id));
    if (!group.pre_existing_tiers.empty()) out.set(pre_existing_accumulator(group.id), part);
    if (engine >= 5) continue;
    const std::uint16_t id = granted_accumulator(group.id);
    out.set(id, sums.has(id) ? sums.value(id)
                             : cumulative_payout(group, product.rounding,
                                                 std::min(expense, kExpenseMax), part));
  }
  for (const std::uint16_t liability : liabilities) {
    out.set(liability_accumulator(liability), sums.value(liability_accumulator(liability)));
  }
  add_sublimit_sums(product, sums, out);
  return out;
}

std::vector<ExpenseLine> expense_lines(const Decision& decision) {
  std::vector<ExpenseLine> out;
  const std::vector<PreExistingPart> parts = pre_existing_parts(decision);
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const DecisionLine& line = decision.lines[i];
    out.push_back({line.invoice, line.liability, less(line.expense_after, line.expense_before),
                   parts[i].growth() > 0});
  }
  return out;
}

Result<Decision> pay_expenses(const Product& product, std::uint16_t engine,
                              const Accumulators& sums, const std::vector<InvoiceBalance>& invoices,
                              const std::vector<ExpenseLine>& expenses,
                              const Accumulators& stay_expenses) {
  std::set<std::uint16_t> liabilities;
  for (const ExpenseLine& one : expenses) liabilities.insert(one.liability);
  for (const Liability& one : product.liabilities) {
    if (engine >= 5 && one.terms.benefit) liabilities.insert(one.id);  // for has_other_grant()
  }
  Decision out;
  out.engine = engine;
  out.outcome = Outcome::payable;
  out.before = sums_before(product, engine, sums, liabilities);
  Payout payout(product, engine, invoices, out.before, stay_expenses);
  for (const ExpenseLine& one : expenses) {
    if (!payout.pay_line(one, one.amount)) {
      return fail(Errc::bad_argument, "an expense does not fit the product or the invoices");
    }
  }
  Findings findings;
  payout.into(findings, out);
  return out;
}

}  // namespace baolian::contracts
