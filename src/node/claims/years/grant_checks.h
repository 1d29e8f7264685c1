/// What a countersigner checks of a decision under Rules::replays_years, apart from the stay's
/// money (claims/available_money.h).
#pragma once

#include "contracts/claims/state.h"
#include "ledger/storage/state_view.h"
#include "node/claims/common/claim_messages.h"
#include "node/claims/common/public_contents.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Requires: `content.settlement` and `file.settlement->facts.grant`.
/// Returns: Errc::bad_amount if paid amount or overpayment cannot be.
Result<claims::StayPayout> granted_payout(const contracts::ClaimsDecide& content,
                                          const DecisionFile& file);

/// Whether the openings of this decision must state a grant. The rules of its block say so, because
/// openings can arrive after a vote. Only a node that lacks the block believes `content.engine`.
bool must_state_grant(const Services& services, const contracts::ClaimsDecide& content,
                      const contracts::DecisionState& decided);

/// A voided decision as the cause of other grants.
struct Voiding {
  contracts::DecisionCause cause{.kind = contracts::CauseKind::year};
  TimeMs at{};
};
/// The state forgets a voided decision, so this reads the claim's log.
std::optional<Voiding> last_voiding(const Services& services, const ClaimId& claim);

/// Under a family deductible the cause `year` names no claim, which could be a relative's. Only an
/// audit checks it.
bool is_cause_in_family(const Services& services, const PublicContents& contents,
                        const contracts::ClaimState& claim, const contracts::DecisionCause& cause);

/// Whether the chain has this cause `year` or `cover` for a lower grant. Returns: Errc::bad_amount.
Result<void> check_cause(const Services& services, const ClaimId& claim,
                         const contracts::DecisionCause& cause);

/// Whether the person is the payee, neither grant nor paid amount falls, and no payment goes beyond
/// the grant.
bool may_regulator_sign(const ledger::StateReader& state, const claims::StayPayout& proposed,
                        const SettlementFile& stated);

}  // namespace baolian::node
