#include "contracts/policies/life.h"

#include <algorithm>

#include "contracts/consent/consent.h"
#include "contracts/membership/membership.h"
#include "contracts/policies/policies.h"
#include "contracts/products/products.h"
#include "core/seeded_bug.h"
#include "crypto/pedersen.h"

namespace baolian::contracts {
namespace {

using ledger::InstitutionKind;
using ledger::Role;

Code require_insurer(const OperationContext& context) {
  TRY_CODE(require_role(context, {Role::gateway, Role::agent}));
  return require_kind(context, {InstitutionKind::insurer});
}

std::optional<PolicyState> policy_of(const OperationContext& context, const InstitutionId& insurer,
                                     const PolicyId& id) {
  auto out = find_policy(context.state, id);
  return out && out->insurer() == insurer ? out : std::nullopt;
}

/// Whether a person of a bureau outside the insurer has signed.
bool has_officer(const OperationContext& context) {
  return std::ranges::any_of(attestors_of(context), [&](const AttestorRef& one) {
    return one.is_bureau && one.is_person && one.institution != context.sender.institution;
  });
}

Code answer_premium(OperationContext& context, PremiumAnswer answer, PolicyState& policy) {
  const InstitutionId& sender = context.sender.institution;
  if (answer == PremiumAnswer::returned) {
    if (policy.phase != PolicyPhase::refund_due) return Code::policy_state;
    if (policy.life.debited_by != sender) return Code::not_your_institution;
    policy.phase = PolicyPhase::refunded;
    return Code::applied;
  }
  if (policy.phase != PolicyPhase::pending) return Code::policy_state;
  if (answer == PremiumAnswer::debited) {
    if (sender == policy.insurer()) return Code::bureau_is_insurer;
    const std::int16_t zone = context.block.genesis.utc_offset_minutes;
    if (context.today() > policies::last_debit_day(policy, zone)) return Code::debit_too_late;
    policy.life.debited_by = sender;
  } else {
    policy.premium_source = PremiumSource::cash;
    // Otherwise a person could wait for an accident before paying.
    if (context.today() > policy.from_day) policy.from_day = context.today() + 1;
    if (policy.from_day > policy.to_day) return Code::cover_period_empty;
  }
  policy.phase = PolicyPhase::active;
  if (seeded_bug(Bug::policy_paid_uncounted)) return Code::applied;
  count_persons(context, policy.product, policy.product_version, {policy.premium_class, 1});
  return Code::applied;
}

/// Whether no consent can serve the policy, as for a mistyped number, and the time for one is over.
/// A policy of protocol version 2 can have paid under the consent of another one.
bool lacks_consent(const OperationContext& context, const PolicyId& id, const PolicyState& policy) {
  if (context.state.read(keys::policy_total(id))) return false;
  const Bytes given = keys::subject_consents(policy.subject);
  return context.now() >= policy.enrolled_at + kConsentWaitMs &&
         policy.consent.attested_at == TimeMs{} && context.state.scan(given, given, 1).empty();
}

/// Whether the policy is in the count of persons. Enrolments of earlier protocol versions are not,
/// and have left no row for their day.
bool is_counted(const OperationContext& context, const PolicyState& policy) {
  const auto day = civil_day(policy.enrolled_at, context.block.genesis.utc_offset_minutes);
  return policy.phase == PolicyPhase::active &&
         context.state.read(keys::product_persons(policy.product, policy.product_version, day));
}

Code check_end(const OperationContext& context, const PolicyState& policy, const EndLine& line) {
  if (!policy.holds_its_days()) return Code::policy_state;
  const bool never_began = line.last_day < policy.from_day;
  const bool is_pending = policy.phase == PolicyPhase::pending;
  if (line.last_day >= policy.to_day || (is_pending && !never_began)) return Code::last_day_wrong;
  if (!context.person_keys.empty()) {
    TRY_CODE(check_person_consents(context, consent_of(line.policy, policy).terms));
  }
  if (is_pending) return Code::applied;
  if (never_began && lacks_consent(context, line.policy, policy)) return Code::applied;
  if (has_officer(context)) return Code::applied;
  // No day of cover before tomorrow is lost.
  if (std::max(line.last_day + 1, policy.from_day) <= context.today()) return Code::last_day_wrong;
  const bool is_agreed =
      !context.person_keys.empty() ||
      attestation_for(context, policy.insurer()).attestation == Attestation::attestor;
  // The source of one policy is only the insurer's word.
  const bool is_of_group = seeded_bug(Bug::policy_ends_unsigned)
                               ? policy.premium_source == PremiumSource::policyholder
                               : is_group_product(context.state, policy);
  return is_agreed || is_of_group ? Code::applied : Code::end_not_allowed;
}

PolicyEndState end_of(const OperationContext& context, const PolicyState& policy) {
  return {{}, context.now(), policy.to_day, policy.phase, policy.life.ended_at};
}

/// The audit reads the row of the first change after a decision, so a block's first row stays.
void store_change(OperationContext& context, const PolicyId& id, const PolicyState& before,
                  const PolicyState& after) {
  const Bytes key = keys::policy_end(id, context.now());
  if (context.rules().keeps_policy_ends && !context.state.read(key))
    context.state.write_as(key, end_of(context, before));
  if (after.to_day != before.to_day) {
    context.state.erase(keys::subject_policy(after.subject, before.to_day, id));
    context.state.write_as(keys::subject_policy(after.subject, after.to_day, id), Marker{});
  }
  context.state.write_as(keys::policy(id), after);
}

Code end_policy(OperationContext& context, const PolicyState& before, const EndLine& line) {
  TRY_CODE(check_end(context, before, line));
  PolicyState policy = before;
  policy.life.ended_at = context.now();
  if (line.last_day >= policy.from_day) {
    policy.to_day = line.last_day;
  } else {
    if (is_counted(context, policy)) {
      count_persons(context, policy.product, policy.product_version, {policy.premium_class, 0, 1});
    }
    policy.phase = policy.life.debited_by ? PolicyPhase::refund_due : PolicyPhase::lapsed;
  }
  store_change(context, line.policy, before, policy);
  return Code::applied;
}

/// Gives back days that `end` took. The policy keeps its consent, claims and sums.
Code restore_policy(OperationContext& context, const PolicyState& before, const EndLine& line,
                    const PolicyEndState& end) {
  // The bureau learns from the row of this change that it owes a refund, and a block has one row.
  if (!before.holds_its_days() && context.state.read(keys::policy_end(line.policy, context.now())))
    return Code::policy_state;
  const bool is_whole = line.last_day == end.earlier_last_day;
  if (line.last_day > end.earlier_last_day || line.last_day <= before.last_covered_day() ||
      (end.earlier_phase == PolicyPhase::pending && !is_whole))
    return Code::last_day_wrong;
  EnrolLine days;
  days.subject = before.subject;
  days.from_day = before.last_covered_day() + 1;
  days.to_day = line.last_day;
  if (find_overlap(context.state, before.product, days)) return Code::policy_overlaps;
  TRY_CODE(
      check_places(context, days.subject, std::min(days.from_day, context.today()), line.policy));
  PolicyState policy = before;
  policy.to_day = line.last_day;
  policy.phase = end.earlier_phase;
  policy.life.ended_at = is_whole ? end.earlier_end : context.now();
  if (!before.holds_its_days()) {
    // The bureau returns the premium of a policy that never began, so the insurer collects it.
    if (policy.life.debited_by) policy.premium_source = PremiumSource::cash;
    policy.life.debited_by.reset();
    if (is_counted(context, policy))
      count_persons(context, policy.product, policy.product_version, {policy.premium_class, 1});
  }
  store_change(context, line.policy, before, policy);
  return Code::applied;
}

/// A death is recorded also if it shortens no cover, so that no other insurer pays the person.
Code record_death(OperationContext& context, const PolicyState& policy, const EndLine& line,
                  std::uint32_t died_on) {
  if (!has_officer(context) || !context.person_keys.empty()) return Code::officer_signature_needed;
  if (died_on > context.today()) return Code::last_day_wrong;
  // A signature lasts for days. Posted again, it would undo the officer's later correction.
  const Bytes used = keys::death_evidence(line.policy, line.evidence);
  if (context.state.read(used)) return Code::policy_state;
  context.state.write_as(used, Marker{});
  PolicyDeathState row = find_death(context.state, line.policy).value_or(PolicyDeathState{});
  if (died_on > 0 && policy.holds_its_days() && died_on < policy.to_day) {
    const bool is_pending = policy.phase == PolicyPhase::pending;
    if (line.last_day != (is_pending ? std::min(died_on, policy.from_day - 1) : died_on))
      return Code::last_day_wrong;
    TRY_CODE(end_policy(context, policy, line));
    if (!row.end) row.end = end_of(context, policy);
  } else if (line.last_day != policy.last_covered_day()) {
    if (!row.end || (died_on > 0 && line.last_day > died_on)) return Code::last_day_wrong;
    TRY_CODE(restore_policy(context, policy, line, *row.end));
    if (line.last_day == row.end->earlier_last_day) row.end.reset();
  }
  // A new time would undo the answers of other insurers' adjusters.
  if (row.died_on != died_on || died_on == 0) row.recorded_at = context.now();
  row.died_on = died_on;
  context.state.write_as(keys::policy_death(line.policy), row);
  return Code::applied;
}

/// No correction of a death undoes an end that had another reason.
void forget_end_by_death(OperationContext& context, const PolicyId& id) {
  auto row = context.rules().records_deaths ? find_death(context.state, id) : std::nullopt;
  if (!row || !row->end) return;
  row->end.reset();
  context.state.write_as(keys::policy_death(id), *row);
}

Code set_balance(OperationContext& context, const BalanceLine& line) {
  const auto policy = policy_of(context, context.sender.institution, line.policy);
  if (!policy) return Code::policy_unknown;
  if (!policy->holds_its_days()) return Code::policy_state;
  Bytes total_key = keys::policy_total(line.policy);
  if (context.state.read(total_key)) return Code::balances_exist;
  if (line.total.is_zero() || !crypto::is_group_element(line.total)) {
    return Code::payout_not_an_element;
  }
  context.state.write_as(std::move(total_key), PolicyTotal{{}, line.total});
  for (const AccumulatorLine& sum : line.accumulators) {
    Bytes key = keys::accumulator(line.policy, sum.id);
    if (context.state.read(key)) return Code::duplicate_in_operation;
    if (!sum.before.is_zero() || sum.after.is_zero()) return Code::decision_form;
    context.state.write_as(std::move(key), AccumulatorState{{}, sum.after});
  }
  return Code::applied;
}

}  // namespace

Code answer_premiums(OperationContext& context, const PoliciesPremium& content) {
  const InstitutionId& sender = context.sender.institution;
  if (content.answer == PremiumAnswer::received) {
    TRY_CODE(require_insurer(context));
    if (sender != content.insurer) return Code::not_your_institution;
  } else {
    TRY_CODE(require_role(context, {Role::gateway, Role::agent}));
    TRY_CODE(require_kind(context, {InstitutionKind::medical_insurance}));
  }
  for (const PolicyId& id : content.policies) {
    auto policy = policy_of(context, content.insurer, id);
    if (!policy) return Code::policy_unknown;
    TRY_CODE(answer_premium(context, content.answer, *policy));
    context.state.write_as(keys::policy(id), *policy);
  }
  context.emit(PremiumsAnswered{{},
                                content.insurer,
                                content.answer,
                                sender,
                                static_cast<std::uint32_t>(content.policies.size())});
  return Code::applied;
}

Code end_policies(OperationContext& context, const PoliciesEnd& content) {
  TRY_CODE(require_insurer(context));
  for (const EndLine& line : content.lines) {
    const auto policy = policy_of(context, context.sender.institution, line.policy);
    if (!policy) return Code::policy_unknown;
    if (content.died_on) {
      TRY_CODE(record_death(context, *policy, line, *content.died_on));
    } else {
      TRY_CODE(end_policy(context, *policy, line));
      forget_end_by_death(context, line.policy);
    }
  }
  context.emit(PoliciesEnded{
      {}, context.sender.institution, static_cast<std::uint32_t>(content.lines.size())});
  return Code::applied;
}

Code set_balances(OperationContext& context, const PoliciesSetBalances& content) {
  TRY_CODE(require_insurer(context));
  if (!has_officer(context)) return Code::officer_signature_needed;
  for (const BalanceLine& line : content.lines) TRY_CODE(set_balance(context, line));
  context.emit(BalancesSet{
      {}, context.sender.institution, static_cast<std::uint32_t>(content.lines.size())});
  return Code::applied;
}

}  // namespace baolian::contracts
