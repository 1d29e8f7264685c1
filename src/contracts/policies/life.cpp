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

void store_end(OperationContext& context, PolicyState policy, const EndLine& line) {
  if (context.rules().keeps_policy_ends) {
    context.state.write_as(
        keys::policy_end(line.policy, policy.to_day),
        PolicyEndState{{}, context.now(), policy.to_day, policy.phase, policy.life.ended_at});
  }
  policy.life.ended_at = context.now();
  if (line.last_day >= policy.from_day) {
    context.state.erase(keys::subject_policy(policy.subject, policy.to_day, line.policy));
    context.state.write_as(keys::subject_policy(policy.subject, line.last_day, line.policy),
                           Marker{});
    policy.to_day = line.last_day;
  } else {
    if (is_counted(context, policy)) {
      count_persons(context, policy.product, policy.product_version, {policy.premium_class, 0, 1});
    }
    policy.phase = policy.life.debited_by ? PolicyPhase::refund_due : PolicyPhase::lapsed;
  }
  context.state.write_as(keys::policy(line.policy), policy);
}

/// A death is recorded also if it shortens no cover, so that no other insurer pays the person.
Code record_death(OperationContext& context, const PolicyState& policy, const EndLine& line,
                  std::uint32_t died_on) {
  if (!has_officer(context) || !context.person_keys.empty()) return Code::officer_signature_needed;
  const bool must_end = died_on > 0 && policy.holds_its_days() && died_on < policy.to_day;
  const std::uint32_t last_day =
      policy.phase == PolicyPhase::pending ? std::min(died_on, policy.from_day - 1) : died_on;
  if (died_on > context.today() || line.last_day != (must_end ? last_day : policy.to_day))
    return Code::last_day_wrong;
  const Bytes key = keys::policy_death(line.policy);
  const auto known = ledger::read_as<PolicyDeathState>(context.state, key);
  PolicyDeathState row = known.value_or(PolicyDeathState{});
  // A new time would undo the answers of other insurers' adjusters.
  if (row.died_on != died_on || died_on == 0) row.recorded_at = context.now();
  row.died_on = died_on;
  if (must_end) row.earlier_last_day = std::max(row.earlier_last_day, policy.to_day);
  context.state.write_as(key, row);
  return Code::applied;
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
      if (line.last_day == policy->to_day) continue;
    }
    TRY_CODE(check_end(context, *policy, line));
    store_end(context, *policy, line);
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
