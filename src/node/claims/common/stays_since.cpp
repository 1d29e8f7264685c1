#include "node/claims/common/stays_since.h"

#include "contracts/claims/state.h"
#include "contracts/state_keys.h"

namespace baolian::node {

Result<std::vector<EncounterId>> stays_reported_since(const Services& services, TimeMs since) {
  const ledger::StateReader& state = services.state();
  std::vector<EncounterId> out;
  ledger::for_each_row(state, as_bytes("encounter/"), [&](const ledger::KeyValue& row) {
    const auto stay = decode<contracts::EncounterState>(row.value);
    if (!stay || stay->reporter != services.self) return;
    const auto amended = stay->payload.version > 1
                             ? record_facts(state, {stay->payload.record, stay->payload.version})
                             : std::nullopt;
    if ((amended ? amended->version.registered_at : stay->reported_at) >= since) {
      out.push_back(contracts::keys::last_id<EncounterId>(row.key));
    }
  });
  return out;
}

}  // namespace baolian::node
