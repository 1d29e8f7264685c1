#include "contracts/membership/proposal_guards.h"

#include <algorithm>
#include <set>

#include "contracts/membership/governance.h"
#include "contracts/membership/membership.h"
#include "contracts/parameters.h"

namespace baolian::contracts {
namespace {

/// A name, an IPv4 address, or the characters of an IPv6 address in brackets. The rules of the
/// genesis check the port, and that only an observer has no address.
bool has_usable_host(std::string_view address) {
  std::string_view host = address.substr(0, address.rfind(':'));
  std::string_view allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._";
  if (host.starts_with('[') && host.ends_with(']') && std::ranges::count(host, ':') >= 2) {
    host = host.substr(1, host.size() - 2);
    allowed = "abcdefABCDEF0123456789:.";
  }
  return host.find_first_not_of(allowed) == std::string_view::npos;
}

bool has_usable_hosts(const GovernanceChanges& changes) {
  std::vector<std::string_view> addresses;
  for (const ledger::Institution& one : changes.added) {
    for (const ledger::Node& node : one.nodes) addresses.push_back(node.address);
  }
  for (const NodeAddition& one : changes.nodes_added) addresses.push_back(one.node.address);
  for (const NodeChange& one : changes.nodes_changed) addresses.push_back(one.address);
  return std::ranges::all_of(addresses, has_usable_host);
}

bool names_each_once(const GovernanceChanges& changes) {
  std::set<PublicKey> nodes(changes.nodes_removed.begin(), changes.nodes_removed.end());
  for (const NodeChange& one : changes.nodes_changed) {
    if (!nodes.insert(one.node).second) return false;
  }
  for (const NodeAddition& one : changes.nodes_added) {
    if (one.replaces && !nodes.insert(*one.replaces).second) return false;
  }
  std::set<InstitutionId> institutions;
  for (const StandingChange& one : changes.standings) institutions.insert(one.id);
  return institutions.size() == changes.standings.size();
}

/// Whether a node that the changes replace has a successor already, which they do not remove.
bool replaces_again(const ledger::StateReader& state, const GovernanceChanges& changes) {
  return std::ranges::any_of(stored_nodes(state), [&](const NodeState& node) {
    return node.replaces &&
           std::ranges::count(changes.nodes_added, node.replaces, &NodeAddition::replaces) > 0 &&
           std::ranges::count(changes.nodes_removed, node.node.consensus_key) == 0;
  });
}

bool has_voter(const ledger::StateReader& state, const crypto::EpochRecord& epoch) {
  return std::ranges::any_of(epoch.validators, [&](const PublicKey& validator) {
    const auto node = ledger::read_as<NodeState>(state, keys::node(validator));
    return node && may_act(standing_of(state, node->institution));
  });
}

}  // namespace

Code guard_changes(const ledger::StateReader& state, const GovernanceChanges& changes) {
  const bool is_safe =
      has_usable_hosts(changes) && names_each_once(changes) && !replaces_again(state, changes);
  return is_safe ? Code::applied : Code::change_invalid;
}

Code guard_admission(const crypto::EpochRecord& epoch, const GovernanceChanges& changes,
                     const PseudonymChange& pseudonyms) {
  // Voters would overlook another change among a hundred institutions.
  GovernanceChanges others = changes;
  others.added.clear();
  std::erase_if(others.key_checks, [&](const ledger::KeyCheck& check) {
    return std::ranges::count(changes.added, check.audience, &ledger::Institution::id) > 0;
  });
  if (others != GovernanceChanges{} || pseudonyms != PseudonymChange{}) return Code::change_invalid;
  // Up to 6 rows of this proposal and of each of the 8 that it can erase, and their list.
  constexpr std::size_t kProposalWrites = 6 * (1 + kOpenProposalsMax) + 1;
  std::size_t writes = kProposalWrites + changes.key_checks.size();
  for (const ledger::Institution& one : changes.added) {
    if (std::ranges::any_of(one.nodes, &ledger::Node::votes)) return Code::change_invalid;
    writes += 1 + one.nodes.size() + 2 * one.members.size();
  }
  const bool fits =
      writes <= admission_weight(epoch) && encode(changes).size() <= kAdmissionBytesMax;
  return fits ? Code::applied : Code::proposal_too_large;
}

Code guard_voters(const BlockContext& block, const ledger::StateReader& state) {
  const auto pending =
      ledger::read_as<crypto::EpochRecord>(state, keys::epoch(block.epoch.epoch.next()));
  const bool can_vote = has_voter(state, block.epoch) && (!pending || has_voter(state, *pending));
  return can_vote ? Code::applied : Code::no_validator_left;
}

}  // namespace baolian::contracts
