#include "node/claims/insurer/decisions/highest_grant.h"

#include <algorithm>

#include "contracts/adjudication/conditions/conditions.h"
#include "node/claims/common/claim_months.h"
#include "node/claims/common/claim_questions.h"

namespace baolian::node {
namespace {

/// The search runs for each claim that begins to wait, and others wait behind it. So it decides at
/// most so many items in all; beyond that, the amount stays unknown.
constexpr std::size_t kTriedItemsMax = 500'000;

/// Tries the choices of one question after the other, and keeps the best one of each. `tries`
/// counts down, and is 0 if they did not suffice.
std::optional<std::uint64_t> highest_by_answers(const contracts::DecisionInput& input,
                                                const contracts::Ruling& entered,
                                                std::size_t& tries) {
  const std::vector<desk::Question> questions = desk::questions_about(input);
  const auto grant = [&](const std::vector<desk::Choice>& answers) -> std::optional<std::uint64_t> {
    if (tries > 0) --tries;
    if (tries == 0) return std::nullopt;
    contracts::DecisionInput ruled = input;
    ruled.ruling = desk::with_answers(input, entered, questions, answers);
    if (ruled.ruling->is_pre_existing)
      ruled.settlement.terms.is_pre_existing = ruled.ruling->is_pre_existing;
    if (!contracts::check_ruling(ruled)) return std::nullopt;
    const contracts::Decision decision = contracts::decide(ruled);
    if (decision.outcome != contracts::Outcome::payable) return std::nullopt;
    return decision.granted();
  };
  std::vector<desk::Choice> best;
  best.reserve(questions.size());
  for (const desk::Question& one : questions) best.push_back(one.choices.front());
  std::optional<std::uint64_t> out = grant(best);
  for (std::size_t i = 0; i < questions.size(); ++i) {
    std::vector<desk::Choice> tried = best;
    for (std::size_t choice = 1; choice < questions[i].choices.size(); ++choice) {
      tried[i] = questions[i].choices[choice];
      if (const auto amount = grant(tried); amount > out) {
        out = amount;
        best = tried;
      }
    }
  }
  return out;
}

}  // namespace

std::optional<std::uint64_t> highest_grant(contracts::DecisionInput input) {
  contracts::Ruling accept{contracts::ReviewDecision::accept, "…"};
  input.ruling.reset();
  const std::vector<contracts::FactValues> choices = contracts::fact_choices(input);
  std::size_t tries = kTriedItemsMax / (input.payload.items.size() + 1);
  std::optional<std::uint64_t> out;
  if (choices.empty()) out = highest_by_answers(input, accept, tries);
  for (const contracts::FactValues& facts : choices) {
    accept.entries.facts = facts;
    input.ruling = accept;
    if (tries > 0) out = std::max(out, highest_by_answers(input, accept, tries));
  }
  return tries > 0 ? out : std::nullopt;
}

void note_waiting_amount(const Services& services, const CaseFile& file,
                         const contracts::DecisionInput& input) {
  const std::uint16_t number = file.claim.next_decision;
  Changes changes;
  changes.put(kWaitingAmounts, {file.id, WaitNumber{number}},
              {.at = services.clock(),
               .number = number,
               .bill_version = file.claim.payload.version,
               .discharged_day = file.payload.discharged_day,
               .billed = contracts::billed_total(file.payload),
               .highest = highest_grant(input)});
  services.store.commit_later(std::move(changes));
}

}  // namespace baolian::node
