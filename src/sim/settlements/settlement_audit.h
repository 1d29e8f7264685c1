/// The auditor of a history of settlements. It keeps its own books from the script, the certified
/// operations and the insurers' openings, and calls neither the engine nor claims::StayMoney.
///
/// S1 after each decision, the payouts on the newest bill are together at most the open amount of
///    each invoice. The invoice's balance on the chain is the rest.
/// S3 each account opens to its differences. Accounts and bank payments together equal the payouts.
/// S4 the total of each policy opens to the sum of the payouts that stand.
/// S6 every claim ends closed on the newest bill, and every account settled.
/// C5 refused operations leave no trace: the same blocks without them give the same state and logs.
#pragma once

#include <vector>

#include "sim/claims/party_run.h"
#include "sim/settlements/settlement_parties.h"

namespace baolian::sim {

/// Also counts what has occurred. `books` are by insurer. Requires: every operation is certified,
/// and `chain` has executed all of them.
AuditReport audit_settlements(SettlementScene& scene, const SettlingHospital& hospital,
                              const std::vector<const SettlementBook*>& books,
                              const ledger::Chain& chain);

}  // namespace baolian::sim
