#include "contracts/adjudication/decision.h"

#include <algorithm>

#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/policy_year.h"
#include "contracts/adjudication/rules.h"
#include "core/assert.h"

namespace baolian::contracts {
namespace {

/// Includes accumulators that do not change, and those from which an earlier decision is taken.
Accumulators looked_at(const DecisionInput& input) {
  std::set<std::uint16_t> liabilities;
  for (const Liability& liability : input.product.liabilities) {
    // A benefit that is used up sends no bill to an adjuster, and a verifier must see why.
    const bool is_used = liability.terms.benefit.has_value() &&
                         input.accumulators.value(liability_accumulator(liability.id)) > 0;
    if (is_used || is_computed(input, liability)) liabilities.insert(liability.id);
  }
  if (const auto& standing = input.settlement.standing) {
    for (const Liability& liability : input.product.liabilities) {
      if (standing->after.has(liability_accumulator(liability.id)))
        liabilities.insert(liability.id);
    }
  }
  return sums_before(input.product, input.engine, input.accumulators, liabilities);
}

Decision conclude(Decision out, Outcome outcome, std::vector<DecisionReason> reasons,
                  Findings& findings) {
  std::sort(reasons.begin(), reasons.end());
  reasons.erase(std::unique(reasons.begin(), reasons.end()), reasons.end());
  if (reasons.size() > kReasonsMax) reasons.resize(kReasonsMax);
  out.outcome = outcome;
  out.reasons = std::move(reasons);
  out.trace = std::move(findings.trace);
  return out;
}

Decision pay_nothing(Decision out, std::vector<DecisionReason> reasons, Findings& findings) {
  out.withheld = Withheld::provisional;
  return conclude(std::move(out), Outcome::payable, std::move(reasons), findings);
}

/// The reasons that remain after a person accepted the bill. Those that the ruling settled are
/// dropped; those that reduce the payout stay.
std::vector<DecisionReason> left_by_ruling(const DecisionInput& input, const Findings& findings) {
  std::vector<DecisionReason> out = findings.papers;
  for (const DecisionReason& reason : findings.persons) {
    const bool has_no_terms =
        reason.code == ReasonCode::liability_by_person &&
        !entered_expense(input, static_cast<std::uint16_t>(reason.detail)).has_value();
    if (has_no_terms || reason.code == ReasonCode::supplement_unusable) out.push_back(reason);
  }
  if (input.ruling) {
    for (const RefusedItem& refused : input.ruling->entries.refused_items) {
      out.push_back({ReasonCode::item_refused, refused.item});
    }
  }
  return out;
}

bool has_totals(const ClaimPayload& payload) {
  return std::ranges::all_of(payload.invoices,
                             [](const Invoice& invoice) { return invoice.total.has_value(); });
}

/// The person gets a letter about a benefit, also if the whole bill is paid.
bool concerns_benefit(const DecisionInput& input, const Decision& decision,
                      const std::vector<DecisionReason>& reasons) {
  const auto is_refused = [&](const DecisionReason& one) {
    return one.code == ReasonCode::liability_by_person &&
           input.product.find_liability(one.detail)->terms.benefit;
  };
  return std::ranges::count(decision.lines, kNoInvoice, &DecisionLine::invoice) > 0 ||
         std::ranges::any_of(reasons, is_refused);
}

/// Whether the policy's class has a liability for this kind of bill.
bool covers_kind(const DecisionInput& input) {
  return std::ranges::any_of(input.product.liabilities, [&](const Liability& one) {
    return one.limit > 0 && one.may_cover(input.payload.kind());
  });
}

Decision pay_by_product(const DecisionInput& input, const AssembledBill& bill, Decision out,
                        Findings& findings) {
  std::vector<DecisionReason> reasons = left_by_ruling(input, findings);
  const DateFinding dates = check_dates(input, bill, findings);
  reasons.insert(reasons.end(), dates.reasons.begin(), dates.reasons.end());
  if (dates.stay_excluded) return pay_nothing(std::move(out), std::move(reasons), findings);
  const Decision undecided = out;
  if (!compute_payout(input, bill, dates, findings, out)) {
    return conclude(std::move(out), Outcome::needs_person, {{ReasonCode::amount_too_large, 0}},
                    findings);
  }
  if (!input.ruling && is_large(input, out)) {
    return conclude(undecided, Outcome::needs_person, {{ReasonCode::payout_large, 0}}, findings);
  }
  const auto has_lower_ratio = [](const TraceStep& step) {
    return traced(step, "pre_existing_after") > traced(step, "pre_existing_before");
  };
  if (std::ranges::any_of(findings.trace, has_lower_ratio)) {
    reasons.push_back({ReasonCode::pre_existing, 0});
  }
  if (out.payable == out.billed && has_totals(input.payload) &&
      !concerns_benefit(input, out, reasons)) {
    return conclude(std::move(out), Outcome::payable, {}, findings);
  }
  out.withheld = reasons.empty() ? Withheld::declared : Withheld::provisional;
  return conclude(std::move(out), Outcome::payable, std::move(reasons), findings);
}

/// The outcome if the bill must wait for paper or a person; nullopt if it can be decided.
std::optional<Outcome> waits_for(const AssembledBill& bill, Findings& findings) {
  if (!findings.papers.empty()) {
    // The claimant has already brought something that the engine cannot use. A person reviews it,
    // instead of asking again.
    for (const std::uint32_t index : bill.to_read) {
      findings.person(ReasonCode::supplement_to_read, index);
    }
    return bill.to_read.empty() && bill.unusable.empty() ? Outcome::needs_paper
                                                         : Outcome::needs_person;
  }
  if (!findings.persons.empty()) return Outcome::needs_person;
  return std::nullopt;
}

/// Engine 4: the members of product format 3.
void check_terms(const DecisionInput& input, Findings& findings) {
  const auto is_silent = [](const Liability& one) {
    const bool is_daily = one.terms.benefit && one.terms.benefit->per == BenefitUnit::day;
    return one.reports.empty() && !one.takes_nothing && !is_daily;
  };
  if (input.payload.details.kind != ReportKind::inpatient_discharge &&
      std::ranges::any_of(input.product.liabilities, is_silent)) {
    findings.person(ReasonCode::kind_by_person, 0);
  }
  if (input.product.settlement.public_settlement == PublicSettlementRule::confirmed &&
      !input.settlement.is_confirmed) {
    findings.person(ReasonCode::settlement_unconfirmed, 0);
  }
}

/// Decides on a bill. Requires: the product's codes are in the form that the engine compares.
Decision decide_compared(const DecisionInput& input) {
  ASSERT(input.invoices.size() == input.payload.invoices.size());
  const AssembledBill bill = assemble(input);
  Decision out;
  out.engine = input.engine;
  out.billed = billed_total(input.payload);
  out.invoice_payouts.assign(input.payload.invoices.size(), 0);
  out.before = looked_at(input);
  out.after = out.before;

  Findings findings;
  // A reversed bill leaves nothing to doubt, and returned money changes only the kept part.
  if ((input.engine >= 4 && input.payload.invoices.empty()) ||
      (input.engine == 4 && input.settlement.returned > 0)) {
    return conclude(std::move(out), Outcome::payable, {}, findings);
  }
  if (input.ruling && input.ruling->verdict == ReviewDecision::decline) {
    return pay_nothing(std::move(out), {{ReasonCode::declined_by_person, 0}}, findings);
  }
  if (input.ruling && input.ruling->verdict == ReviewDecision::ask_paper) {
    return conclude(std::move(out), Outcome::needs_paper, {{ReasonCode::asked_by_person, 0}},
                    findings);
  }
  if (input.engine >= 5 && has_no_covered_day(input, bill)) {
    return pay_nothing(std::move(out), check_dates(input, bill, findings).reasons, findings);
  }
  if (!amounts_computable(input, bill)) {
    return conclude(std::move(out), Outcome::needs_person, {{ReasonCode::amount_too_large, 0}},
                    findings);
  }
  if (input.engine >= 4 && !covers_kind(input)) {
    return pay_nothing(std::move(out), {{ReasonCode::kind_not_covered, 0}}, findings);
  }
  find_doubts(input, bill, findings);
  if (!input.ruling) {
    if (const auto outcome = waits_for(bill, findings)) {
      std::vector<DecisionReason> reasons = findings.papers;
      if (*outcome == Outcome::needs_person) {
        reasons.insert(reasons.end(), findings.persons.begin(), findings.persons.end());
      }
      return conclude(std::move(out), *outcome, std::move(reasons), findings);
    }
  } else if (std::ranges::contains(findings.persons, ReasonCode::fact_unknown,
                                   &DecisionReason::code)) {
    return conclude(std::move(out), Outcome::needs_person, findings.persons, findings);
  }
  return pay_by_product(input, bill, std::move(out), findings);
}

}  // namespace

void Findings::paper(ReasonCode code, std::size_t detail) {
  papers.push_back({code, static_cast<std::uint32_t>(detail)});
}

void Findings::person(ReasonCode code, std::size_t detail) {
  persons.push_back({code, static_cast<std::uint32_t>(detail)});
}

void Findings::step(std::uint16_t rule, TraceResult result, std::vector<TraceInput> inputs) {
  trace.push_back({rule, 1, result, std::move(inputs)});
}

bool is_large(const DecisionInput& input, const Decision& decision) {
  const auto& above = input.product.additions.person_above;
  const auto& standing = input.settlement.standing;
  const std::uint64_t granted = decision.granted();
  return input.engine >= 2 && above && granted > *above &&
         (!standing || granted > (input.engine < 5 ? standing->payable : standing->granted()));
}

void find_doubts(const DecisionInput& input, const AssembledBill& bill, Findings& findings) {
  check_amounts(input, bill, findings);
  for (const std::uint32_t index : bill.unusable) {
    findings.person(ReasonCode::supplement_unusable, index);
  }
  // The engine cannot know why the paper was brought.
  if (input.engine >= 2) {
    for (const std::uint32_t index : bill.to_read) {
      findings.person(ReasonCode::supplement_to_read, index);
    }
  }
  check_codes(input, bill, findings);
  check_enrolment(input, findings);
  if (input.engine >= 3) check_returns(input, bill, findings);
  if (input.engine < 4) return;
  check_terms(input, findings);
  check_policy_terms(input, bill, findings);
  check_facts(input, bill, findings);
}

Product compared_product(const DecisionInput& input) {
  Product out = input.product.with_comparable_codes(input.engine);
  if (input.engine < 4) return out;
  out.provenance.clear();  // no rule reads it, and it is the largest part to copy
  out = out.for_class(input.settlement.terms.premium_class).for_kind(input.payload.kind());
  if (out.has_terms_by_bill()) out = out.for_bill(known_facts(input), input.payload.discharged_day);
  apply_diagnoses(input, out);
  return out;
}

std::uint64_t billed_total(const ClaimPayload& payload) {
  std::uint64_t out = 0;
  for (const Invoice& invoice : payload.invoices) {
    out = add_limited(out, std::min(invoice.total.value_or(0), kExpenseMax + 1));
  }
  return out;
}

DecisionInput with_product(const DecisionInput& input, const Product& product) {
  return {product,        input.policy, input.accumulators, input.payload, input.supplements,
          input.invoices, input.map,    input.ruling,       input.engine,  input.settlement};
}

Decision decide(const DecisionInput& input) {
  const SettlementFacts& facts = input.settlement;
  const bool is_about_money =
      facts.returned > 0 || (facts.grant && facts.grant->cause.kind == CauseKind::money);
  if (input.engine >= 5 && facts.standing && is_about_money) return decide_money(facts);
  const Product product = compared_product(input);
  const DecisionInput compared = with_product(input, product);
  Decision out = decide_compared(compared);
  if (out.outcome != Outcome::payable) return out;
  if (input.engine >= 5) {
    pay_grant(compared, input.product, out);
  } else if (facts.standing) {
    replace_standing(input, out);
  }
  return out;
}

}  // namespace baolian::contracts
