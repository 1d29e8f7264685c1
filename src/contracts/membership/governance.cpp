#include "contracts/membership/governance.h"

#include <algorithm>
#include <set>

#include "contracts/membership/evaluators.h"
#include "contracts/membership/membership.h"
#include "contracts/membership/proposal_guards.h"
#include "contracts/membership/proposal_rows.h"
#include "core/seeded_bug.h"

namespace baolian::contracts {
namespace {

using ledger::Role;

bool has(const std::vector<InstitutionId>& sorted, const InstitutionId& id) {
  return std::binary_search(sorted.begin(), sorted.end(), id);
}

void insert(std::vector<InstitutionId>& sorted, const InstitutionId& id) {
  sorted.insert(std::lower_bound(sorted.begin(), sorted.end(), id), id);
}

/// Approvals of institutions that may vote now. One that lost its validator does not count.
std::size_t count_valid(const std::vector<InstitutionId>& votes,
                        const std::vector<InstitutionId>& voters) {
  return static_cast<std::size_t>(
      std::ranges::count_if(votes, [&](const InstitutionId& id) { return has(voters, id); }));
}

/// The set of validators may have changed since the proposal: then other institutions would decide
/// than those who were asked.
Code check_open(const OperationContext& context, const ProposalState& proposal) {
  if (proposal.outcome != ProposalOutcome::open) return Code::proposal_closed;
  const bool has_ended = context.now() > proposal.expires_at ||
                         has_other_voters(context.state, context.block.epoch, proposal);
  return has_ended ? Code::proposal_expired : Code::applied;
}

void close(OperationContext& context, const ProposalId& id, ProposalState& proposal,
           ProposalOutcome outcome) {
  proposal.outcome = outcome;
  context.emit(ProposalClosed{{}, id, outcome});
}

/// As apply_changes(), with all that the protocol version adds.
Code apply_all(const OperationContext& context, ledger::StateOverlay& trial,
               const GovernanceChanges& changes, const PseudonymChange& pseudonyms,
               std::vector<ledger::Event>& events) {
  const Rules rules = context.rules();
  if (changes.admits_many()) TRY_CODE(guard_admission(context.block.epoch, changes, pseudonyms));
  if (rules.guards_proposals) TRY_CODE(guard_changes(trial, changes));
  const Code code = apply_changes(context.block, trial, changes, events);
  if (code != Code::applied && code != Code::change_pending) return code;
  if (rules.has_evaluators) TRY_CODE(change_evaluators(trial, pseudonyms));
  return code == Code::applied && rules.guards_proposals ? guard_voters(context.block, trial)
                                                         : code;
}

/// Limits what one institution can put into the state without the votes of others: its oldest
/// proposal that came to nothing makes room for the new one.
Code admit_proposal(OperationContext& context, const ProposalId& id) {
  Bytes key = keys::proposals_of(context.sender.institution);
  const auto before = context.state.read_as<RecentProposals>(key).value_or(RecentProposals{});
  RecentProposals recent;
  std::vector<ProposalId> ended;
  for (const ProposalId& earlier : before.proposals) {
    const auto proposal = find_proposal(context.state, earlier);
    ASSERT(proposal.has_value());
    const ProposalOutcome outcome = proposal->outcome;
    if (outcome == ProposalOutcome::approved || outcome == ProposalOutcome::applied) continue;
    const bool has_ended = check_open(context, *proposal) != Code::applied;
    if (has_ended && proposal->changes.admits_many()) {  // too large to keep
      erase_proposal(context.state, earlier);
      continue;
    }
    recent.proposals.push_back(earlier);
    if (has_ended) ended.push_back(earlier);
  }
  if (recent.proposals.size() - ended.size() >= kOpenProposalsMax) return Code::too_many_proposals;
  if (recent.proposals.size() == kRecentProposalsMax) {
    erase_proposal(context.state, ended.front());
    std::erase(recent.proposals, ended.front());
  }
  recent.proposals.push_back(id);
  context.state.write_as(std::move(key), recent);
  return Code::applied;
}

/// Applies a proposal with enough approvals, or lets it wait for the pending change of epoch.
Code carry_out(OperationContext& context, const ProposalId& id, ProposalState& proposal) {
  ledger::StateOverlay trial = ledger::StateOverlay::over(context.state);
  std::vector<ledger::Event> events;
  const Code code = apply_all(context, trial, proposal.changes, proposal.pseudonyms, events);
  if (code == Code::change_pending && proposal.outcome == ProposalOutcome::open) {
    close(context, id, proposal, ProposalOutcome::approved);
    return Code::applied;
  }
  if (code != Code::applied) return code;
  trial.move_to(context.state);
  for (ledger::Event& event : events) context.events.push_back(std::move(event));
  close(context, id, proposal, ProposalOutcome::applied);
  return Code::applied;
}

/// Counts the votes after a new one, and closes the proposal if they decide it.
Code count_votes(OperationContext& context, const ProposalId& id, ProposalState& proposal,
                 const std::vector<InstitutionId>& voters, bool approves) {
  std::size_t approvals = count_valid(proposal.approvals, voters);
  if (seeded_bug(Bug::gov_second_vote_counts)) approvals *= 2;
  const std::size_t rejections = count_valid(proposal.rejections, voters);
  context.emit(Voted{{},
                     id,
                     context.sender.institution,
                     approves,
                     static_cast<std::uint16_t>(approvals),
                     static_cast<std::uint16_t>(voters.size())});
  if (is_enough(context.block.epoch, approvals, voters.size())) {
    return carry_out(context, id, proposal);
  }
  if (!is_enough(context.block.epoch, voters.size() - rejections, voters.size())) {
    close(context, id, proposal, ProposalOutcome::rejected);
  }
  return Code::applied;
}

/// Without the changes that lie in parts. An operation that is refused must not cost their reading.
std::optional<ProposalState> find_proposal_row(const OperationContext& context,
                                               const ProposalId& id) {
  return context.state.read_as<ProposalState>(keys::proposal(id));
}

Code vote(OperationContext& context, const ProposalId& id, bool approves) {
  TRY_CODE(require_role(context, {Role::security_admin}));
  auto proposal = find_proposal_row(context, id);
  if (!proposal) return Code::proposal_unknown;
  TRY_CODE(check_open(context, *proposal));
  const auto voters = voting_institutions(context.block, context.state);
  const InstitutionId& own = context.sender.institution;
  if (!has(voters, own)) return Code::no_vote;
  if (has(proposal->approvals, own) || has(proposal->rejections, own)) return Code::already_voted;
  proposal = find_proposal(context.state, id);
  if (!proposal) return Code::proposal_unknown;
  insert(approves ? proposal->approvals : proposal->rejections, own);
  TRY_CODE(count_votes(context, id, *proposal, voters, approves));
  write_proposal(context.state, id, *proposal);
  return Code::applied;
}

}  // namespace

std::vector<InstitutionId> voting_institutions(const BlockContext& block,
                                               const ledger::StateReader& state) {
  std::vector<InstitutionId> out;
  for (const PublicKey& validator : block.epoch.validators) {
    const auto node = ledger::read_as<NodeState>(state, keys::node(validator));
    // One proposal can name a validator twice, for example to observe and to be removed. Its row is
    // then gone before its epoch ends, and its institution has no vote for it.
    ASSERT(node || !seeded_bug(Bug::contract_vote_needs_node));
    if (!node) continue;
    if (may_act(standing_of(state, node->institution))) out.push_back(node->institution);
  }
  std::sort(out.begin(), out.end());
  out.erase(std::unique(out.begin(), out.end()), out.end());
  return out;
}

std::optional<std::size_t> count_signers(const OperationContext& context, const Hash& body,
                                         const std::vector<AdministratorSignature>& signatures,
                                         const std::vector<InstitutionId>& voters) {
  const BlockContext& block = context.block;
  std::set<InstitutionId> signers;
  for (const AdministratorSignature& one : signatures) {
    const auto member = find_member(context.state, one.key);
    const bool may_sign = member && member->has(Role::security_admin) &&
                          is_key_valid(block, context.state, *member) &&
                          has(voters, member->institution);
    const bool is_signed = may_sign && block.verifier.verify_object(
                                           one.key, crypto::ObjectType::governance, block.chain_id,
                                           block.epoch.epoch, body, one.signature);
    if (!is_signed) return std::nullopt;
    signers.insert(member->institution);
  }
  return signers.size();
}

bool is_enough(const crypto::EpochRecord& epoch, std::size_t approvals, std::size_t voters) {
  if (seeded_bug(Bug::gov_simple_majority)) return 2 * approvals > voters;
  const std::uint64_t percent = parameter(epoch, ParameterId::approval_percent);
  return 3 * approvals > 2 * voters && 100 * approvals >= percent * voters;
}

bool has_other_voters(const ledger::StateReader& state, const crypto::EpochRecord& epoch,
                      const ProposalState& proposal) {
  const auto governance = ledger::read_as<GovernanceState>(state, keys::governance());
  ASSERT(governance.has_value());
  if (governance->validators_since <= epoch.epoch) {
    return governance->validators_since > proposal.validators_since;
  }
  if (!Rules{epoch.protocol_version}.guards_proposals) return false;
  // A pending change has replaced the number of the last one that took effect.
  for (Epoch at = proposal.validators_since; at < epoch.epoch; at = at.next()) {
    const auto earlier = ledger::read_as<crypto::EpochRecord>(state, keys::epoch(at));
    if (earlier && earlier->validators != epoch.validators) return true;
  }
  return false;
}

Code propose_changes(OperationContext& context, const MembershipPropose& content) {
  TRY_CODE(require_role(context, {Role::security_admin}));
  if (content.changes == GovernanceChanges{} && !has_added_field(content)) {
    return Code::change_empty;
  }
  if (!content.changes.admits_many() && encode(content.changes).size() > kChangesBytesMax) {
    return Code::proposal_too_large;
  }
  {
    // Voters should not be asked about changes that cannot be made.
    ledger::StateOverlay trial = ledger::StateOverlay::over(context.state);
    std::vector<ledger::Event> events;
    const Code code = apply_all(context, trial, content.changes, content.pseudonyms, events);
    if (code != Code::applied && code != Code::change_pending) return code;
  }
  const auto governance = context.state.read_as<GovernanceState>(keys::governance());
  ASSERT(governance.has_value());
  ProposalState proposal;
  proposal.by = context.sender.institution;
  proposal.member = context.sender.member.id;
  proposal.reason = content.reason;
  proposal.changes = content.changes;
  proposal.pseudonyms = content.pseudonyms;
  proposal.proposed_at = context.now();
  proposal.expires_at = context.now() + kProposalLifeMs;
  proposal.validators_since = std::min(governance->validators_since, context.block.epoch.epoch);
  const auto id = id_cast<ProposalId>(
      contract_id(OperationKind::membership_propose, context.tx_id, context.op_index, 0));
  if (context.rules().guards_proposals) TRY_CODE(admit_proposal(context, id));
  context.emit(Proposed{{}, id, proposal.by, proposal.expires_at});
  const auto voters = voting_institutions(context.block, context.state);
  if (has(voters, proposal.by)) {
    proposal.approvals = {proposal.by};
    TRY_CODE(count_votes(context, id, proposal, voters, true));
  }
  write_proposal(context.state, id, proposal);
  return Code::applied;
}

Code approve_proposal(OperationContext& context, const MembershipApprove& content) {
  return vote(context, content.proposal, true);
}

Code reject_proposal(OperationContext& context, const MembershipReject& content) {
  return vote(context, content.proposal, false);
}

Code withdraw_proposal(OperationContext& context, const MembershipWithdraw& content) {
  TRY_CODE(require_role(context, {Role::security_admin}));
  auto proposal = find_proposal_row(context, content.proposal);
  if (!proposal) return Code::proposal_unknown;
  if (proposal->by != context.sender.institution) return Code::proposal_not_yours;
  TRY_CODE(check_open(context, *proposal));
  close(context, content.proposal, *proposal, ProposalOutcome::withdrawn);
  write_proposal(context.state, content.proposal, *proposal);
  return Code::applied;
}

Code apply_proposal(OperationContext& context, const MembershipApply& content) {
  TRY_CODE(require_role(context, {Role::security_admin, Role::agent}));
  auto proposal = find_proposal_row(context, content.proposal);
  if (!proposal) return Code::proposal_unknown;
  const bool may_apply =
      proposal->outcome == ProposalOutcome::approved ||
      (seeded_bug(Bug::gov_apply_without_approval) && proposal->outcome == ProposalOutcome::open);
  if (!may_apply) return Code::proposal_not_approved;
  proposal = find_proposal(context.state, content.proposal);
  if (!proposal) return Code::proposal_unknown;
  const Code code = carry_out(context, content.proposal, *proposal);
  if (code == Code::change_pending) return code;
  // A change before this one made it impossible. It ends, so that the proposals behind it go on.
  if (code != Code::applied) close(context, content.proposal, *proposal, ProposalOutcome::failed);
  write_proposal(context.state, content.proposal, *proposal);
  return Code::applied;
}

}  // namespace baolian::contracts
