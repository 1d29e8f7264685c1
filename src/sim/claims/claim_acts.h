/// The operations that honest parties send in every kind of claims history.
#pragma once

#include "sim/claims/claim_wire.h"

namespace baolian::sim {

/// Registers the product of an insurer, and then enrols its persons. Requires: the arguments
/// outlive these transactions.
void insure_persons(ClaimScene& scene, ClaimWire& wire, std::size_t index, Prng& prng);

contracts::RecordsRequest bill_request(const Seat& seat, const ClaimId& claim,
                                       const contracts::RecordRef& bill);
contracts::RecordsRelease bill_release(const Seat& seat, const GrantId& grant, const Bill& bill);
contracts::RecordsReceive bill_receipt(const Seat& seat, const GrantId& grant, const Bill& bill);

/// A signature of the seat's agent that holds for longer than a round lasts.
ledger::Cosignature countersign(ClaimScene& scene, const Seat& seat,
                                const ledger::Operation& operation, const InstitutionId& sender);

}  // namespace baolian::sim
