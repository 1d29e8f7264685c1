/// What happens at the first block of an epoch, before its transactions.
#include "contracts/membership/governance.h"
#include "contracts/rules.h"
#include "ledger/members.h"

namespace baolian::contracts {
namespace {

/// The genesis is no part of the state. Governance changes what it says, so it is copied once.
void copy_genesis(const BlockContext& block, ledger::StateOverlay& state) {
  for (const ledger::Institution& one : ledger::first_members(block.genesis).institutions()) {
    for (const ledger::Node& node : one.nodes) {
      const NodeDuty duty = node.votes ? NodeDuty::votes : NodeDuty::observes;
      state.write_as(keys::node(node.consensus_key), NodeState{{}, one.id, node, duty, {}});
    }
  }
  for (const ledger::KeyCheck& one : block.genesis.subject_key_checks) {
    state.write_as(keys::subject_key(one.audience), KeyCheckState{{}, one.check});
  }
  state.write_as(keys::governance(), GovernanceState{{}, Epoch{}});
}

/// Removed validators voted until the last block of the previous epoch.
void end_finished_nodes(ledger::StateOverlay& state) {
  for (const NodeState& one : stored_nodes(state)) {
    if (one.duty == NodeDuty::finishes) state.erase(keys::node(one.node.consensus_key));
  }
}

/// For readers of the state that know no epoch, such as find_invoice().
void note_protocol_version(const BlockContext& block, ledger::StateOverlay& state) {
  auto rules = state.read_as<ChainRules>(keys::rules());
  ASSERT(rules.has_value());
  if (rules->contracts_version == 3 && block.epoch.protocol_version == 4)
    rules->upgraded_at = block.time;
  rules->contracts_version = block.epoch.protocol_version;
  state.write_as(keys::rules(), *rules);
}

}  // namespace

void begin_block(const BlockContext& block, ledger::StateOverlay& state) {
  if (!Rules{block.epoch.protocol_version}.has_governance ||
      block.height != block.epoch.first_height)
    return;
  if (Rules{block.epoch.protocol_version}.keeps_invoices_by_reporter) {
    note_protocol_version(block, state);
  }
  if (state.read(keys::governance())) {
    end_finished_nodes(state);
  } else {
    copy_genesis(block, state);
  }
}

}  // namespace baolian::contracts
