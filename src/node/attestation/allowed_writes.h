/// What a node refuses although the chain would take it. Each route that passes on an operation
/// which a client has signed asks here.
#pragma once

#include "attestation/attestation_decision.h"
#include "node/base/services.h"

namespace baolian::node {

/// The institution that registered a key could have made it. So the key counts for a request only
/// where a form at that institution's counter does. Returns: Errc::not_authorized.
Result<void> check_key_serves(const ledger::StateReader& state, const PersonRequest& request,
                              const InstitutionId& registered_by);
/// The same for an operation with a key that the chain itself would accept as the person's.
Result<void> check_person_signature(const ledger::StateReader& state,
                                    const ledger::Operation& operation);

/// A hospital does not replace the key that another institution registered.
/// Returns: Errc::already_exists.
Result<void> check_may_replace_key(const Services& services, const contracts::SubjectId& subject);

/// The claim's insurer, its hospital, or a medical-insurance bureau.
bool serves_claim(const ledger::StateReader& state, const InstitutionId& institution,
                  const contracts::ClaimState& claim);

/// Whether the node passes on this operation of a transaction that the member has signed.
bool may_send(const ledger::StateReader& state, const contracts::MemberState& sender,
              const ledger::Operation& operation);

}  // namespace baolian::node
