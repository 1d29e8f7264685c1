#include "node/claims/insurer/decisions/highest_grant.h"

#include <algorithm>

#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/terms.h"
#include "node/claims/common/claim_months.h"
#include "node/claims/common/claim_questions.h"

namespace baolian::node {
namespace {

/// The search runs for each claim that begins to wait, and others wait behind it. So it decides at
/// most so many items in all; beyond that, the amount stays unknown.
constexpr std::size_t kTriedItemsMax = 500'000;

using Accepted = std::optional<contracts::Decision>;

/// Below the deductible all choices grant nothing, but other bills may use it up. So ties go by the
/// grant in the last tier.
std::optional<std::pair<std::uint64_t, std::uint64_t>> cost_of(
    const contracts::DecisionInput& input, const Accepted& decision) {
  if (!decision) return std::nullopt;
  const contracts::Product product = contracts::product_of_decision(
      input.product.for_class(input.settlement.terms.premium_class), *decision);
  contracts::Accumulators sums;
  for (const auto& group : product.groups)
    sums.set(contracts::group_accumulator(group.id), contracts::kExpenseMax / 2);
  const auto last = contracts::pay_expenses(product, contracts::kReplayingEngine, sums,
                                            input.invoices, contracts::expense_lines(*decision));
  return std::pair(decision->granted(), last ? last->granted() : 0);
}

/// Tries the choices of one question after the other, and keeps the best one of each. `tries`
/// counts down, and is 0 if they did not suffice.
Accepted highest_by_answers(const contracts::DecisionInput& input, const contracts::Ruling& entered,
                            std::size_t& tries) {
  const std::vector<desk::Question> questions = desk::questions_about(input);
  const auto grant = [&](const std::vector<desk::Choice>& answers) -> Accepted {
    if (tries > 0) --tries;
    if (tries == 0) return std::nullopt;
    contracts::DecisionInput ruled = input;
    ruled.ruling = desk::with_answers(input, entered, questions, answers);
    if (ruled.ruling->is_pre_existing)
      ruled.settlement.terms.is_pre_existing = ruled.ruling->is_pre_existing;
    if (!contracts::check_ruling(ruled)) return std::nullopt;
    contracts::Decision decision = contracts::decide(ruled);
    if (decision.outcome != contracts::Outcome::payable) return std::nullopt;
    return decision;
  };
  std::vector<desk::Choice> best;
  best.reserve(questions.size());
  for (const desk::Question& one : questions) best.push_back(one.choices.front());
  Accepted out = grant(best);
  for (std::size_t i = 0; i < questions.size(); ++i) {
    std::vector<desk::Choice> tried = best;
    for (std::size_t choice = 1; choice < questions[i].choices.size(); ++choice) {
      tried[i] = questions[i].choices[choice];
      if (Accepted other = grant(tried); cost_of(input, other) > cost_of(input, out)) {
        out = std::move(other);
        best = tried;
      }
    }
  }
  return out;
}

/// Of all facts and answers with which an adjuster can accept the bill. nullopt: none computes it.
Accepted highest_grant(contracts::DecisionInput input) {
  contracts::Ruling accept{contracts::ReviewDecision::accept, "…"};
  input.ruling.reset();
  const std::vector<contracts::FactValues> choices = contracts::fact_choices(input);
  std::size_t tries = kTriedItemsMax / (input.payload.items.size() + 1);
  Accepted out;
  if (choices.empty()) out = highest_by_answers(input, accept, tries);
  for (const contracts::FactValues& facts : choices) {
    accept.entries.facts = facts;
    input.ruling = accept;
    if (tries == 0) break;
    Accepted other = highest_by_answers(input, accept, tries);
    if (cost_of(input, other) > cost_of(input, out)) out = std::move(other);
  }
  return tries > 0 ? out : std::nullopt;
}

}  // namespace

void note_waiting_amount(const Services& services, const CaseFile& file,
                         const contracts::DecisionInput& input) {
  const std::uint16_t number = file.claim.next_decision;
  WaitingAmount wait{.at = services.clock(),
                     .number = number,
                     .bill_version = file.claim.payload.version,
                     .discharged_day = file.payload.discharged_day,
                     .billed = contracts::billed_total(file.payload)};
  if (const Accepted highest = highest_grant(input)) {
    wait.highest = highest->granted();
    if (const auto& grant = input.settlement.grant)
      wait.accepted = AcceptedBill{grant->order, *highest, input.invoices, grant->stay_expenses};
  }
  Changes changes;
  changes.put(kWaitingAmounts, {file.id, WaitNumber{number}}, wait);
  services.store.commit_later(std::move(changes));
}

}  // namespace baolian::node
