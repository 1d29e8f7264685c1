/// What the answer to an enrolment says about its policies.
#pragma once

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

RECORD(AttestedPolicy,
    (PolicyId, policy, "its id"),
    (std::string, state, "the attestor's answer"),
    (Omitted<std::string>, reason, "unless it is confirmed"));
using EnrolmentLine = Named<"EnrolmentLine", AttestedPolicy>;

RECORD(Attestations,
    (std::vector<EnrolmentLine>, lines, "one for each policy"),
    (bool, attested, "all are confirmed"));

RECORD(EnrolledIds,
    (std::vector<PolicyId>, policies, "in the order of the list"),
    (std::vector<ConsentId>, consents, "of these policies"));

}  // namespace baolian::node::v1
