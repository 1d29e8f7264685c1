/// Has the attestor confirm the consents that came with policies, and keeps its answers.
#pragma once

#include <vector>

#include "node/persons/consents/consent_request.h"
#include "node/persons/consents/enrolment_answer.h"

namespace baolian::node::api {

/// The forms of these policies, those of one enrolment in its order. Leaves out a policy whose form
/// is not kept here.
ShownForms forms_of_policies(const Services& services, const std::vector<PolicyId>& policies);

/// Also keeps the reasons of refusals, for the overview of a product's enrolment.
v1::Attestations note_states(const ApiCall& call, const std::vector<PolicyId>& policies,
                             const std::vector<AttestationState>& states);
/// Asks the attestor, and calls note_states().
v1::Attestations confirm_consents(const ApiCall& call, const ShownForms& forms);

}  // namespace baolian::node::api
