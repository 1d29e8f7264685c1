/// Engine 5, rule 16: what is paid of a grant. An auditor runs this on inputs that the insurer
/// wrote, so each amount is limited before it is used.
#include <algorithm>

#include "contracts/adjudication/policy_year.h"
#include "contracts/adjudication/rules.h"
#include "contracts/adjudication/terms.h"

namespace baolian::contracts {
namespace {

constexpr std::uint16_t kMoneyRule = 16;

std::int64_t above_zero(std::int64_t amount) { return std::max<std::int64_t>(amount, 0); }

std::int64_t excess_of(const Decision& decision) {
  return signed_amount(decision.payable) - signed_amount(decision.granted() + decision.paid_rise());
}

std::int64_t paid_after(const SettlementFacts& facts, std::int64_t granted, std::int64_t others) {
  std::int64_t paid = facts.standing ? signed_amount(facts.standing->payable) : 0;
  if (facts.returned > 0) {
    return paid - std::min(signed_amount(facts.returned), above_zero(paid - granted));
  }
  if (facts.standing) paid += signed_amount(facts.restored);
  if (facts.cancels_repayment()) return paid;
  const std::int64_t excess = paid - granted;
  const std::int64_t balance = others + excess;
  if (excess <= 0) return paid + std::min(-excess, above_zero(-balance));
  if (facts.restored > 0) return paid;
  const bool is_undone = facts.grant && facts.grant->is_wrong_person;
  return paid - std::min({excess, is_undone ? excess : above_zero(balance),
                          facts.available ? signed_amount(*facts.available) : excess});
}

bool needs_letter(const SettlementFacts& facts, const Decision& decision) {
  if (!facts.standing) return decision.withheld != Withheld::none || decision.set_off() > 0;
  const auto amounts = [](const Decision& one) {
    return std::array{one.billed, one.granted(), one.payable, one.kept()};
  };
  return amounts(decision) != amounts(*facts.standing) || decision.cause() == CauseKind::review ||
         (facts.grant && facts.grant->owes_letter);
}

std::uint64_t at_most_excess(std::uint64_t amount, const Decision& decision) {
  return std::min(amount, decision.payable - std::min(decision.payable, decision.granted()));
}

std::uint64_t standing_paid_rise(const SettlementFacts& facts) {
  Decision standing = *facts.standing;
  if (facts.cancels_repayment())
    standing.payable = add_limited(standing.payable, std::min(facts.restored, kExpenseMax));
  if (!facts.year || !facts.grant) return at_most_excess(facts.paid_rise, standing);
  const auto found = std::ranges::find(facts.year->bills, facts.grant->claim, &YearBill::claim);
  if (found == facts.year->bills.end() || standing.payable <= standing.granted()) return 0;
  YearBill own = *found;
  own.decision.payable = standing.payable;
  const auto replayed = replay(*facts.year);
  return replayed ? at_most_excess(paid_rise_of(own, *replayed), standing) : 0;
}

void move_money(const SettlementFacts& facts, CauseKind cause, std::int64_t others,
                bool ignores_ruling, Decision& out) {
  const bool keeps_lines = cause == CauseKind::money && facts.standing;
  const std::uint64_t rise = keeps_lines ? standing_paid_rise(facts) : 0;
  const std::int64_t granted = signed_amount(out.granted() + rise);
  const std::int64_t paid = paid_after(facts, granted, others);
  const std::int64_t balance = others + paid - granted;
  out.payable = static_cast<std::uint64_t>(paid);
  TraceStep step{kMoneyRule,
                 1,
                 TraceResult::applied,
                 {{"cause", static_cast<std::int64_t>(cause)},
                  {"year_balance", balance},
                  {"overpayment", above_zero(std::min(paid - granted, balance))}}};
  if (facts.standing) {
    out.replacement = Replacement{facts.standing->payable, {}, facts.returned, facts.is_corrected};
    step.inputs.push_back({"granted_before", signed_amount(facts.standing->granted())});
    const char* const restored = facts.cancels_repayment() ? "cancelled" : "restored";
    if (facts.restored > 0) step.inputs.push_back({restored, signed_amount(facts.restored)});
  }
  if (rise > 0) step.inputs.push_back({"paid_rise", signed_amount(rise)});
  if (ignores_ruling) step.inputs.push_back({"ignores_ruling", 1});
  std::erase_if(out.trace, [](const TraceStep& one) { return one.rule == kMoneyRule; });
  if (out.trace.size() >= kTraceStepsMax) out.trace.resize(kTraceStepsMax - 1);
  out.trace.push_back(std::move(step));
  const Withheld kind = out.reasons.empty() ? Withheld::declared : Withheld::provisional;
  out.withheld = needs_letter(facts, out) ? kind : Withheld::none;
}

std::uint64_t whole_expense(const Decision& decision) {
  std::uint64_t out = 0;
  for (const ExpenseLine& one : expense_lines(decision)) {
    out = add_limited(out, std::min(one.amount, kExpenseMax));
  }
  return out;
}

/// Keeps the standing expenses and facts if a review gives lower expenses, or is granted less.
/// `input` has the product of the standing decision.
bool uphold_expenses(const DecisionInput& input, Decision& decision) {
  Decision upheld = *input.settlement.standing;
  upheld.engine = input.engine;
  // The standing facts can select other sublimits. An auditor needs their sums for this comparison.
  add_sublimit_sums(input.product, input.accumulators, decision.before);
  for (const AccumulatorValue& one : decision.before.values) {
    if (!decision.after.has(one.id)) decision.after.set(one.id, one.amount);
  }
  upheld.before = decision.before;
  if (!pay_lines_again(input, upheld)) return false;
  if (whole_expense(decision) >= whole_expense(upheld) && decision.granted() >= upheld.granted()) {
    return false;
  }
  const DecisionReason confirmed{ReasonCode::declined_by_person, 0};
  if (upheld.reasons.size() < kReasonsMax && std::ranges::count(upheld.reasons, confirmed) == 0) {
    upheld.reasons.insert(std::ranges::upper_bound(upheld.reasons, confirmed), confirmed);
  }
  decision = std::move(upheld);
  return true;
}

}  // namespace

std::int64_t signed_amount(std::uint64_t amount) {
  return static_cast<std::int64_t>(std::min(amount, kExpenseMax));
}

std::int64_t limited_balance(std::int64_t balance) {
  constexpr std::int64_t kBalanceMax = std::int64_t{1} << 60;
  return std::clamp(balance, -kBalanceMax, kBalanceMax);
}

std::optional<std::uint64_t> traced_money(const Decision& decision, std::string_view name) {
  const auto& trace = decision.trace;
  if (decision.engine < 5 || decision.outcome != Outcome::payable || trace.empty() ||
      trace.back().rule != kMoneyRule) {
    return std::nullopt;
  }
  return traced(trace.back(), name);
}

std::uint64_t Decision::granted() const {
  std::uint64_t out = 0;
  for (const DecisionLine& line : lines) out = add_limited(out, std::min(line.paid, kExpenseMax));
  return out;
}

std::uint64_t Decision::kept() const {
  if (engine >= 5) {
    const auto excess = static_cast<std::uint64_t>(above_zero(excess_of(*this)));
    return std::min(excess, traced_money(*this, "overpayment").value_or(excess));
  }
  std::uint64_t out = 0;
  if (!replacement) return out;
  for (const KeptAmount& one : replacement->kept) out += one.amount;
  return out;
}

std::uint64_t Decision::benefit() const {
  std::uint64_t out = 0;
  for (const DecisionLine& line : lines) out += line.invoice == kNoInvoice ? line.paid : 0;
  return out;
}

std::uint64_t Decision::set_off() const {
  return engine < 5 ? 0 : static_cast<std::uint64_t>(above_zero(-excess_of(*this)));
}

std::int64_t Decision::year_balance() const {
  return limited_balance(
      static_cast<std::int64_t>(traced_money(*this, "year_balance").value_or(0)));
}

std::int64_t Decision::others_balance() const { return year_balance() - excess_of(*this); }

std::uint64_t Decision::paid_rise() const {
  return at_most_excess(traced_money(*this, "paid_rise").value_or(0), *this);
}

CauseKind Decision::cause() const {
  const std::uint64_t number = traced_money(*this, "cause").value_or(0);
  const bool is_known = number > 0 && number < enum_names(CauseKind::bill).size();
  return is_known ? static_cast<CauseKind>(number) : CauseKind::bill;
}

bool Decision::ignores_ruling() const { return traced_money(*this, "ignores_ruling").has_value(); }

bool Decision::cancels_repayment() const { return traced_money(*this, "cancelled").has_value(); }

Decision decide_money(const SettlementFacts& facts) {
  Decision out = *facts.standing;
  out.engine = std::max(out.engine, kReplayingEngine);
  out.outcome = Outcome::payable;
  // Engine 4 counted its kept part.
  out.after.total_paid = std::min(out.before.total_paid, kExpenseMax) + out.granted();
  move_money(facts, CauseKind::money, balance_beside(facts, nullptr), out.ignores_ruling(), out);
  return out;
}

void pay_grant(const DecisionInput& input, const Product& published, Decision& decision) {
  const SettlementFacts& facts = input.settlement;
  const GrantFacts grant = facts.grant.value_or(GrantFacts{});
  // Owns nothing: the product outlives the replay.
  std::shared_ptr<const Product> product(std::shared_ptr<const Product>(), &input.product);
  bool is_upheld = false;
  if (grant.cause.kind == CauseKind::review && facts.standing && !facts.is_corrected &&
      !has_no_covered_day(input, assemble(input))) {
    const auto standing =
        published.has_terms_by_bill()
            ? std::make_shared<const Product>(product_of_decision(published, *facts.standing))
            : product;
    is_upheld = uphold_expenses(with_product(input, *standing), decision);
    if (is_upheld) product = standing;
  }
  const YearBill bill{grant.claim, grant.order,    product,
                      decision,    input.invoices, grant.stay_expenses};
  move_money(facts, grant.cause.kind, balance_beside(facts, &bill), is_upheld, decision);
}

}  // namespace baolian::contracts
