/// Governance: votes of the institutions with a validator, and the changes that they decide. All of
/// it belongs to protocol version 2 (docs/spec/contracts.md, "Membership").
#pragma once

#include <optional>
#include <vector>

#include "contracts/context.h"
#include "contracts/membership/governance_state.h"

namespace baolian::contracts {

/// Limits of one proposal, so that its effect on the state is bounded.
inline constexpr std::size_t kMembersAddedMax = 64;
inline constexpr std::size_t kChangesBytesMax = 48 * 1024;
inline constexpr std::size_t kAdmissionBytesMax = 224 * 1024;  ///< with several institutions
inline constexpr std::uint64_t kProposalLifeMs = 14ULL * 24 * 3'600'000;
/// A replaced signing key stays valid for this time.
inline constexpr std::uint64_t kOldKeyMs = 10ULL * 60'000;
/// A node counts as synced if it is at most this many blocks behind.
inline constexpr std::uint64_t kSyncedLagMax = 64;

/// Whether the validators have changed between the proposal and this epoch. That ends it.
bool has_other_voters(const ledger::StateReader& state, const crypto::EpochRecord& epoch,
                      const ProposalState& proposal);

Code propose_changes(OperationContext& context, const MembershipPropose& content);
Code approve_proposal(OperationContext& context, const MembershipApprove& content);
Code reject_proposal(OperationContext& context, const MembershipReject& content);
Code withdraw_proposal(OperationContext& context, const MembershipWithdraw& content);
Code apply_proposal(OperationContext& context, const MembershipApply& content);
Code report_synced_node(OperationContext& context, const MembershipNodeSynced& content);

Code enrol_member(OperationContext& context, const MembershipEnrolMember& content);
Code suspend_member(OperationContext& context, const MembershipSuspendMember& content);
Code rotate_member_key(OperationContext& context, const MembershipRotateKey& content);

/// The only operation of governance on a chain of version 1. Returns: Code::kind_reserved for
/// everything that is no switch signed by enough institutions, as version 1 has always answered.
Code switch_protocol_version(OperationContext& context);
/// What security administrators sign for it.
Hash version_switch_hash(const VersionSwitch& content);

/// membership.emergency. Returns: applied, plan_invalid or change_pending.
Code carry_out_emergency(OperationContext& context, const MembershipEmergency& content);
/// What security administrators sign for it.
Hash emergency_plan_hash(const EmergencyPlan& plan);
/// n - Q + 1: with fewer survivors, an acknowledged block may be on none of them.
std::size_t survivors_min(const crypto::EpochRecord& epoch);

/// Institutions that may vote now, ascending: those with a validator, unless they are suspended.
std::vector<InstitutionId> voting_institutions(const BlockContext& block,
                                               const ledger::StateReader& state);
/// How many of the voters (ascending) had a security administrator sign `body`. nullopt: a
/// signature does not count.
std::optional<std::size_t> count_signers(const OperationContext& context, const Hash& body,
                                         const std::vector<AdministratorSignature>& signatures,
                                         const std::vector<InstitutionId>& voters);
/// Whether so many approvals suffice: more than two thirds, and what the chain's parameter
/// approval_percent requires.
bool is_enough(const crypto::EpochRecord& epoch, std::size_t approvals, std::size_t voters);

/// Checks the changes and writes them. Writes nothing useful if it does not return Code::applied:
/// call it on an overlay of its own. Returns: Code::change_pending if the changes need a new epoch
/// while another one is fixed and has not begun.
Code apply_changes(const BlockContext& block, ledger::StateOverlay& state,
                   const GovernanceChanges& changes, std::vector<ledger::Event>& events);

EpochFixed epoch_fixed(const crypto::EpochRecord& next);
/// Fixes the next epoch. Returns: applied, change_pending or no_validator_left.
Code fix_epoch(const BlockContext& block, ledger::StateOverlay& state, crypto::EpochRecord next,
               std::vector<ledger::Event>& events);

/// Replaces the keys of a member. The old signing key ends at `old_key_until`.
Code replace_member_keys(ledger::StateOverlay& state, const MemberKeyChange& change,
                         TimeMs old_key_until, std::vector<ledger::Event>& events);

/// Whether a member, a node or a person has this signing key.
bool is_key_taken(const ledger::StateReader& state, const PublicKey& key);
/// Writes an institution with its members. Its nodes are not written.
void write_institution(ledger::StateOverlay& state, const ledger::Institution& institution);

}  // namespace baolian::contracts
