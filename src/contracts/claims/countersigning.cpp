#include "contracts/claims/countersigning.h"

#include <algorithm>

#include "contracts/claims/claims.h"
#include "contracts/claims/replacement.h"
#include "contracts/membership/membership.h"
#include "crypto/pedersen.h"

namespace baolian::contracts {
namespace {

using ledger::Capacity;
using ledger::LogKind;
using ledger::Role;

bool is_countersigner(const Cosigner& cosigner) {
  return cosigner.capacity == Capacity::countersigner;
}

/// The regulator's program among the countersigners; null if there is none.
const Cosigner* find_regulator(const OperationContext& context) {
  const auto found = std::ranges::find_if(context.cosigners, [](const Cosigner& cosigner) {
    return is_countersigner(cosigner) && is_escrow_agent(cosigner.member, cosigner.institution);
  });
  return found == context.cosigners.end() ? nullptr : &*found;
}

/// When the reporter was asked to countersign this decision; nullopt if it was not.
std::optional<TimeMs> asked_at(const OperationContext& context, const ClaimsDecide& content) {
  const auto question = context.state.read_as<QuestionState>(keys::question(content.claim));
  if (!question || question->number != content.number) return std::nullopt;
  return question->asked_at;
}

/// Whether the reporter has had `silence_ms` to answer. Since protocol version 2 the time starts
/// with claims.ask. A regulator may sign earlier than the insurer may decide alone.
Code check_silence(const OperationContext& context, const ClaimsDecide& content,
                   std::uint64_t silence_ms) {
  const auto asked = asked_at(context, content);
  if (!asked) return Code::not_asked;
  return context.now() < *asked + silence_ms ? Code::uncountersigned_too_early : Code::applied;
}

Code check_alone(const OperationContext& context, const ClaimState& claim,
                 const ClaimsDecide& content) {
  const std::uint64_t silence = context.parameter(ParameterId::countersign_silence_ms);
  if (context.rules().asks_on_chain) {
    return check_silence(context, content,
                         silence + context.parameter(ParameterId::regulator_silence_ms));
  }
  return context.now() < claim.opened_at + silence ? Code::uncountersigned_too_early
                                                   : Code::applied;
}

/// Reverses the changes that a decision made to balances, total and accumulators. Returns:
/// inconsistent_state if claims.amend_discharge took back the invoices, or if the numbers of
/// decisions began again.
Code restore_sums(OperationContext& context, const ClaimState& claim, const ClaimId& id,
                  std::uint16_t number, const DecisionState& decision,
                  const UnopenedDecision& moved) {
  Bytes total_key = keys::policy_total(claim.policy);
  auto total = context.state.read_as<PolicyTotal>(total_key);
  if (!total || moved.payouts.size() != decision.invoices.size()) return Code::inconsistent_state;
  for (std::size_t i = 0; i < moved.payouts.size(); ++i) {
    Bytes key = invoice_key(context.state, decision.invoices[i], claim.reporter);
    auto invoice = context.state.read_as<InvoiceState>(key);
    if (!invoice) return Code::inconsistent_state;
    const auto balance = crypto::add(invoice->balance, moved.payouts[i]);
    const auto less = crypto::subtract(total->total, moved.payouts[i]);
    ASSERT(balance.has_value() && less.has_value());
    invoice->balance = *balance;
    total->total = *less;
    if (invoice->frozen == DecisionRef{id, number}) invoice->frozen.reset();
    context.state.write_as(std::move(key), *invoice);
  }
  context.state.write_as(std::move(total_key), *total);
  for (const AccumulatorLine& line : moved.accumulators) {
    Bytes key = keys::accumulator(claim.policy, line.id);
    const auto stands = context.state.read_as<AccumulatorState>(key);
    // If a later decision has changed the accumulator, it stays: that decision was computed from
    // this value, which its insurer could open.
    if (!stands || stands->amount != line.after) continue;
    if (line.before.is_zero()) {
      context.state.erase(std::move(key));
    } else {
      context.state.write_as(std::move(key), AccumulatorState{{}, line.before});
    }
  }
  return Code::applied;
}

/// Voids a decision. Persons of the insurer must decide again. The insurer bears the loss of what
/// it has already paid.
Code void_decision(OperationContext& context, const ClaimsChallenge& content, ClaimState claim,
                   const DecisionState& decision, const UnopenedDecision& moved) {
  TRY_CODE(restore_sums(context, claim, content.claim, content.number, decision, moved));
  context.state.erase(keys::unopened(content.claim, content.number));
  context.state.erase(keys::decision(content.claim, content.number));
  context.state.erase(keys::deadline(moved.open_due, content.claim, DeadlineKind::insurer_open));
  if (decision.paid_at == TimeMs{}) {
    context.state.erase(keys::deadline(decision.pay_due, content.claim, DeadlineKind::insurer_pay));
    --claim.unpaid;
  }
  if (decision.owes_explanation()) {
    context.state.erase(
        keys::deadline(decision.explain_due, content.claim, DeadlineKind::insurer_explain));
    if (decision.withheld == Withheld::provisional) --claim.unexplained;
  }
  if (decision.settled) {  // it was the claim's only payout
    void_payout(context, content.claim, claim);
    end_question(context, content.claim);
    claim.reviews = 0;  // without a payout, a review would stand for one from before version 3
  }
  const TimeMs due = context.after(ParameterId::insurer_review_ms);
  context.emit(DecisionVoided{.version = {},
                              .claim = content.claim,
                              .number = content.number,
                              .insurer = claim.insurer(),
                              .due = due});
  claim.phase = ClaimPhase::in_review;
  write_claim(context, content.claim, std::move(claim), DeadlineKind::insurer_review, due);
  return Code::applied;
}

/// Whether the sender may challenge the decision: the reporter, a regulator, or another insurer
/// with a claim for the same encounter.
bool may_challenge(const OperationContext& context, const ClaimState& claim) {
  const InstitutionId& self = context.sender.institution;
  if (claim.reporter == self) return true;
  if (context.sender_institution.is(ledger::InstitutionKind::regulator)) return true;
  if (claim.insurer() == self) return false;
  const Bytes prefix = keys::encounter_claims(claim.encounter);
  const auto claims = context.state.scan(prefix, prefix, kClaimsPerEncounterMax);
  return std::ranges::any_of(claims, [&](const ledger::KeyValue& entry) {
    const auto pointer = decode<ClaimPointer>(entry.value);
    const auto other = pointer ? find_claim(context.state, pointer->claim) : std::nullopt;
    return other && other->insurer() == self;
  });
}

}  // namespace

bool has_countersigner(const OperationContext& context) {
  return std::ranges::any_of(context.cosigners, is_countersigner);
}

bool signs_for_own_shared_product(const OperationContext& context, const ClaimState& claim,
                                  const InstitutionId& signer) {
  if (signer != claim.insurer()) return false;
  const auto product = find_product(context.state, claim.product, claim.product_version);
  return product && !product->sharers.empty();
}

Code check_countersignature(const OperationContext& context, const ClaimState& claim,
                            const ClaimsDecide& content) {
  const bool pays_reporter = content.settlement && content.settlement->payee != PayeeKind::person;
  if (content.countersigning == Countersigning::uncountersigned) {
    // The flag stays after a void. Otherwise an insurer could freeze a stay again and again.
    const bool was_alone = content.settlement && claim.has_flag(FlagRule::silent_countersigner);
    if (pays_reporter || was_alone || find_payout(context.state, content.claim)) {
      return Code::countersignature_missing;
    }
    return has_countersigner(context) ? Code::decision_form : check_alone(context, claim, content);
  }
  if (!has_countersigner(context)) return Code::countersignature_missing;
  const Cosigner* const regulator =
      context.rules().regulator_countersigns ? find_regulator(context) : nullptr;
  // A countersignature is recorded as agreement to the decision, so no other institution may give
  // one.
  const bool is_allowed = std::ranges::all_of(context.cosigners, [&](const Cosigner& one) {
    if (!is_countersigner(one)) return true;
    if (signs_for_own_shared_product(context, claim, one.member.institution)) return false;
    return one.member.institution == claim.reporter || &one == regulator;
  });
  if (!is_allowed) return Code::countersigner_not_reporter;
  if (regulator == nullptr) return Code::applied;
  if (pays_reporter) return Code::payee_wrong;
  return check_silence(context, content, context.parameter(ParameterId::countersign_silence_ms));
}

bool settle_countersigning(OperationContext& context, const ClaimState& claim,
                           const ClaimsDecide& content) {
  if (content.countersigning == Countersigning::uncountersigned) {
    UnopenedDecision moved;
    for (const PayoutLine& line : content.lines) moved.payouts.push_back(line.payout);
    moved.accumulators = content.accumulators;
    context.state.write_as(keys::unopened(content.claim, content.number), moved);
    return true;
  }
  const Cosigner* const regulator = find_regulator(context);
  if (regulator == nullptr) return false;
  context.emit(RegulatorCountersigned{.version = {},
                                      .claim = content.claim,
                                      .number = content.number,
                                      .regulator = regulator->member.institution,
                                      .reporter = claim.reporter});
  return true;
}

Code ask_reporter(OperationContext& context, const ClaimsAsk& content) {
  TRY_CODE(require_role(context, {Role::gateway, Role::agent, Role::claims_adjuster}));
  const auto claim = find_claim(context.state, content.claim);
  TRY_CODE(check_insurer(context, claim));
  if (!takes_decision(context.state, content.claim, *claim)) return Code::claim_state;
  if (content.number != claim->next_decision) return Code::decision_number_wrong;
  Bytes key = keys::question(content.claim);
  const auto before = context.state.read_as<QuestionState>(key);
  // Asking again does not extend the reporter's time.
  if (before && before->number == content.number) return Code::already_asked;
  const TimeMs regulator_from = context.after(ParameterId::countersign_silence_ms);
  QuestionState question{{}, content.number, content.decision, context.now()};
  // An insurer can never replace a payout alone, so the reporter's silence gets an alarm.
  if (find_payout(context.state, content.claim)) {
    question.due = regulator_from;
    context.state.write_as(
        keys::deadline(question.due, content.claim, DeadlineKind::hospital_countersign), Marker{});
  }
  context.state.write_as(std::move(key), question);
  context.log(LogKind::claim, content.claim);
  context.emit(ReporterAsked{
      .version = {},
      .claim = content.claim,
      .insurer = claim->insurer(),
      .reporter = claim->reporter,
      .number = content.number,
      .regulator_from = regulator_from,
      .alone_from = regulator_from + context.parameter(ParameterId::regulator_silence_ms)});
  return Code::applied;
}

Code challenge_decision(OperationContext& context, const ClaimsChallenge& content) {
  TRY_CODE(require_role(context, {Role::gateway, Role::agent}));
  auto claim = find_claim(context.state, content.claim);
  if (!claim) return Code::claim_unknown;
  const auto decision = find_decision(context.state, content.claim, content.number);
  if (!decision) return Code::decision_unknown;
  Bytes key = keys::unopened(content.claim, content.number);
  auto moved = context.state.read_as<UnopenedDecision>(key);
  if (!moved) return Code::not_uncountersigned;
  if (!may_challenge(context, *claim)) return Code::challenge_not_allowed;
  context.log(LogKind::claim, content.claim);
  if (moved->open_due != TimeMs{}) {
    if (context.now() <= moved->open_due) return Code::challenge_running;
    return void_decision(context, content, std::move(*claim), *decision, *moved);
  }
  moved->open_due = context.after(ParameterId::challenge_ms);
  context.state.write_as(keys::deadline(moved->open_due, content.claim, DeadlineKind::insurer_open),
                         Marker{});
  context.emit(DecisionChallenged{.version = {},
                                  .claim = content.claim,
                                  .number = content.number,
                                  .insurer = claim->insurer(),
                                  .challenger = context.sender.institution,
                                  .due = moved->open_due});
  context.state.write_as(std::move(key), *moved);
  return Code::applied;
}

}  // namespace baolian::contracts
