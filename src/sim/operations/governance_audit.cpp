#include "sim/operations/governance_audit.h"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "contracts/events.h"
#include "contracts/membership/governance.h"
#include "contracts/membership/membership.h"
#include "contracts/membership/network.h"
#include "contracts/operations.h"

namespace baolian::sim {
namespace {

using contracts::OperationKind;

struct CountedProposal {
  contracts::GovernanceChanges changes;
  std::set<InstitutionId> approvals;
  Epoch epoch;  ///< in which it was proposed
  bool is_carried_out = false;
};

/// Replays the votes of a chain on sets of institutions and nodes.
class VoteCount {
 public:
  explicit VoteCount(const ledger::Chain& chain) : chain_(chain) {
    for (const ledger::Institution& one : ledger::first_members(chain.genesis()).institutions()) {
      for (const ledger::Node& node : one.nodes) owners_[node.consensus_key] = one.id;
      for (const ledger::Member& member : one.members) homes_[member.signing_key] = one.id;
    }
  }

  std::optional<std::string> run() {
    for (Height height{1}; height <= chain_.height(); ++height) {
      allowed_.clear();
      const auto block = chain_.block(height);
      if (!block) return "G1: a block is missing";
      for (const ledger::OperationLeaf& leaf : chain_.leaves(height)) take(leaf, height, *block);
      const auto fixed = chain_.epoch_fixed_at(height);
      if (fixed && !is_allowed(*fixed, height)) {
        return "G1: no vote allows the validators of epoch " + std::to_string(fixed->epoch.value) +
               ", fixed at height " + std::to_string(height.value);
      }
    }
    return check_nodes();
  }

 private:
  std::set<InstitutionId> voters(Height height) const {
    std::set<InstitutionId> out;
    for (const PublicKey& key : chain_.epoch_at(height).validators) out.insert(owners_.at(key));
    return out;
  }

  bool is_decided(const CountedProposal& proposal, Height height) const {
    const auto present = voters(height);
    const auto count = std::count_if(proposal.approvals.begin(), proposal.approvals.end(),
                                     [&](const InstitutionId& id) { return present.contains(id); });
    return 3 * static_cast<std::size_t>(count) > 2 * present.size();
  }

  void take(const ledger::OperationLeaf& leaf, Height height, const ledger::StoredBlock& block) {
    if (leaf.op_index == ledger::kWholeTransaction) return;
    const auto receipt = decode<ledger::Receipt>(leaf.receipt);
    const auto operation = decode<ledger::Operation>(leaf.operation);
    if (!receipt || receipt->status != ledger::ReceiptStatus::applied || !operation) return;
    const InstitutionId& sender = homes_.at(leaf.sender);
    switch (static_cast<OperationKind>(operation->kind)) {
      case OperationKind::membership_propose:
        return propose(leaf, *operation, sender, height, block);
      case OperationKind::membership_approve: {
        const auto content = decode<contracts::MembershipApprove>(operation->content);
        CountedProposal& proposal = proposals_[content->proposal];
        proposal.approvals.insert(sender);
        return carry_out_if_decided(proposal, height);
      }
      case OperationKind::membership_apply: {
        const auto content = decode<contracts::MembershipApply>(operation->content);
        return carry_out_if_decided(proposals_[content->proposal], height);
      }
      case OperationKind::membership_node_synced: {
        const auto content = decode<contracts::MembershipNodeSynced>(operation->content);
        if (!admitted_.contains(content->node) || owners_.at(content->node) != sender) return;
        auto next = chain_.epoch_at(height).validators;
        next.push_back(content->node);
        std::sort(next.begin(), next.end());
        allowed_.push_back(std::move(next));
        return;
      }
      case OperationKind::membership_emergency:
        return take_plan(*decode<contracts::MembershipEmergency>(operation->content), height);
      default:
        return;
    }
  }

  void take_plan(const contracts::MembershipEmergency& content, Height height) {
    std::set<InstitutionId> signers;
    for (const auto& one : content.signatures) signers.insert(homes_.at(one.key));
    const std::size_t count = chain_.epoch_at(height).validators.size();
    const std::size_t left = content.plan.validators.size();
    const std::size_t quorum = crypto::Quorum{count}.quorum(chain_.epoch_at(height).consensus_kind);
    const bool suffices = 3 * signers.size() > 2 * voters(height).size() && left + quorum > count;
    if (suffices) plan_ = {height, content.plan.validators};
  }

  void propose(const ledger::OperationLeaf& leaf, const ledger::Operation& operation,
               const InstitutionId& sender, Height height, const ledger::StoredBlock& block) {
    const auto content = decode<contracts::MembershipPropose>(operation.content);
    for (const Bytes& body : block.transactions) {
      if (ledger::tx_hash(body) != leaf.tx_hash) continue;
      const auto id = contracts::id_cast<ProposalId>(contracts::contract_id(
          OperationKind::membership_propose, ledger::tx_id_of_canonical(body), leaf.op_index, 0));
      CountedProposal& proposal = proposals_[id];
      proposal = {content->changes, {}, chain_.epoch_at(height).epoch, false};
      if (voters(height).contains(sender)) proposal.approvals.insert(sender);
      return carry_out_if_decided(proposal, height);
    }
  }

  /// A change of epoch that is pending delays a proposal. Then it is allowed later, too.
  void carry_out_if_decided(CountedProposal& proposal, Height height) {
    if (!is_decided(proposal, height) && !proposal.is_carried_out) return;
    proposal.is_carried_out = true;
    auto next = chain_.epoch_at(height).validators;
    for (const contracts::NodeChange& change : proposal.changes.nodes_changed) {
      if (change.votes) {
        admitted_.insert(change.node);
      } else {
        std::erase(next, change.node);
      }
    }
    allowed_.push_back(std::move(next));
  }

  bool is_allowed(const crypto::EpochRecord& fixed, Height height) const {
    const crypto::EpochRecord& present = chain_.epoch_at(height);
    if (plan_.first == height && chain_.block(height)->transactions.size() == 1) {
      return fixed.first_height == height.next() && fixed.validators == plan_.second;
    }
    return fixed.first_height == height + present.log_window + 1 &&
           std::ranges::contains(allowed_, fixed.validators);
  }

  /// G2: the nodes of the state are those of the epochs.
  std::optional<std::string> check_nodes() const {
    const crypto::EpochRecord& present = chain_.epoch_at(chain_.height().next());
    const crypto::EpochRecord newest = chain_.epoch(present.epoch.next()).value_or(present);
    std::vector<PublicKey> voting;
    std::set<PublicKey> known;
    for (const contracts::NodeState& one :
         contracts::read_nodes(chain_.genesis(), chain_.state())) {
      known.insert(one.node.consensus_key);
      if (one.duty == contracts::NodeDuty::votes) voting.push_back(one.node.consensus_key);
    }
    std::sort(voting.begin(), voting.end());
    if (voting != newest.validators) return "G2: the voting nodes are not those of the epoch";
    const bool has_all = std::all_of(present.validators.begin(), present.validators.end(),
                                     [&](const PublicKey& key) { return known.contains(key); });
    return has_all ? std::nullopt : std::optional<std::string>("G2: a validator has no node");
  }

  const ledger::Chain& chain_;
  std::map<PublicKey, InstitutionId> owners_;  // of nodes
  std::map<PublicKey, InstitutionId> homes_;   // of members
  std::map<ProposalId, CountedProposal> proposals_;
  std::set<PublicKey> admitted_;
  std::vector<std::vector<PublicKey>> allowed_;     // sets that this height may fix
  std::pair<Height, std::vector<PublicKey>> plan_;  // newest emergency plan
};

}  // namespace

std::optional<std::string> audit_governance(const ledger::Chain& chain) {
  return VoteCount(chain).run();
}

}  // namespace baolian::sim
