/// The state of block 0: the institutions, members and rules that genesis defines.
#include "contracts/execute.h"
#include "contracts/membership/evaluators.h"
#include "contracts/membership/governance.h"
#include "contracts/state.h"
#include "ledger/members.h"

namespace baolian::contracts {
namespace {

/// The state before block 0. It is empty.
class EmptyState final : public ledger::StateReader {
 public:
  std::optional<Bytes> read(BytesView) const override { return std::nullopt; }
  std::vector<ledger::KeyValue> scan(const ledger::KeyRange&, std::size_t) const override {
    return {};
  }
};

}  // namespace

void write_institution(ledger::StateOverlay& state, const ledger::Institution& institution) {
  state.write_as(keys::institution(institution.id),
                 InstitutionState{{}, institution.name, institution.kinds, institution.region});
  for (const ledger::Member& member : institution.members) {
    state.write_as(keys::member(member.signing_key), MemberState{{}, institution.id, member});
    state.write_as(keys::member_id(institution.id, member.id), MemberKey{{}, member.signing_key});
  }
}

ledger::StateOverlay::Writes genesis_writes(const ledger::Genesis& genesis) {
  const EmptyState nothing;
  ledger::StateOverlay state(nothing);
  const ledger::Members members = ledger::first_members(genesis);
  state.write_as(keys::epoch(members.epoch().epoch), members.epoch());
  state.write_as(keys::rules(),
                 ChainRules{{}, 1, genesis.utc_offset_minutes, genesis.attestor_kinds});
  for (const ledger::Institution& institution : members.institutions()) {
    write_institution(state, institution);
  }
  if (!genesis.evaluators.empty()) seat_first_evaluators(state, genesis.evaluators);
  return state.take_writes();
}

}  // namespace baolian::contracts
