/// Checks and carries out the changes of an approved proposal.
#include <algorithm>

#include "contracts/membership/governance.h"
#include "contracts/membership/membership.h"
#include "contracts/membership/pseudonym_state.h"
#include "core/seeded_bug.h"

namespace baolian::contracts {
namespace {

using ledger::InstitutionKind;

/// The changes while they are carried out, and the epoch that they lead to.
struct Change {
  const BlockContext& block;
  ledger::StateOverlay& state;
  std::vector<ledger::Event>& events;
  crypto::EpochRecord next;
  std::size_t new_validators = 0;
};

bool is_kind(const std::vector<InstitutionKind>& kinds, InstitutionKind kind) {
  return std::ranges::contains(kinds, kind);
}

/// Whether the node could be written: its keys are its own, and its address can be used.
Code check_new_node(const Change& change, const ledger::Institution& owner) {
  if (!ledger::check_institution(owner, change.block.genesis.signature_algorithm)) {
    return Code::change_invalid;
  }
  for (const ledger::Node& node : owner.nodes) {
    if (is_key_taken(change.state, node.consensus_key)) return Code::key_taken;
  }
  const bool has_pin = ledger::find_row(change.state, keys::nodes(), [&](const auto& row) {
    const auto other = decode<NodeState>(row.value);
    ASSERT(other.has_value());
    return std::ranges::count(owner.nodes, other->node.tls_pin, &ledger::Node::tls_pin) > 0;
  });
  return has_pin ? Code::key_taken : Code::applied;
}

/// A node that shall vote first observes until it has all blocks.
void write_node(Change& change, const InstitutionId& owner, ledger::Node node,
                const std::optional<PublicKey>& replaces) {
  const NodeDuty duty = node.votes ? NodeDuty::syncs : NodeDuty::observes;
  change.new_validators += node.votes ? 1U : 0U;
  node.votes = false;
  const Bytes key = keys::node(node.consensus_key);
  change.state.write_as(key, NodeState{{}, owner, std::move(node), duty, replaces});
}

/// A validator stays until the next epoch begins; any other node ends now.
void remove_node(Change& change, NodeState node) {
  const PublicKey key = node.node.consensus_key;
  if (node.duty != NodeDuty::votes) return change.state.erase(keys::node(key));
  std::erase(change.next.validators, key);
  node.duty = NodeDuty::finishes;
  change.state.write_as(keys::node(key), node);
}

Code add_institution(Change& change, const ledger::Institution& added,
                     const std::vector<ledger::KeyCheck>& checks) {
  if (added.members.size() > kMembersAddedMax) return Code::proposal_too_large;
  if (find_institution(change.state, added.id)) return Code::institution_exists;
  TRY_CODE(check_new_node(change, added));
  for (const ledger::Member& member : added.members) {
    if (is_key_taken(change.state, member.signing_key)) return Code::key_taken;
  }
  const bool has_check = std::ranges::any_of(checks, [&](const auto& check) {
    return check.audience == added.id && !check.check.is_zero();
  });
  // An insurer has a pseudonym key of its own, and others check what they receive against it.
  // Evaluators derive the keys of an insurer from their parts.
  const bool is_insurer = is_kind(added.kinds, InstitutionKind::insurer);
  if (is_insurer != has_check && (has_check || !find_evaluators(change.state))) {
    return Code::change_invalid;
  }
  write_institution(change.state, added);
  for (const ledger::Node& node : added.nodes) write_node(change, added.id, node, std::nullopt);
  return Code::applied;
}

Code add_key_check(Change& change, const ledger::KeyCheck& check) {
  const auto institution = find_institution(change.state, check.audience);
  if (!institution) return Code::institution_unknown;
  const Bytes key = keys::subject_key(check.audience);
  if (change.state.read(key)) return Code::change_invalid;  // policies stand under the old one
  change.state.write_as(key, KeyCheckState{{}, check.check});
  return Code::applied;
}

Code change_institution(Change& change, const InstitutionChange& wanted) {
  const auto known = find_institution(change.state, wanted.id);
  if (!known || standing_of(change.state, wanted.id) == Standing::removed) {
    return Code::institution_unknown;
  }
  const ledger::Institution probe{wanted.id, wanted.name, wanted.kinds, wanted.region, {}, {}};
  const bool is_valid =
      ledger::check_institution(probe, change.block.genesis.signature_algorithm).has_value();
  // An insurer that was none before would need a pseudonym key.
  const bool needs_key = is_kind(wanted.kinds, InstitutionKind::insurer) &&
                         !change.state.read(keys::subject_key(wanted.id)) &&
                         !find_evaluators(change.state);
  if (!is_valid || needs_key) return Code::change_invalid;
  change.state.write_as(keys::institution(wanted.id),
                        InstitutionState{{}, wanted.name, wanted.kinds, wanted.region});
  return Code::applied;
}

Code change_standing(Change& change, const StandingChange& wanted) {
  if (!find_institution(change.state, wanted.id)) return Code::institution_unknown;
  const Standing present = standing_of(change.state, wanted.id);
  if (present == Standing::removed || present == wanted.standing) return Code::change_invalid;
  if (wanted.standing == Standing::removed) {
    if (present == Standing::active) return Code::not_leaving;
    for (NodeState& node : stored_nodes(change.state)) {
      if (node.institution == wanted.id) remove_node(change, std::move(node));
    }
  }
  change.state.write_as(keys::institution_standing(wanted.id),
                        StandingState{{}, wanted.standing, change.block.time});
  return Code::applied;
}

Code add_node(Change& change, const NodeAddition& wanted) {
  const auto owner = find_institution(change.state, wanted.institution);
  if (!owner || !may_act(standing_of(change.state, wanted.institution))) {
    return Code::institution_unknown;
  }
  const ledger::Institution probe{wanted.institution, owner->name, owner->kinds,
                                  owner->region,      {},          {wanted.node}};
  TRY_CODE(check_new_node(change, probe));
  std::optional<PublicKey> replaces;
  if (wanted.replaces) {
    auto old = change.state.read_as<NodeState>(keys::node(*wanted.replaces));
    if (!old || old->institution != wanted.institution) return Code::node_unknown;
    // An old validator counts until the new one can vote: the quorum does not become smaller.
    const bool waits = old->duty == NodeDuty::votes && wanted.node.votes;
    if (waits) {
      replaces = wanted.replaces;
    } else {
      remove_node(change, *std::move(old));
    }
  }
  write_node(change, wanted.institution, wanted.node, replaces);
  return Code::applied;
}

Code change_node(Change& change, const NodeChange& wanted) {
  const Bytes key = keys::node(wanted.node);
  auto node = change.state.read_as<NodeState>(key);
  if (!node || node->duty == NodeDuty::finishes) return Code::node_unknown;
  node->node.address = wanted.address;
  ledger::Node probe = node->node;
  probe.votes = wanted.votes;
  const auto owner = find_institution(change.state, node->institution);
  ASSERT(owner.has_value());
  const ledger::Institution alone{node->institution, owner->name, owner->kinds,
                                  owner->region,     {},          {probe}};
  if (!ledger::check_institution(alone, change.block.genesis.signature_algorithm)) {
    return Code::change_invalid;
  }
  if (wanted.votes && node->duty == NodeDuty::observes && seeded_bug(Bug::gov_votes_unsynced)) {
    node->duty = NodeDuty::votes;
    auto& validators = change.next.validators;
    validators.insert(std::lower_bound(validators.begin(), validators.end(), wanted.node),
                      wanted.node);
  } else if (wanted.votes && node->duty == NodeDuty::observes) {
    node->duty = NodeDuty::syncs;
    ++change.new_validators;
  } else if (!wanted.votes && node->duty == NodeDuty::votes) {
    if (!seeded_bug(Bug::gov_removed_validator_stays)) {
      std::erase(change.next.validators, wanted.node);
    }
    node->duty = NodeDuty::observes;
    node->node.votes = false;
  } else if (!wanted.votes) {
    node->duty = NodeDuty::observes;
    node->replaces.reset();
  }
  change.state.write_as(key, *node);
  return Code::applied;
}

Code change_nodes(Change& change, const GovernanceChanges& changes) {
  for (const NodeAddition& one : changes.nodes_added) TRY_CODE(add_node(change, one));
  for (const NodeChange& one : changes.nodes_changed) TRY_CODE(change_node(change, one));
  for (const PublicKey& key : changes.nodes_removed) {
    auto node = change.state.read_as<NodeState>(keys::node(key));
    if (!node || node->duty == NodeDuty::finishes) return Code::node_unknown;
    remove_node(change, *std::move(node));
  }
  return change.new_validators <= 1 ? Code::applied : Code::too_many_validators_added;
}

Code change_rules(Change& change, const GovernanceChanges& changes) {
  if (!changes.attestor_kinds.empty()) {
    auto rules = change.state.read_as<ChainRules>(keys::rules());
    ASSERT(rules.has_value());
    rules->attestor_kinds = changes.attestor_kinds;
    change.state.write_as(keys::rules(), *rules);
  }
  if (!set_parameters(change.next, changes.parameters)) return Code::change_invalid;
  if (changes.protocol_version == 0) return Code::applied;
  if (changes.protocol_version != change.next.protocol_version + 1) return Code::change_invalid;
  change.next.protocol_version = changes.protocol_version;
  return Code::applied;
}

/// Whether the changes may concern a validator of the present or the pending epoch.
bool concerns_nodes(const GovernanceChanges& changes) {
  return !changes.nodes_added.empty() || !changes.nodes_changed.empty() ||
         !changes.nodes_removed.empty() ||
         std::ranges::any_of(changes.standings,
                             [](const auto& one) { return one.standing == Standing::removed; });
}

}  // namespace

Code apply_changes(const BlockContext& block, ledger::StateOverlay& state,
                   const GovernanceChanges& changes, std::vector<ledger::Event>& events) {
  Change change{block, state, events, block.epoch};
  for (const auto& one : changes.added) {
    TRY_CODE(add_institution(change, one, changes.key_checks));
  }
  for (const auto& one : changes.key_checks) TRY_CODE(add_key_check(change, one));
  for (const auto& one : changes.changed) TRY_CODE(change_institution(change, one));
  for (const auto& one : changes.standings) TRY_CODE(change_standing(change, one));
  TRY_CODE(change_nodes(change, changes));
  for (const auto& one : changes.member_keys) {
    TRY_CODE(replace_member_keys(state, one, block.time, events));
  }
  TRY_CODE(change_rules(change, changes));
  if (change.next != block.epoch) return fix_epoch(block, state, std::move(change.next), events);
  // The validators of a pending epoch are fixed. A change of nodes has to start from them.
  const bool waits = concerns_nodes(changes) && state.read(keys::epoch(block.epoch.epoch.next()));
  return waits ? Code::change_pending : Code::applied;
}

EpochFixed epoch_fixed(const crypto::EpochRecord& next) {
  const auto validators = static_cast<std::uint16_t>(next.validators.size());
  return {{}, next.epoch, next.first_height, next.protocol_version, validators};
}

Code fix_epoch(const BlockContext& block, ledger::StateOverlay& state, crypto::EpochRecord next,
               std::vector<ledger::Event>& events) {
  if (next.validators.empty()) return Code::no_validator_left;
  next.epoch = block.epoch.epoch.next();
  next.first_height = block.height + block.epoch.log_window + 1;
  if (seeded_bug(Bug::gov_epoch_one_early)) next.first_height = {next.first_height.value - 1};
  Bytes key = keys::epoch(next.epoch);
  if (state.read(key)) return Code::change_pending;
  if (next.validators != block.epoch.validators) {
    state.write_as(keys::governance(), GovernanceState{{}, next.epoch});
  }
  events.push_back(make_event(epoch_fixed(next)));
  state.write_as(std::move(key), next);
  return Code::applied;
}

Code report_synced_node(OperationContext& context, const MembershipNodeSynced& content) {
  TRY_CODE(require_role(context, {ledger::Role::agent, ledger::Role::security_admin}));
  auto node = context.state.read_as<NodeState>(keys::node(content.node));
  if (!node) return Code::node_unknown;
  const bool is_own = node->institution == context.sender.institution;
  if (!is_own && !seeded_bug(Bug::gov_synced_by_anyone)) return Code::not_your_institution;
  if (node->duty != NodeDuty::syncs) return Code::node_votes_already;
  if (content.height + kSyncedLagMax < context.block.height) return Code::node_behind;
  crypto::EpochRecord next = context.block.epoch;
  auto& validators = next.validators;
  if (node->replaces) {
    std::erase(validators, *node->replaces);
    auto old = context.state.read_as<NodeState>(keys::node(*node->replaces));
    if (old) {
      old->duty = NodeDuty::finishes;
      context.state.write_as(keys::node(*node->replaces), *old);
    }
  }
  validators.insert(std::lower_bound(validators.begin(), validators.end(), content.node),
                    content.node);
  node->duty = NodeDuty::votes;
  node->node.votes = true;
  node->replaces.reset();
  context.state.write_as(keys::node(content.node), *node);
  return fix_epoch(context.block, context.state, std::move(next), context.events);
}

}  // namespace baolian::contracts
