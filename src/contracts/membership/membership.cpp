#include "contracts/membership/membership.h"

#include <algorithm>

#include "contracts/membership/governance.h"

namespace baolian::contracts {

using ledger::Capacity;
using ledger::InstitutionKind;
using ledger::Role;

bool InstitutionState::is(InstitutionKind kind) const { return std::ranges::contains(kinds, kind); }

bool MemberState::has(Role role) const { return std::ranges::contains(member.roles, role); }

std::optional<MemberState> find_member(const ledger::StateReader& state, const PublicKey& key) {
  return ledger::read_as<MemberState>(state, keys::member(key));
}

std::optional<MemberState> find_member(const ledger::StateReader& state,
                                       const InstitutionId& institution, const MemberId& member) {
  const auto key = ledger::read_as<MemberKey>(state, keys::member_id(institution, member));
  if (!key) return std::nullopt;
  return find_member(state, key->signing_key);
}

bool is_key_valid(const BlockContext& block, const ledger::StateReader& state,
                  const MemberState& of_key) {
  if (!of_key.is_valid_at(block.time)) return false;
  const bool may_be_replaced = of_key.member.valid_to <= block.time + kOldKeyMs;
  if (!may_be_replaced || !Rules{block.epoch.protocol_version}.suspension_ends_old_keys)
    return true;
  const auto present = find_member(state, of_key.institution, of_key.member.id);
  return present && present->is_valid_at(block.time);
}

Standing standing_of(const ledger::StateReader& state, const InstitutionId& id) {
  const auto row = ledger::read_as<StandingState>(state, keys::institution_standing(id));
  return row ? row->standing : Standing::active;
}

Code require_role(const OperationContext& context, std::initializer_list<Role> roles) {
  const bool has_one =
      std::ranges::any_of(roles, [&](Role role) { return context.sender.has(role); });
  return has_one ? Code::applied : Code::role_not_allowed;
}

Code require_kind(const OperationContext& context, std::initializer_list<InstitutionKind> kinds) {
  const bool is_one = std::ranges::any_of(
      kinds, [&](InstitutionKind kind) { return context.sender_institution.is(kind); });
  return is_one ? Code::applied : Code::institution_kind_not_allowed;
}

const MemberState* find_vault(const OperationContext& context, const InstitutionId& institution,
                              const MemberId& vault) {
  const MemberState* const member = context.roster.find(context.state, institution, vault);
  const bool is_one = member != nullptr && member->has(Role::vault);
  // The sender's own institution was checked with the transaction.
  const bool may_be_suspended =
      context.rules().has_governance && institution != context.sender.institution;
  if (may_be_suspended && !may_act(standing_of(context.state, institution))) return nullptr;
  return is_one && member->is_valid_at(context.now()) ? member : nullptr;
}

Code check_vault(const OperationContext& context, const InstitutionId& institution,
                 const MemberId& vault, const Journal& journal) {
  if (find_vault(context, institution, vault) == nullptr) return Code::vault_unknown;
  const auto committed = context.state.read_as<Journal>(keys::journal(institution, vault));
  return committed.value_or(Journal{}) == journal ? Code::applied : Code::journal_mismatch;
}

bool is_adjuster(const MemberState& member) {
  return member.member.kind == ledger::MemberKind::person && member.has(Role::claims_adjuster);
}

bool may_approve_order(const MemberState& member) {
  return member.member.kind == ledger::MemberKind::person &&
         (member.has(Role::lawful_access) || member.has(Role::compliance) ||
          member.has(Role::auditor));
}

bool is_escrow_agent(const MemberState& member, const InstitutionState& institution) {
  return member.member.kind == ledger::MemberKind::system && member.has(Role::escrow_reader) &&
         institution.is(InstitutionKind::regulator);
}

bool may_attest(const OperationContext& context, const InstitutionState& institution) {
  std::vector<InstitutionKind> attesting = context.block.genesis.attestor_kinds;
  if (context.rules().has_governance) {
    const auto rules = context.state.read_as<ChainRules>(keys::rules());
    ASSERT(rules.has_value());
    attesting = rules->attestor_kinds;
  }
  return std::ranges::any_of(attesting, [&](InstitutionKind kind) { return institution.is(kind); });
}

std::vector<AttestorRef> attestors_of(const OperationContext& context) {
  std::vector<AttestorRef> out;
  if (context.sender.has(Role::attestor) && may_attest(context, context.sender_institution)) {
    out.push_back({context.sender.institution,
                   context.sender_institution.is(InstitutionKind::medical_insurance),
                   context.sender.member.kind == ledger::MemberKind::person});
  }
  for (const Cosigner& cosigner : context.cosigners) {
    if (cosigner.capacity != Capacity::attestor) continue;
    out.push_back({cosigner.member.institution,
                   cosigner.institution.is(InstitutionKind::medical_insurance),
                   cosigner.member.member.kind == ledger::MemberKind::person});
  }
  return out;
}

}  // namespace baolian::contracts
