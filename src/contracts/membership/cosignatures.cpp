/// Checks cosignatures: the signature, the validity of the member, and the capacity.
#include <algorithm>

#include "contracts/membership/membership.h"

namespace baolian::contracts {
namespace {

using ledger::Capacity;
using ledger::Cosignature;

/// Whether the operation accepts cosignatures of this capacity. Others are refused.
bool takes(const OperationContext& context, Capacity capacity) {
  const auto kind = static_cast<OperationKind>(context.operation.kind);
  switch (kind) {
    case OperationKind::consent_give:
    case OperationKind::consent_confirm:
    case OperationKind::consent_register_key:
      return capacity == Capacity::attestor || capacity == Capacity::person;
    case OperationKind::consent_revoke:
    case OperationKind::claims_withdraw:
    case OperationKind::claims_request_review:
      if (capacity == Capacity::originator) return context.rules().employees_sign;
      return capacity == Capacity::attestor || capacity == Capacity::person;
    case OperationKind::policies_end:
      return capacity == Capacity::attestor || capacity == Capacity::person;
    case OperationKind::product_register:
      return capacity == Capacity::countersigner && context.rules().manages_policies;
    case OperationKind::policies_enrol:
    case OperationKind::policies_set_balances:
      return capacity == Capacity::attestor;
    case OperationKind::claims_decide:
      return capacity == Capacity::countersigner || capacity == Capacity::second_approver;
    case OperationKind::records_request:
      // Two persons sign a request that is based on a legal order.
      if (capacity == Capacity::second_approver) return context.rules().has_legal_orders;
      return capacity == Capacity::originator;
    case OperationKind::records_read:
    case OperationKind::records_list:
    case OperationKind::records_export:
    case OperationKind::records_erase:
      return capacity == Capacity::originator;
    case OperationKind::records_deposit:
    case OperationKind::claims_amend:
      return capacity == Capacity::countersigner;
    case OperationKind::claims_report:
      return capacity == Capacity::countersigner && context.rules().has_settlement;
    case OperationKind::accounts_settle:
      return capacity == Capacity::countersigner || capacity == Capacity::originator;
    default:
      return false;
  }
}

Code use_originator_nonce(OperationContext& context, const Cosignature& cosignature) {
  Bytes key = keys::nonce(cosignature.key);
  auto window = context.state.read_as<NonceWindow>(key).value_or(NonceWindow{});
  switch (window.ask(cosignature.nonce)) {
    case NonceWindow::Answer::used:
      return Code::originator_nonce_used;
    case NonceWindow::Answer::too_old:
      return Code::originator_nonce_too_old;
    case NonceWindow::Answer::fresh:
      break;
  }
  window.use(cosignature.nonce);
  context.state.write_as(std::move(key), window);
  return Code::applied;
}

bool is_duplicate(const OperationContext& context, const Cosignature& cosignature) {
  if (cosignature.key == context.sender_key) return true;
  if (std::ranges::contains(context.person_keys, cosignature.key)) {
    return true;
  }
  return std::ranges::any_of(context.cosigners, [&](const Cosigner& c) {
    const bool second_originator =
        c.capacity == Capacity::originator && cosignature.capacity == Capacity::originator;
    return c.key == cosignature.key || second_originator;
  });
}

/// With any key: after a rotation, the old and the new one are both valid for a while.
bool has_member_signed(const OperationContext& context, const MemberState& member) {
  const auto is_it = [&](const MemberState& other) {
    return other.institution == member.institution && other.member.id == member.member.id;
  };
  return is_it(context.sender) || std::ranges::any_of(context.cosigners, is_it, &Cosigner::member);
}

/// Whether the member's roles allow this capacity. For countersigners and attestors the rule of the
/// operation also checks the institution.
Code check_role(const OperationContext& context, Capacity capacity, const MemberState& member,
                const InstitutionState& institution) {
  switch (capacity) {
    case Capacity::originator:
    case Capacity::person:
      return Code::applied;
    case Capacity::attestor:
      return member.has(ledger::Role::attestor) && may_attest(context, institution)
                 ? Code::applied
                 : Code::cosigner_not_attestor;
    case Capacity::countersigner:
      if (context.operation.kind == static_cast<std::uint16_t>(OperationKind::product_register)) {
        return member.has(ledger::Role::data_officer) || member.has(ledger::Role::compliance)
                   ? Code::applied
                   : Code::cosigner_role;
      }
      return member.has(ledger::Role::gateway) || member.has(ledger::Role::agent)
                 ? Code::applied
                 : Code::cosigner_role;
    case Capacity::second_approver: {
      const bool is_request =
          context.operation.kind == static_cast<std::uint16_t>(OperationKind::records_request);
      const bool may_approve = is_request ? may_approve_order(member) : is_adjuster(member);
      return may_approve && member.institution == context.sender.institution ? Code::applied
                                                                             : Code::cosigner_role;
    }
  }
  return Code::cosigner_role;
}

bool is_valid(const OperationContext& context, const Cosignature& cosignature) {
  return ledger::check_cosignature(context.operation, cosignature, context.sender.institution,
                                   context.block.chain_id, context.block.verifier);
}

Code check_one(OperationContext& context, const Cosignature& cosignature) {
  if (!takes(context, cosignature.capacity)) return Code::cosignature_unexpected;
  if (is_duplicate(context, cosignature)) return Code::cosignature_duplicate;
  if (cosignature.not_after < context.now()) return Code::cosignature_expired;
  const bool is_originator = cosignature.capacity == Capacity::originator;
  if (!is_originator && cosignature.nonce != Nonce{}) return Code::cosignature_nonce;

  if (cosignature.capacity == Capacity::person) {
    if (!is_valid(context, cosignature)) return Code::cosignature_invalid;
    context.person_keys.push_back(cosignature.key);
    return Code::applied;
  }

  auto member = find_member(context.state, cosignature.key);
  if (!member) return Code::cosigner_unknown;
  if (context.rules().counts_signers_by_member && has_member_signed(context, *member)) {
    return Code::cosignature_duplicate;
  }
  const bool is_suspended =
      context.rules().has_governance && !may_act(standing_of(context.state, member->institution));
  if (!is_key_valid(context.block, context.state, *member) || is_suspended) {
    return Code::cosigner_not_valid;
  }
  auto institution = find_institution(context.state, member->institution);
  ASSERT(institution.has_value());
  TRY_CODE(check_role(context, cosignature.capacity, *member, *institution));
  if (!is_valid(context, cosignature)) return Code::cosignature_invalid;
  if (is_originator) TRY_CODE(use_originator_nonce(context, cosignature));
  context.cosigners.push_back(
      {cosignature.capacity, cosignature.key, std::move(*member), std::move(*institution)});
  return Code::applied;
}

}  // namespace

Code check_cosignatures(OperationContext& context) {
  for (const Cosignature& cosignature : context.operation.cosignatures) {
    TRY_CODE(check_one(context, cosignature));
  }
  return Code::applied;
}

}  // namespace baolian::contracts
