#include "contracts/adjudication/shortfall.h"

#include <algorithm>
#include <map>

#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/rules.h"
#include "contracts/adjudication/terms.h"

namespace baolian::contracts {
namespace {

std::uint64_t above(std::uint64_t a, std::uint64_t b) { return a > b ? a - b : 0; }

/// The limit that left so much for a line; nullopt if only the invoice's balance did.
std::optional<ShortfallKind> limit_of(const TraceStep& step, std::uint64_t due) {
  if (traced(step, "limit_left") == due) return ShortfallKind::liability_limit;
  if (traced(step, "total_left") == due) return ShortfallKind::total_limit;
  return std::nullopt;
}

/// The trace steps of rule 4: one for each line, in the same order.
std::vector<const TraceStep*> line_steps(const Decision& decision) {
  std::vector<const TraceStep*> out;
  for (const TraceStep& step : decision.trace) {
    if (step.rule == 4) out.push_back(&step);
  }
  return out;
}

/// The amounts that one liability leaves unpaid, summed over all invoices.
struct Left {
  std::uint64_t deductible = 0;
  std::uint64_t share = 0;
  std::uint64_t set_off = 0;
  std::map<ShortfallKind, std::uint64_t> limits;
  std::uint64_t counted = 0;  ///< expense of the group after the last invoice
  bool has_expense = false;
};

Left left_by(const Decision& decision, const std::vector<const TraceStep*>& steps,
             const Liability& liability, const DeductibleGroup* group, Rounding rounding) {
  const std::uint64_t free = group != nullptr ? nothing_below(*group) : 0;
  const std::vector<PreExistingPart> parts = pre_existing_parts(decision);
  Left out;
  for (std::size_t i = 0; i < decision.lines.size(); ++i) {
    const DecisionLine& line = decision.lines[i];
    if (line.liability != liability.id) continue;
    const std::uint64_t grown = line.expense_after - line.expense_before;
    const std::uint64_t below =
        above(std::min(line.expense_after, free), std::min(line.expense_before, free));
    out.has_expense = out.has_expense || grown > 0;
    out.deductible += below;
    const std::uint64_t set_off =
        group == nullptr || decision.engine >= 5
            ? 0
            : above(due_by_terms(*group, rounding, line, parts[i]), line.by_tiers);
    out.set_off += set_off;
    out.share += above(grown - below, line.by_tiers + set_off);
    out.counted = line.expense_after;
    if (line.paid >= line.by_tiers || i >= steps.size()) continue;
    // A sublimit cuts what the other limits leave.
    const std::uint64_t due = line.paid + traced(*steps[i], "cut").value_or(0);
    if (const auto limit = limit_of(*steps[i], due))
      out.limits[*limit] += above(line.by_tiers, due);
  }
  return out;
}

std::uint64_t not_covered(const Decision& decision) {
  std::map<std::uint64_t, std::uint64_t> eligible;
  for (const DecisionLine& line : decision.lines) {
    if (line.invoice == kNoInvoice) continue;
    // Since engine 2 an item counts for one liability, and payments by others are deducted.
    eligible[line.invoice] +=
        decision.engine < 2 ? line.eligible : line.expense_after - line.expense_before;
  }
  std::uint64_t out = 0;
  std::uint64_t elsewhere = 0;  // an entered expense may count on another invoice than its items
  for (const TraceStep& step : decision.trace) {
    const auto balance = traced(step, "balance_before");
    if (step.rule != 3 || !balance) continue;
    const std::uint64_t counted = eligible[traced(step, "invoice").value_or(0)];
    out += above(*balance, counted);
    if (decision.engine >= 2) elsewhere += above(counted, *balance);
  }
  return above(out, elsewhere);
}

struct SublimitShortfalls {
  std::vector<Shortfall> of_expenses;
  std::vector<Shortfall> of_payouts;
};

SublimitShortfalls sublimit_shortfalls(const Product& product, const Decision& decision) {
  // The excess of an expense belongs to no liability, and others may have paid a part of it.
  std::uint64_t unpaid = not_covered(decision);
  for (const TraceStep& step : decision.trace) {
    unpaid = above(unpaid, traced(step, "without_cover").value_or(0));
  }
  SublimitShortfalls out;
  for (const auto [number, amount] : sublimit_cuts(decision)) {
    if (number == 0 || number > product.sublimits.size()) continue;
    if (product.sublimits[number - 1U].measure != SublimitMeasure::expense) {
      out.of_payouts.push_back({ShortfallKind::sublimit, nullptr, amount, 0, number});
      continue;
    }
    out.of_expenses.push_back(
        {ShortfallKind::sublimit, nullptr, std::min(amount, unpaid), 0, number});
    unpaid = above(unpaid, amount);
  }
  return out;
}

}  // namespace

bool has_line(const Decision& decision, const Liability& liability) {
  return std::ranges::any_of(
      decision.lines, [&](const DecisionLine& line) { return line.liability == liability.id; });
}

std::uint64_t due_by_terms(const DeductibleGroup& group, Rounding rounding,
                           const DecisionLine& line, const PreExistingPart& part) {
  return above(cumulative_payout(group, rounding, line.expense_after, part.after),
               cumulative_payout(group, rounding, line.expense_before, part.before));
}

std::uint64_t nothing_below(const DeductibleGroup& group) {
  return group.tiers.empty() ? group.amount : std::max(group.amount, group.tiers.front().above);
}

std::optional<std::uint64_t> balance_before(const Decision& decision) {
  std::optional<std::uint64_t> out;
  for (const TraceStep& step : decision.trace) {
    if (step.rule != 3) continue;
    out = out.value_or(0) + traced(step, "balance_before").value_or(0);
  }
  return out;
}

std::vector<Shortfall> shortfalls(const Product& product, const Decision& decision) {
  std::vector<Shortfall> out;
  const auto add = [&out](const Shortfall& one) {
    if (one.amount > 0) out.push_back(one);
  };
  const auto [of_expenses, of_payouts] = sublimit_shortfalls(product, decision);
  std::uint64_t uncovered = not_covered(decision);
  for (const Shortfall& one : of_expenses) uncovered -= one.amount;
  add({ShortfallKind::not_covered, nullptr, uncovered, 0});
  std::ranges::for_each(of_expenses, add);
  const auto steps = line_steps(decision);
  const Product of_class = product_of_decision(product, decision);
  for (const Liability& liability : product.liabilities) {
    const DeductibleGroup* group = of_class.find_group(liability.group);
    if (!has_line(decision, liability) || liability.terms.benefit) continue;
    const Left left = left_by(decision, steps, liability, group, product.rounding);
    if (!left.has_expense) continue;
    const bool is_below = group != nullptr && left.counted <= nothing_below(*group);
    add({is_below ? ShortfallKind::deductible_not_reached : ShortfallKind::deductible, &liability,
         left.deductible, left.counted});
    if (group != nullptr) add({ShortfallKind::share, &liability, left.share, 0});
    add({ShortfallKind::set_off, &liability, left.set_off, 0});
    for (const auto& [kind, amount] : left.limits) add({kind, &liability, amount, 0});
  }
  std::ranges::for_each(of_payouts, add);
  return out;
}

}  // namespace baolian::contracts
