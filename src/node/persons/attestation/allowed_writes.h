/// What a node refuses although the chain would take it. Each route that passes on an operation
/// which a client has signed asks here.
#pragma once

#include "attestation/attestation_decision.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Staff at a counter could have kept the key that they registered, or the code that they issued.
/// So either counts for a request only where a form at that counter does. Returns:
/// Errc::not_authorized.
Result<void> check_counter_serves(const ledger::StateReader& state, const PersonRequest& request,
                                  const InstitutionId& counter);
/// The same for an operation with a key that the chain itself would accept as the person's.
Result<void> check_person_signature(const ledger::StateReader& state,
                                    const ledger::Operation& operation);

/// A pharmacy counts too.
bool is_other_hospital(const Services& services, const InstitutionId& id);
/// The name of the institution that took a person's form. Another hospital or a pharmacy stays
/// unnamed except at an authority, because its name tells where the person was treated.
std::string counter_name(const Services& services, const InstitutionId& counter);
/// A consent shows where the person is treated or insured. Those who took part in it and the
/// authorities may see it. Others must know its grantee as one of the person's anyway.
bool shows_consent(const Services& services, const contracts::ConsentState& consent,
                   bool knows_grantee);
bool is_to_insurer(const Services& services, const contracts::ConsentState& consent);

/// A hospital does not replace the key that another institution registered.
/// Returns: Errc::already_exists.
Result<void> check_may_replace_key(const Services& services, const contracts::SubjectId& subject);

/// The claim's insurer, its hospital, or a medical-insurance bureau.
bool serves_claim(const ledger::StateReader& state, const InstitutionId& institution,
                  const contracts::ClaimState& claim);

class Attestor;

/// Whether the node passes on this operation of a transaction that the member has signed. It cannot
/// wait for another node here, so it takes only those keys of persons that `attestor` registered.
bool may_send(const Services& services, const Attestor& attestor,
              const contracts::MemberState& sender, const ledger::Operation& operation);

}  // namespace baolian::node
