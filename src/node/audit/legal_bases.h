/// The consents and claims behind a list of accesses, with the time in which each was in force.
/// Care of an own patient and legal orders have no period on the chain.
#pragma once

#include <vector>

#include "node/audit/access_rows.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Adds "bases" to an answer: those under which an access was allowed, and all consents that
/// `subjects` gave to the readers, also to those of "reported". Adds "consents_left_out" if there
/// are too many of them.
void add_bases(nlohmann::json& answer, const Services& services, const AccessList& accesses,
               const std::vector<contracts::SubjectId>& subjects);

}  // namespace baolian::node
