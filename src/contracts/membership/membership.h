/// Members and institutions: which of them may send, cosign and keep a vault.
#pragma once

#include <initializer_list>
#include <optional>

#include "contracts/context.h"
#include "contracts/membership/governance_state.h"
#include "contracts/state.h"

namespace baolian::contracts {

std::optional<MemberState> find_member(const ledger::StateReader& state, const PublicKey& key);
std::optional<MemberState> find_member(const ledger::StateReader& state,
                                       const InstitutionId& institution, const MemberId& member);
/// Whether the key of this row may sign in this block.
bool is_key_valid(const BlockContext& block, const ledger::StateReader& state,
                  const MemberState& of_key);

/// What the institution may do; active if the state has no other row.
Standing standing_of(const ledger::StateReader& state, const InstitutionId& id);
/// Whether members of an institution with this standing may sign.
inline bool may_act(Standing standing) {
  return standing == Standing::active || standing == Standing::leaving;
}

/// Checks that the sender has one of these roles. Returns: applied or role_not_allowed.
Code require_role(const OperationContext& context, std::initializer_list<ledger::Role> roles);
/// Checks that the sender's institution is of one of these kinds. Returns: applied or
/// institution_kind_not_allowed.
Code require_kind(const OperationContext& context,
                  std::initializer_list<ledger::InstitutionKind> kinds);

/// The institution's member with this id if it is valid and has role vault, else null.
const MemberState* find_vault(const OperationContext& context, const InstitutionId& institution,
                              const MemberId& vault);
/// Checks the vault, and that `journal` equals the committed one. Returns: applied, vault_unknown
/// or journal_mismatch.
Code check_vault(const OperationContext& context, const InstitutionId& institution,
                 const MemberId& vault, const Journal& journal);

/// Checks the operation's cosignatures and adds the cosigners to the context. Marks the nonces of
/// originators as used.
Code check_cosignatures(OperationContext& context);

/// Whether the member is a person of role claims_adjuster. Only such a member may decide a claim in
/// review.
bool is_adjuster(const MemberState& member);

/// Whether the member may be the second person who signs a request based on a legal order.
bool may_approve_order(const MemberState& member);
/// Whether the member is a regulator's program that can open escrows. It may countersign in place
/// of a reporter that does not answer.
bool is_escrow_agent(const MemberState& member, const InstitutionState& institution);

/// Whether this chain accepts attestors of the institution.
bool may_attest(const OperationContext& context, const InstitutionState& institution);

struct AttestorRef {
  InstitutionId institution;
  bool is_bureau = false;  ///< of kind medical_insurance
  bool is_person = false;  ///< a person, not a program
};
/// All attestors of this operation: the sender if it is one, then the cosigners.
std::vector<AttestorRef> attestors_of(const OperationContext& context);

}  // namespace baolian::contracts
