#include "node/consortium/governance/proposal_check.h"

#include <set>

#include "contracts/membership/proposal_guards.h"
#include "contracts/parameters.h"
#include "contracts/rules.h"
#include "node/runtime/base/parameter_limits.h"
#include "node/runtime/founding/admission.h"
#include "node/runtime/founding/institution_card.h"

namespace baolian::node {
namespace {

using contracts::GovernanceChanges;
using contracts::ParameterId;

/// No step of a claim is done in less on every line.
constexpr std::uint64_t kShortestMs = 10'000;

Result<void> check_reachable(const std::string& address, bool votes) {
  if (!address.empty()) return check_node_address(address);
  if (!votes) return ok();
  return fail(Errc::bad_argument,
              "a validator needs an address: set its mesh_listen, and propose --move-node first");
}

Result<void> check_addresses(const GovernanceChanges& changes) {
  for (const ledger::Institution& one : changes.added) {
    for (const ledger::Node& node : one.nodes) TRY(check_reachable(node.address, node.votes));
  }
  for (const auto& one : changes.nodes_added)
    TRY(check_reachable(one.node.address, one.node.votes));
  for (const auto& one : changes.nodes_changed) TRY(check_reachable(one.address, one.votes));
  return ok();
}

/// The second change of a node would undo the first one, or take a validator's place in the present
/// epoch away.
Result<void> check_nodes_named_once(const GovernanceChanges& changes) {
  std::vector<PublicKey> named = changes.nodes_removed;
  for (const auto& one : changes.nodes_changed) named.push_back(one.node);
  for (const auto& one : changes.nodes_added) {
    if (one.replaces) named.push_back(*one.replaces);
  }
  std::set<PublicKey> known;
  for (const PublicKey& node : named) {
    if (known.insert(node).second) continue;
    return fail(Errc::bad_argument, "node " + node.hex().substr(2, 12) +
                                        " is named twice; make a proposal for each change, and "
                                        "wait until the first one is applied");
  }
  return ok();
}

/// An institution leaves before it is removed. With both changes in one proposal the chain removes
/// it at once, while its claims are open.
Result<void> check_institutions_named_once(const GovernanceChanges& changes) {
  std::set<InstitutionId> known;
  for (const auto& one : changes.standings) {
    if (known.insert(one.id).second) continue;
    return fail(Errc::bad_argument,
                "an institution is named twice; make a proposal for each change, and wait until "
                "the first one is applied");
  }
  return ok();
}

Result<void> check_parameters(const GovernanceChanges& changes, crypto::EpochRecord next) {
  if (changes.parameters.empty()) return ok();
  if (!contracts::set_parameters(next, changes.parameters)) {
    return fail(Errc::bad_argument, std::string(contracts::kParameterRules));
  }
  for (const crypto::Parameter& one : changes.parameters) {
    const std::string name(enum_name(static_cast<ParameterId>(one.id)));
    if (!name.ends_with("_ms") || one.value >= kShortestMs) continue;
    return fail(Errc::bad_argument,
                name + " is a time in milliseconds; with less than 10000 (10 s) claims would stop");
  }
  return check_parameter_limits(changes.parameters, next);
}

Result<void> check_admission(const GovernanceChanges& changes, const crypto::EpochRecord& epoch) {
  if (!changes.admits_many()) return ok();
  if (!contracts::Rules{epoch.protocol_version}.admits_many_institutions) {
    return fail(
        Errc::bad_argument,
        "before protocol version 4 a proposal admits one institution: make a proposal for each");
  }
  TRY(check_admitted_together(changes.added));
  const contracts::Code code = contracts::guard_admission(epoch, changes, {});
  if (code == contracts::Code::applied) return ok();
  return fail(Errc::bad_argument,
              code == contracts::Code::proposal_too_large
                  ? "these institutions have too many members for one proposal; divide the cards"
                  : "a proposal that admits several institutions can change nothing else");
}

}  // namespace

Result<void> check_proposal(const GovernanceChanges& changes, const crypto::EpochRecord& present) {
  if (changes.protocol_version > crypto::kProtocolVersionMax) {
    return fail(Errc::bad_argument, "this program lacks the rules of protocol version " +
                                        std::to_string(changes.protocol_version) +
                                        "; update all nodes and programs first");
  }
  TRY(check_addresses(changes));
  TRY(check_admission(changes, present));
  TRY(check_nodes_named_once(changes));
  TRY(check_institutions_named_once(changes));
  return check_parameters(changes, present);
}

Result<void> check_together(const GovernanceChanges& changes, const GovernanceChanges& other,
                            crypto::EpochRecord& epoch) {
  for (const auto& one : changes.nodes_added) {
    const auto has_same_place = [&](const auto& added) { return added.replaces == one.replaces; };
    if (!one.replaces || std::ranges::none_of(other.nodes_added, has_same_place)) continue;
    return fail(Errc::bad_argument,
                "two nodes would vote in place of node " + one.replaces->hex().substr(2, 12));
  }
  if (changes.parameters.empty() || !check_parameters(other, epoch)) return ok();
  crypto::EpochRecord own_first = epoch;
  if (contracts::set_parameters(own_first, changes.parameters))
    TRY(check_parameters(other, own_first));
  static_cast<void>(contracts::set_parameters(epoch, other.parameters));  // checked above
  return check_parameters(changes, epoch);
}

}  // namespace baolian::node
