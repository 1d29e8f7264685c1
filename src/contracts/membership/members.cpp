/// Members of an institution, as its own security administrators change them.
#include <algorithm>

#include "contracts/membership/governance.h"
#include "contracts/membership/membership.h"

namespace baolian::contracts {
namespace {

using ledger::Role;

/// The genesis' rules for a member, which need the person who is responsible for a program.
bool is_valid(const OperationContext& context, const ledger::Member& member) {
  ledger::Institution probe;
  probe.id = context.sender.institution;
  probe.name = context.sender_institution.name;
  probe.kinds = context.sender_institution.kinds;
  probe.members = {member};
  if (member.kind == ledger::MemberKind::system) {
    const auto person = find_member(context.state, probe.id, member.responsible);
    if (!person || !person->is_valid_at(context.now())) return false;
    probe.members.push_back(person->member);
  }
  return !member.roles.empty() &&
         ledger::check_institution(probe, context.block.genesis.signature_algorithm).has_value();
}

bool combines_administrators(const ledger::Member& member) {
  return std::ranges::count_if(member.roles, [](Role role) {
           return role == Role::system_admin || role == Role::security_admin ||
                  role == Role::audit_admin;
         }) > 1;
}

Code count_enrolled_member(OperationContext& context) {
  Bytes key = keys::members_enrolled(context.sender.institution);
  auto enrolled = context.state.read_as<MembersEnrolled>(key).value_or(MembersEnrolled{});
  if (++enrolled.count > parameter(context.block.epoch, ParameterId::members_max)) {
    return Code::too_many_members;
  }
  context.state.write_as(std::move(key), enrolled);
  return Code::applied;
}

}  // namespace

bool is_key_taken(const ledger::StateReader& state, const PublicKey& key) {
  return state.read(keys::member(key)) || state.read(keys::node(key)) ||
         state.read(keys::person_key_used(key));
}

Code enrol_member(OperationContext& context, const MembershipEnrolMember& content) {
  TRY_CODE(require_role(context, {Role::security_admin}));
  const ledger::Member& member = content.member;
  const InstitutionId& own = context.sender.institution;
  if (context.state.read(keys::member_id(own, member.id))) return Code::member_exists;
  if (is_key_taken(context.state, member.signing_key)) return Code::key_taken;
  if (combines_administrators(member)) return Code::administrator_roles;
  if (!is_valid(context, member) || member.valid_to <= context.now()) return Code::change_invalid;
  if (context.rules().limits_members) TRY_CODE(count_enrolled_member(context));
  context.state.write_as(keys::member(member.signing_key), MemberState{{}, own, member});
  context.state.write_as(keys::member_id(own, member.id), MemberKey{{}, member.signing_key});
  context.emit(MemberChanged{{}, own, member.id, MemberChangeKind::enrolled, {}});
  return Code::applied;
}

Code suspend_member(OperationContext& context, const MembershipSuspendMember& content) {
  TRY_CODE(require_role(context, {Role::security_admin}));
  const InstitutionId& own = context.sender.institution;
  auto member = find_member(context.state, own, content.member);
  if (!member || member->member.valid_to <= context.now()) return Code::member_unknown;
  if (member->has(Role::security_admin) &&
      !context.security_admins.has_other(context.state, own, content.member, context.now())) {
    return Code::last_security_admin;
  }
  member->member.valid_to = context.now();
  context.state.write_as(keys::member(member->member.signing_key), *member);
  context.emit(MemberChanged{{}, own, content.member, MemberChangeKind::suspended, context.now()});
  return Code::applied;
}

Code replace_member_keys(ledger::StateOverlay& state, const MemberKeyChange& change,
                         TimeMs old_key_until, std::vector<ledger::Event>& events) {
  auto member = find_member(state, change.institution, change.member);
  if (!member) return Code::member_unknown;
  if (is_key_taken(state, change.signing_key)) return Code::key_taken;
  const bool has_algorithms = crypto::algorithm_of(change.signing_key) ==
                                  crypto::algorithm_of(member->member.signing_key) &&
                              crypto::algorithm_of(change.encryption_key) ==
                                  crypto::algorithm_of(member->member.encryption_key);
  if (!has_algorithms) return Code::change_invalid;
  MemberState old = *member;
  old.member.valid_to = std::min(old.member.valid_to, old_key_until);
  state.write_as(keys::member(old.member.signing_key), old);
  member->member.signing_key = change.signing_key;
  member->member.encryption_key = change.encryption_key;
  state.write_as(keys::member(change.signing_key), *member);
  state.write_as(keys::member_id(change.institution, change.member),
                 MemberKey{{}, change.signing_key});
  events.push_back(make_event(MemberChanged{
      {}, change.institution, change.member, MemberChangeKind::new_keys, old.member.valid_to}));
  return Code::applied;
}

Code rotate_member_key(OperationContext& context, const MembershipRotateKey& content) {
  TRY_CODE(require_role(context, {Role::security_admin}));
  const TimeMs until = content.stolen ? context.now() : context.now() + kOldKeyMs;
  return replace_member_keys(
      context.state,
      {context.sender.institution, content.member, content.signing_key, content.encryption_key},
      until, context.events);
}

}  // namespace baolian::contracts
