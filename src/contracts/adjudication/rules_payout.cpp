/// Rules 3 and 4: applies deductible and tiers to the expense of the policy year, then cuts the
/// payout to the limits and to each invoice's balance.
#include <algorithm>
#include <map>

#include "contracts/adjudication/rules.h"

namespace baolian::contracts {
namespace {

std::uint64_t less(std::uint64_t from, std::uint64_t take) { return from > take ? from - take : 0; }

void set_value(Accumulators& accumulators, std::uint16_t id, std::uint64_t amount) {
  for (AccumulatorValue& one : accumulators.values) {
    if (one.id == id) one.amount = amount;
  }
}

/// The amount that can be paid of each invoice: its total, or the sum of items on covered days if
/// some days are not covered.
std::vector<std::uint64_t> covered_amounts(const DecisionInput& input, const AssembledBill& bill,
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
  std::vector<std::uint64_t> out;
  for (std::size_t i = 0; i < input.payload.invoices.size(); ++i) {
    out.push_back(has_other_days[i] ? covered.sum(i) : input.payload.invoices[i].total.value_or(0));
  }
  return out;
}

/// Computes the payouts of all invoices and liabilities, one after the other, and keeps the sums so
/// far.
class Payout {
 public:
  Payout(const DecisionInput& input, const AssembledBill& bill, const DateFinding& dates,
         const Decision& so_far)
      : input_(input),
        bill_(bill),
        dates_(dates),
        after_(so_far.before),
        payouts_(input.payload.invoices.size(), 0),
        claim_expense_(input.product.groups.size(), 0),
        covered_(covered_amounts(input, bill, dates)) {}

  bool run() {
    const auto expense_of = expenses(input_, bill_, dates_);
    for (const std::size_t invoice : invoice_order(input_.payload)) {
      for (std::size_t l = 0; l < input_.product.liabilities.size(); ++l) {
        const Liability& liability = input_.product.liabilities[l];
        if (!is_computed(input_, liability)) continue;
        if (!pay(liability, invoice,
                 entered(liability, invoice).value_or(expense_of[l][invoice]))) {
          return false;
        }
      }
      trace_invoice(invoice);
    }
    return true;
  }

  void into(Findings& findings, Decision& out) {
    findings.trace.insert(findings.trace.end(), trace_.begin(), trace_.end());
    out.lines = std::move(lines_);
    out.payable = after_.total_paid - out.before.total_paid;
    out.invoice_payouts = std::move(payouts_);
    out.after = std::move(after_);
  }

 private:
  std::uint64_t left_of(std::size_t invoice) const {
    return less(input_.invoices[invoice].balance, payouts_[invoice]);
  }

  /// The part of the expense entered by a person that earlier invoices have not used up.
  std::optional<Expense> entered(const Liability& liability, std::size_t invoice) {
    const auto whole = entered_expense(input_, liability.id);
    if (!whole) return std::nullopt;
    std::uint64_t& taken = entered_taken_[liability.id];
    const std::uint64_t part =
        std::min({*whole - taken, left_of(invoice), less(covered_[invoice], payouts_[invoice])});
    taken += part;
    return Expense{part, part};
  }

  /// The expense of a group so far. For scope claim it starts at 0 with each claim and is not kept.
  std::uint64_t expense(const DeductibleGroup& group) const {
    return group.scope == DeductibleScope::claim ? claim_expense_[group.id - 1U]
                                                 : after_.value(group_accumulator(group.id));
  }
  void set_expense(const DeductibleGroup& group, std::uint64_t amount) {
    if (group.scope == DeductibleScope::claim) {
      claim_expense_[group.id - 1U] = amount;
    } else {
      set_value(after_, group_accumulator(group.id), amount);
    }
  }

  bool pay(const Liability& liability, std::size_t invoice, const Expense& of_invoice) {
    const Product& product = input_.product;
    // Without a group the whole expense is paid. This is the case if a person decides on a
    // liability without terms.
    const DeductibleGroup* group = product.find_group(liability.group);
    const std::uint16_t paid_id = liability_accumulator(liability.id);
    const std::uint64_t paid_before = after_.value(paid_id);
    const std::uint64_t invoice_left = left_of(invoice);
    const std::uint64_t limit_left = less(liability.limit, paid_before);
    const std::uint64_t total_left = less(product.total_limit, after_.total_paid);

    DecisionLine line{liability.id, static_cast<std::uint16_t>(invoice), of_invoice.eligible};
    line.expense_before = group != nullptr ? expense(*group) : 0;
    line.expense_after = line.expense_before + std::min(of_invoice.counted, invoice_left);
    if (line.expense_after > kExpenseMax) return false;
    line.by_tiers = group == nullptr
                        ? line.expense_after
                        : cumulative_payout(*group, product.rounding, line.expense_after) -
                              cumulative_payout(*group, product.rounding, line.expense_before);
    line.paid = std::min({line.by_tiers, limit_left, total_left, invoice_left});

    if (group != nullptr) set_expense(*group, line.expense_after);
    set_value(after_, paid_id, paid_before + line.paid);
    after_.total_paid += line.paid;
    payouts_[invoice] += line.paid;
    trace_line(line, invoice_left, limit_left, total_left);
    lines_.push_back(line);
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

  void trace_invoice(std::size_t invoice) {
    const std::uint64_t balance = input_.invoices[invoice].balance;
    trace_.push_back({3,
                      1,
                      TraceResult::applied,
                      {{"invoice", static_cast<std::int64_t>(invoice)},
                       {"balance_before", static_cast<std::int64_t>(balance)},
                       {"paid", static_cast<std::int64_t>(payouts_[invoice])},
                       {"balance_after", static_cast<std::int64_t>(balance - payouts_[invoice])}}});
  }

  const DecisionInput& input_;
  const AssembledBill& bill_;
  const DateFinding& dates_;
  Accumulators after_;
  std::vector<std::uint64_t> payouts_;
  std::vector<std::uint64_t> claim_expense_;
  std::map<std::uint16_t, std::uint64_t> entered_taken_;  // by liability
  std::vector<std::uint64_t> covered_;                    // by invoice
  std::vector<DecisionLine> lines_;
  std::vector<TraceStep> trace_;
};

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
  Payout payout(input, bill, dates, out);
  if (!payout.run()) return false;
  payout.into(findings, out);
  return true;
}

}  // namespace baolian::contracts
