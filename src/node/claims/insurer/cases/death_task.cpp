#include "node/claims/insurer/cases/death_task.h"

#include "node/claims/common/judged_days.h"
#include "node/claims/insurer/payments/bank_journal.h"
#include "node/claims/insurer/payments/payee.h"
#include "node/claims/years/held_years.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/store/case_answers.h"
#include "node/runtime/store/posted_openings.h"

namespace baolian::node {
namespace {

/// Leaves the facts as they are while this node lacks the decision.
Result<void> add_standing_grant(const Services& services, const ClaimId& id,
                                const contracts::ClaimState& claim, DeathFacts& out) {
  const auto payout = contracts::find_payout(services.state(), id);
  const auto policy = contracts::find_policy(services.state(), claim.policy);
  if (!payout || !policy) return ok();
  const auto kept = find_posted(services.store, services.state(), id, payout->number);
  if (!kept && kept.error().code == Errc::not_found) return ok();
  if (!kept) return kept.error();
  TRY(const auto decision, decode<contracts::Decision>(kept->file.decision));
  out.granted = decision.granted();
  if (kept->file.settlement && kept->file.settlement->facts.grant) {
    out.discharged_day = kept->file.settlement->facts.grant->order.discharged_day;
  } else if (const auto days =
                 judged_days(decision, contracts::CoverBasis::discharge, policy->from_day)) {
    out.discharged_day = static_cast<std::uint32_t>(days->discharged);
  }
  return ok();
}

Result<bool> is_grant_checked(const Services& services, const ClaimId& id, const Death& death) {
  TRY(const auto answer, services.tasks.last_answer(kPossibleDeath, as_subject(id)));
  if (answer && answer->choice == kGrantStands && answer->at >= death.known_at) return true;
  // Release 0.4 named a closed case by the insurer that had recorded the death.
  std::vector<Hash> causes;
  for (const InstitutionId& recorder : all_institutions(services.state()))
    causes.push_back(cause_of(PayoutCaseKind::possible_death, id, recorder, true));
  return (death.is_confirmed && is_any_answered(services.store, causes)) ||
         have_adjusters_decided_after(services, id, death.known_at);
}

Result<void> add_unpaid_orders(const Services& services, const ClaimId& id,
                               const contracts::ClaimState& claim, const Life& life,
                               DeathFacts& out) {
  TRY(const std::uint64_t unpaid, unpaid_amount(services, id));
  if (unpaid == 0) return ok();
  const Result<std::string> claimant = ClaimantIndex(services.store).get(id);
  if (!claimant && claimant.error().code != Errc::not_found) return claimant.error();
  const std::string insured = claimant ? *claimant : "";
  TRY(const std::string named, named_payee(services, claim.policy));
  if (life.is_payee_in_doubt && !named.empty() && named != insured) {
    out.owed_to_heir_of_the_living = unpaid;
  } else if (life.death) {
    TRY(const std::string payee, payee_of_claim(services, claim, insured));
    TRY(const bool is_heir_dead, is_dead(services, payee, /*or_by_bill=*/true));
    if (payee == insured || is_heir_dead) out.owed_to_the_dead = unpaid;
  }
  return ok();
}

Result<std::optional<DeathFacts>> read_death_facts(const Services& services, const ClaimId& id) {
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim || claim->insurer() != services.self) return std::optional<DeathFacts>();
  TRY(const Life life, life_of(services, claim->policy, id));
  if (!life.death && !life.is_payee_in_doubt) return std::optional<DeathFacts>();
  DeathFacts out{.death = life.death.value_or(Death{}),
                 .is_in_review = claim->phase == contracts::ClaimPhase::in_review};
  TRY(add_standing_grant(services, id, *claim, out));
  if (out.granted > 0 && out.death.is_before(out.discharged_day)) {
    TRY(out.is_grant_checked, is_grant_checked(services, id, out.death));
  }
  TRY(add_unpaid_orders(services, id, *claim, life, out));
  return std::optional(out);
}

void add_death_facts(const Death& death, std::vector<TaskFact>& out) {
  const bool is_of_bill = death.source == DeathSource::bill;
  const bool has_day = death.day != kDayNotStated && death.source != DeathSource::warning;
  out.push_back(
      {is_of_bill ? "died_by" : "died_on", has_day ? death_day_text(death.day) : "not stated"});
  out.push_back({"source", std::string(enum_name(death.source))});
  if (is_of_bill) out.push_back({"stated_by_claim", death.stated_by.hex()});
}

std::optional<StaffTask> death_task(const ClaimId& id, const contracts::ClaimState& claim,
                                    const DeathFacts& facts) {
  constexpr auto kSteps = std::to_array<const char*>({
      "",
      "Decide the claim with 'claim review'. If the person died before the discharge, first end "
      "the policy with 'policy end --reason death'.",
      "The stay ended after the death. End the policy with 'policy end --reason death', or let the "
      "grant stand.",
      "A bank order would go to the dead person. Name the heir with 'policy payee'.",
      "A death was taken back, or its bill has changed, and the payee may be an heir. Name the "
      "right payee with 'policy payee', also if it is the same one or the insured person.",
  });
  const DeathStep step = next_death_step(facts);
  if (step == DeathStep::none) return std::nullopt;
  StaffTask out{.label = id.hex().substr(0, 12), .choices = {}, .holds = {Held::bank_order}};
  out.facts = {{"policy", claim.policy.hex()},
               {"decision_number", std::to_string(claim.next_decision - 1)}};
  const bool has_death = step != DeathStep::name_payee || facts.death.known_at != TimeMs{};
  if (has_death) add_death_facts(facts.death, out.facts);
  out.facts.push_back({"next", facts.death.source == DeathSource::lost_bill
                                   ? "A restore has lost the bill, so ask the hospital whether the "
                                     "patient has died. If so, name the heir with 'policy payee'."
                                   : kSteps.at(static_cast<std::size_t>(step))});
  if (step == DeathStep::check_grant) out.choices.emplace_back(kGrantStands);
  // Only an officer takes back what an officer has confirmed.
  if (has_death && !facts.death.is_confirmed) out.choices.emplace_back(kPersonIsAlive);
  return out;
}

}  // namespace

DeathStep next_death_step(const DeathFacts& facts) {
  if (facts.death.is_before(facts.discharged_day)) {
    if (facts.is_in_review) return DeathStep::decide;
    if (facts.granted > 0 && !facts.is_grant_checked) return DeathStep::check_grant;
  }
  if (facts.owed_to_heir_of_the_living > 0) return DeathStep::name_payee;
  return facts.owed_to_the_dead > 0 ? DeathStep::name_heir : DeathStep::none;
}

Result<std::optional<PayoutCase>> find_death_case(const Services& services, const ClaimId& claim) {
  constexpr auto kKind = PayoutCaseKind::possible_death;
  TRY(const auto facts, read_death_facts(services, claim));
  const DeathStep step = facts ? next_death_step(*facts) : DeathStep::none;
  if (!facts || step == DeathStep::none) return std::optional<PayoutCase>();
  const std::uint64_t owed = facts->owed_to_the_dead + facts->owed_to_heir_of_the_living;
  return std::optional(PayoutCase{kKind, cause_of(kKind, claim),
                                  step >= DeathStep::name_heir ? owed : facts->granted});
}

TaskKind death_task_kind(const Services& services, std::function<void(const PolicyId&)> on_answer) {
  const auto find = [&services](const Hash& subject) -> Result<std::optional<StaffTask>> {
    const auto id = contracts::id_cast<ClaimId>(subject);
    TRY(const auto facts, read_death_facts(services, id));
    const auto claim = facts ? contracts::find_claim(services.state(), id) : std::nullopt;
    return facts && claim ? death_task(id, *claim, *facts) : std::nullopt;
  };
  const auto wake = [&services, check = std::move(on_answer)](const Hash& subject) {
    const auto id = contracts::id_cast<ClaimId>(subject);
    if (const auto claim = contracts::find_claim(services.state(), id)) check(claim->policy);
  };
  const auto deny = [&services](const StaffTask& task,
                                const TaskAnswer& answer) -> Result<Changes> {
    if (answer.choice != kPersonIsAlive) return Changes();
    return deny_stated_deaths(services, contracts::id_cast<ClaimId>(task.subject), answer.at);
  };
  // The day of a bill's death can be that of its discharge.
  const auto log_look = [](const ApiCall& call, const StaffTask& task) {
    const auto person = ClaimantIndex(call.services.store).get(task.subject);
    return person ? api::log_looks(call.services, call.member, "task show", {*person}) : ok();
  };
  return {.name = kPossibleDeath,
          .summary =
              "The insured person may have died. To confirm a death, name the heir; that needs no "
              "answer. The choice 'alive' denies the death, and the bank then pays the insured "
              "person. 'grant_stands' keeps a grant for a stay after the death. Only 'policy end "
              "--reason alive' takes an officer's record back.",
          .roles = {ledger::Role::claims_adjuster},
          .may_hold = {Held::bank_order},
          .subjects = subjects_in(services.store, kPayoutCases),
          .find = find,
          .ends_with_answer = false,
          .effect = deny,
          .on_answer = wake,
          .on_show = log_look};
}

}  // namespace baolian::node
