#include "contracts/membership/network.h"

#include <algorithm>

#include "contracts/membership/membership.h"
#include "ledger/members.h"

namespace baolian::contracts {
namespace {

bool has_governance(const ledger::StateReader& state) {
  return state.read(keys::governance()).has_value();
}

void add_members(const ledger::StateReader& state, TimeMs now, ledger::Institution& to) {
  ledger::for_each_row(state, keys::member_ids(to.id), [&](const ledger::KeyValue& row) {
    const auto key = decode<MemberKey>(row.value);
    ASSERT(key.has_value());
    auto member = find_member(state, key->signing_key);
    ASSERT(member.has_value());
    if (member->member.valid_to > now) to.members.push_back(std::move(member->member));
  });
}

}  // namespace

std::vector<InstitutionId> institution_places(const ledger::Genesis& genesis,
                                              const ledger::StateReader& state) {
  std::vector<InstitutionId> out;
  for (const ledger::Institution& one : ledger::first_members(genesis).institutions()) {
    out.push_back(one.id);
  }
  const std::size_t first_count = out.size();
  ledger::for_each_row(state, keys::institutions(), [&](const ledger::KeyValue& row) {
    const auto id = keys::last_id<InstitutionId>(row.key);
    const auto end = out.begin() + static_cast<std::ptrdiff_t>(first_count);
    if (std::find(out.begin(), end, id) == end) out.push_back(id);
  });
  return out;
}

std::vector<ledger::InstitutionKind> attestor_kinds(const ledger::Genesis& genesis,
                                                    const ledger::StateReader& state) {
  const auto rules = ledger::read_as<ChainRules>(state, keys::rules());
  return rules && has_governance(state) ? rules->attestor_kinds : genesis.attestor_kinds;
}

std::vector<ledger::Institution> read_institutions(const ledger::Genesis& genesis,
                                                   const ledger::StateReader& state, TimeMs now) {
  if (!has_governance(state)) return *ledger::first_members(genesis).institutions().shared();
  const std::vector<NodeState> nodes = read_nodes(genesis, state);
  std::vector<ledger::Institution> out;
  for (const InstitutionId& id : institution_places(genesis, state)) {
    if (standing_of(state, id) == Standing::removed) continue;
    auto known = find_institution(state, id);
    ASSERT(known.has_value());
    ledger::Institution& one = out.emplace_back();
    one = {id, std::move(known->name), std::move(known->kinds), std::move(known->region), {}, {}};
    add_members(state, now, one);
    for (const NodeState& node : nodes) {
      if (node.institution == id) one.nodes.push_back(node.node);
    }
  }
  return out;
}

std::vector<NodeState> read_nodes(const ledger::Genesis& genesis,
                                  const ledger::StateReader& state) {
  if (has_governance(state)) return stored_nodes(state);
  std::vector<NodeState> out;
  for (const ledger::Institution& one : ledger::first_members(genesis).institutions()) {
    for (const ledger::Node& node : one.nodes) {
      out.push_back({{}, one.id, node, node.votes ? NodeDuty::votes : NodeDuty::observes, {}});
    }
  }
  std::sort(out.begin(), out.end(), [](const NodeState& a, const NodeState& b) {
    return a.node.consensus_key < b.node.consensus_key;
  });
  return out;
}

bool changes_nodes(const ledger::StateOverlay::Writes& writes) {
  const Bytes prefix = keys::nodes();
  const auto first = writes.lower_bound(prefix);
  return first != writes.end() && as_text(first->first).starts_with(as_text(prefix));
}

}  // namespace baolian::contracts
