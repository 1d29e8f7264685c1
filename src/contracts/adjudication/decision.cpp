#include "contracts/adjudication/decision.h"

#include <algorithm>

#include "contracts/adjudication/rules.h"
#include "core/assert.h"

namespace baolian::contracts {
namespace {

/// The accumulators of all groups per policy year and of all computed liabilities, including those
/// that do not change.
Accumulators looked_at(const DecisionInput& input) {
  Accumulators out;
  out.total_paid = input.accumulators.total_paid;
  const auto take = [&](std::uint16_t id) {
    out.values.push_back({id, input.accumulators.value(id)});
  };
  for (const DeductibleGroup& group : input.product.groups) {
    if (group.scope == DeductibleScope::policy_year) take(group_accumulator(group.id));
  }
  for (const Liability& liability : input.product.liabilities) {
    if (is_computed(input, liability)) take(liability_accumulator(liability.id));
  }
  return out;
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

/// Whether a payout needs a person's decision because of its amount.
bool is_large(const DecisionInput& input, const Decision& decision) {
  const auto& above = input.product.additions.person_above;
  return input.engine >= 2 && !input.ruling && above && decision.payable > *above;
}

bool has_totals(const ClaimPayload& payload) {
  return std::ranges::all_of(payload.invoices,
                             [](const Invoice& invoice) { return invoice.total.has_value(); });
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
  if (is_large(input, out)) {
    return conclude(undecided, Outcome::needs_person, {{ReasonCode::payout_large, 0}}, findings);
  }
  if (out.payable == out.billed && has_totals(input.payload)) {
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
  if (input.ruling && input.ruling->verdict == ReviewDecision::decline) {
    return pay_nothing(std::move(out), {{ReasonCode::declined_by_person, 0}}, findings);
  }
  if (input.ruling && input.ruling->verdict == ReviewDecision::ask_paper) {
    return conclude(std::move(out), Outcome::needs_paper, {{ReasonCode::asked_by_person, 0}},
                    findings);
  }
  if (!amounts_computable(input, bill)) {
    return conclude(std::move(out), Outcome::needs_person, {{ReasonCode::amount_too_large, 0}},
                    findings);
  }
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
  if (!input.ruling) {
    if (const auto outcome = waits_for(bill, findings)) {
      std::vector<DecisionReason> reasons = findings.papers;
      if (*outcome == Outcome::needs_person) {
        reasons.insert(reasons.end(), findings.persons.begin(), findings.persons.end());
      }
      return conclude(std::move(out), *outcome, std::move(reasons), findings);
    }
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

std::uint64_t billed_total(const ClaimPayload& payload) {
  std::uint64_t out = 0;
  for (const Invoice& invoice : payload.invoices) {
    out = add_limited(out, std::min(invoice.total.value_or(0), kExpenseMax + 1));
  }
  return out;
}

DecisionInput with_product(const DecisionInput& input, const Product& product) {
  return {product,        input.policy, input.accumulators, input.payload, input.supplements,
          input.invoices, input.map,    input.ruling,       input.engine};
}

Decision decide(const DecisionInput& input) {
  const Product product = input.product.with_comparable_codes(input.engine);
  return decide_compared(with_product(input, product));
}

}  // namespace baolian::contracts
