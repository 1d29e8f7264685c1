/// The rules G1 to G6 for a history of settlements (docs/dev/simulator.md).
#pragma once

#include "sim/settlements/settlement_parties.h"

namespace baolian::sim {

/// Returns the first broken rule. Requires: the history has passed settlement_audit.h.
std::optional<std::string> audit_grants(SettlementScene& scene, const SettlingHospital& hospital,
                                        const std::vector<const SettlementBook*>& books,
                                        const ledger::StateReader& state);

}  // namespace baolian::sim
