/// The auditor of a claim simulation. It recomputes the expected state from the certified
/// operations, the parties' openings and the decision engine, and compares it with the actual
/// state.
///
/// C1 every claim ends as its script says.
/// C2 money: B_0 = B_now + payouts and T = sum of payouts, with openings; every payout is
///    the engine's, in the order of the commits.
/// C3 accumulators do not fork, and none is lost.
/// C4 no decision is paid twice, no number is decided twice.
/// C5 refused operations leave no trace: the same blocks without them give the same state and logs.
/// C6 alarms are exactly the overdue deadlines.
/// C7 all nodes have one state root.
/// C8 every report matches its payload.
#pragma once

#include <optional>
#include <string>

#include "sim/claims/claim_parties.h"

namespace baolian::sim {

using InsurerBooks = std::array<const InsurerBook*, kInsurers>;

struct AuditReport {
  std::optional<std::string> violation;  ///< the first one
  std::uint64_t claims = 0;
  std::uint64_t decisions = 0;
  std::uint64_t paid_minor = 0;
  std::uint64_t refused = 0;
};

/// Requires: every operation is certified, and `node` runs and has executed all of them.
AuditReport audit_claims(ClaimScene& scene, const InsurerBooks& books, const SimNode& node);

}  // namespace baolian::sim
