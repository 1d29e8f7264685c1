#include "contracts/membership/proposal_rows.h"

#include <algorithm>
#include <utility>

#include "contracts/membership/governance.h"
#include "contracts/state_keys.h"

namespace baolian::contracts {
namespace {

void write_proposal_parts(ledger::StateOverlay& state, const ProposalId& id, BytesView rest) {
  for (std::uint8_t number = 0; !rest.empty(); ++number) {
    const BytesView part = rest.first(std::min(rest.size(), kChangesBytesMax));
    state.write(keys::proposal_part(id, number), Bytes(part.begin(), part.end()));
    rest = rest.subspan(part.size());
  }
}

}  // namespace

std::optional<ProposalState> find_proposal(const ledger::StateReader& state, const ProposalId& id) {
  auto proposal = ledger::read_as<ProposalState>(state, keys::proposal(id));
  if (!proposal || proposal->changes != GovernanceChanges{} || has_added_field(*proposal)) {
    return proposal;
  }
  Bytes encoded;
  std::uint8_t number = 0;
  while (const auto part = state.read(keys::proposal_part(id, number++))) {
    encoded.insert(encoded.end(), part->begin(), part->end());
  }
  // Outside of a block's execution, a new block can erase the proposal between two reads.
  auto changes = decode<GovernanceChanges>(encoded);
  if (!changes) return std::nullopt;
  proposal->changes = *std::move(changes);
  return proposal;
}

void write_proposal(ledger::StateOverlay& state, const ProposalId& id, ProposalState proposal) {
  if (proposal.changes.admits_many()) {
    if (!state.read(keys::proposal(id))) write_proposal_parts(state, id, encode(proposal.changes));
    proposal.changes = {};
  }
  state.write_as(keys::proposal(id), proposal);
}

void erase_proposal(ledger::StateOverlay& state, const ProposalId& id) {
  state.erase(keys::proposal(id));
  for (std::uint8_t number = 0; state.read(keys::proposal_part(id, number)); ++number) {
    state.erase(keys::proposal_part(id, number));
  }
}

}  // namespace baolian::contracts
