/// The openings of one particular decision (runtime/store/commitment_openings.h). A countersigner
/// cannot open a decision's commitment, so an insurer can copy that of any other decision. A node
/// that keeps decisions of others must therefore never take one by its commitment alone.
#pragma once

#include <cstdint>

#include "contracts/state.h"
#include "ledger/storage/state_view.h"
#include "node/runtime/base/decision_file.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// The sum of a decision's payouts, its benefit and its kept part.
BalanceOpening whole_payout(const DecisionFile& file);

/// Whether payouts, kept part and benefit are those that stand on the chain.
bool has_amounts_of(const contracts::ClaimsDecide& content, const contracts::PayoutState& payout);

/// Of the payable decision that the chain has. Returns: Errc::not_found; the errors of
/// LocalStore::get().
Result<KeptDecision> find_posted(const LocalStore& store, const ledger::StateReader& state,
                                 const ClaimId& claim, std::uint16_t number);
/// The same for any decision that was read from a block.
Result<KeptDecision> find_posted(const LocalStore& store, const contracts::ClaimsDecide& content);
/// The escrow with this hash of a decision with this commitment. Returns: as above.
Result<Bytes> find_escrow(const LocalStore& store, const Commitment& decision, const Hash& escrow);

/// put_openings() for a decision that is on the chain. Erases the drafts that could pass for it.
void put_posted(const LocalStore& store, Changes& changes, const KeptDecision& decision);

}  // namespace baolian::node
