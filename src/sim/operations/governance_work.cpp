#include "sim/operations/governance_work.h"

#include <algorithm>
#include <numeric>

#include "contracts/membership/governance.h"
#include "contracts/membership/membership.h"
#include "contracts/operations.h"
#include "contracts/parameters.h"
#include "sim/draw.h"

namespace baolian::sim {
namespace {

namespace keys = contracts::keys;
using contracts::GovernanceChanges;
using contracts::NodeDuty;
using contracts::NodeState;
using contracts::ProposalOutcome;
using contracts::ProposalState;

constexpr std::uint64_t kGovernanceLookMs = 100;
constexpr std::uint64_t kVoteResendMs = 1'500;
constexpr std::uint64_t kVotePercent = 30;  ///< of the looks at which an institution votes
constexpr std::uint64_t kRejectPercent = 4;
constexpr std::uint64_t kNonsensePercent = 8;

GovernanceChanges duty_change(const World& world, node::ReplicaId id, bool votes) {
  GovernanceChanges out;
  const Administrator& one = world.administrators[id];
  out.nodes_changed = {{one.node, one.address, votes}};
  return out;
}

GovernanceChanges parameter_change(std::uint64_t step) {
  GovernanceChanges out;
  out.parameters = {{static_cast<std::uint16_t>(contracts::ParameterId::insurer_pay_ms),
                     (step + 2) * 86'400'000}};
  return out;
}

template <typename Row>
std::vector<std::pair<Bytes, Row>> rows_of(const ledger::Chain& chain, const Bytes& prefix) {
  std::vector<std::pair<Bytes, Row>> out;
  ledger::find_row(chain.state(), prefix, [&](const ledger::KeyValue& row) {
    auto value = decode<Row>(row.value);
    ASSERT(value.has_value());
    out.emplace_back(row.key, *std::move(value));
    return false;
  });
  return out;
}

}  // namespace

GovernanceWork::GovernanceWork(Stage& stage, const std::vector<PlannedChange>& plan, Prng prng)
    : stage_(stage), prng_(prng), clients_(stage.world.administrators.size()) {
  const World& world = stage.world;
  std::vector<consensus::ReplicaId> present(world.validator_count);
  std::iota(present.begin(), present.end(), consensus::ReplicaId{0});
  for (const PlannedChange& change : plan) {
    const auto add_step = [&](GovernanceChanges changes) {
      steps_.push_back({change.height, std::move(changes), {}});
    };
    const std::size_t before = steps_.size();
    // New validators first: the set never becomes smaller than both planned ones.
    for (const consensus::ReplicaId id : change.validators) {
      if (std::ranges::count(present, id) == 0) add_step(duty_change(world, id, true));
    }
    for (const consensus::ReplicaId id : present) {
      if (std::ranges::count(change.validators, id) == 0) add_step(duty_change(world, id, false));
    }
    if (steps_.size() == before) add_step(parameter_change(before));
    present = change.validators;
  }
}

void GovernanceWork::start() {
  stage_.events.after(prng_.below(kGovernanceLookMs), [this] { step(); });
}

bool GovernanceWork::all_settled() const {
  return std::none_of(clients_.begin(), clients_.end(),
                      [](const Client& client) { return client.open.has_value(); });
}

void GovernanceWork::step() {
  for (Client& client : clients_) resend(client);
  const ledger::Chain* const chain = newest_chain();
  if (!is_draining_ && chain != nullptr && chain->height().value > 0) advance(*chain);
  stage_.events.after(kGovernanceLookMs, [this] { step(); });
}

void GovernanceWork::resend(Client& client) {
  if (!client.open) return;
  if (stage_.checker.is_settled(client.open->id)) return client.open.reset();
  if (client.open->resend_at > stage_.events.now()) return;
  client.open->resend_at = stage_.events.now() + kVoteResendMs;
  stage_.submit(client.open->bytes, prng_, "a valid vote");
}

const ledger::Chain* GovernanceWork::newest_chain() const {
  const ledger::Chain* out = nullptr;
  for (const auto& node : stage_.nodes) {
    if (!node->is_up() || !stage_.checker.is_correct(node->id())) continue;
    if (out == nullptr || node->chain().height() > out->height()) out = &node->chain();
  }
  return out;
}

template <typename Content>
std::optional<TxId> GovernanceWork::send(std::size_t client, const Content& content) {
  Client& sender = clients_[client];
  if (sender.open) return std::nullopt;
  const auto transaction =
      stage_.world.sign(*stage_.world.administrators[client].signer, Nonce{sender.next_nonce++},
                        stage_.events.wall() + 590'000,
                        {contracts::make_operation(content, draw_id<RequestId>(prng_))});
  const TxId id = ledger::tx_id(transaction.body);
  stage_.checker.on_submitted(id);
  sender.open = Open{id, std::make_shared<const Bytes>(encode(transaction)), stage_.events.now()};
  return id;
}

void GovernanceWork::advance(const ledger::Chain& chain) {
  report_synced(chain);
  apply_approved(chain);
  if (prng_.chance_percent(kNonsensePercent)) send_nonsense(chain);
  if (current_ < steps_.size() && chain.height() >= steps_[current_].from) {
    follow_proposal(steps_[current_], chain);
  }
}

void GovernanceWork::follow_proposal(Step& step, const ledger::Chain& chain) {
  const auto any = prng_.below(clients_.size());
  if (!step.proposed) {
    step.proposed = send(any, contracts::MembershipPropose{{}, "planned", step.changes});
    return;
  }
  if (!stage_.checker.is_settled(*step.proposed)) return;
  const auto id = contracts::id_cast<ProposalId>(
      contracts::contract_id(contracts::OperationKind::membership_propose, *step.proposed, 0, 0));
  const auto proposal = ledger::read_as<ProposalState>(chain.state(), keys::proposal(id));
  if (!proposal) {
    // This chain may be behind. A refused proposal is made again.
    if (prng_.chance_percent(10)) step.proposed.reset();
    return;
  }
  if (proposal->outcome == ProposalOutcome::applied) {
    const bool adds = !step.changes.nodes_changed.empty() && step.changes.nodes_changed[0].votes;
    const auto node = adds ? ledger::read_as<NodeState>(
                                 chain.state(), keys::node(step.changes.nodes_changed[0].node))
                           : std::nullopt;
    if (!adds || (node && node->duty == NodeDuty::votes)) ++current_;
    return;
  }
  const bool is_over =
      proposal->outcome != ProposalOutcome::open && proposal->outcome != ProposalOutcome::approved;
  // The validators may have changed since, which ends the proposal.
  if (is_over || prng_.chance_percent(1)) return step.proposed.reset();
  if (!prng_.chance_percent(kVotePercent)) return;
  if (prng_.chance_percent(kRejectPercent)) {
    send(any, contracts::MembershipReject{{}, id});
  } else {
    send(any, contracts::MembershipApprove{{}, id});
  }
}

void GovernanceWork::report_synced(const ledger::Chain& chain) {
  for (const auto& [key, node] : rows_of<NodeState>(chain, keys::nodes())) {
    if (node.duty != NodeDuty::syncs) continue;
    for (std::size_t i = 0; i < clients_.size(); ++i) {
      const Administrator& one = stage_.world.administrators[i];
      if (one.node != node.node.consensus_key || !stage_.nodes[i]->is_up()) continue;
      // Any institution may try it, and only in these few blocks could it succeed.
      const std::size_t sender = prng_.chance_percent(30) ? prng_.below(clients_.size()) : i;
      send(sender,
           contracts::MembershipNodeSynced{{}, one.node, stage_.nodes[i]->chain().height()});
    }
  }
}

void GovernanceWork::apply_approved(const ledger::Chain& chain) {
  for (const auto& [key, proposal] : rows_of<ProposalState>(chain, keys::proposals())) {
    if (proposal.outcome != ProposalOutcome::approved || !prng_.chance_percent(10)) continue;
    send(prng_.below(clients_.size()),
         contracts::MembershipApply{{}, keys::last_id<ProposalId>(key)});
  }
}

/// Second votes, votes on closed proposals, reports on other institutions' nodes, plans for an
/// emergency that does not exist, and parameters proposed while another change is pending.
void GovernanceWork::send_nonsense(const ledger::Chain& chain) {
  const std::size_t any = prng_.below(clients_.size());
  const auto proposals = rows_of<ProposalState>(chain, keys::proposals());
  switch (const std::uint64_t way = prng_.below(5)) {
    case 0:
    case 1: {
      if (proposals.empty()) return;
      const auto id = keys::last_id<ProposalId>(proposals[prng_.below(proposals.size())].first);
      way == 0 ? send(any, contracts::MembershipApprove{{}, id})
               : send(any, contracts::MembershipApply{{}, id});
      return;
    }
    case 2: {
      const PublicKey& other = stage_.world.administrators[prng_.below(clients_.size())].node;
      send(any, contracts::MembershipNodeSynced{{}, other, chain.height()});
      return;
    }
    case 3:
      send(any, contracts::MembershipPropose{{}, "beside", parameter_change(prng_.below(50))});
      return;
    default: {
      const crypto::EpochRecord& epoch = chain.epoch_at(chain.height().next());
      contracts::MembershipEmergency content;
      content.plan = {{}, epoch.epoch, chain.height() + prng_.between(1, 4), {}, epoch.validators};
      const Hash hash = contracts::emergency_plan_hash(content.plan);
      for (const Administrator& one : stage_.world.administrators) {
        if (!std::binary_search(epoch.validators.begin(), epoch.validators.end(), one.node)) {
          continue;
        }
        content.signatures.push_back(
            {one.signer->public_key(),
             one.signer->sign_object(crypto::ObjectType::governance, stage_.world.chain_id,
                                     epoch.epoch, hash)});
      }
      std::sort(content.signatures.begin(), content.signatures.end());
      send(any, content);
    }
  }
}

}  // namespace baolian::sim
