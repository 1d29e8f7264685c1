/// The consents and claims behind a list of accesses, with the time in which each was in force.
/// Care of an own patient and legal orders have no period on the chain.
#pragma once

#include <vector>

#include "node/audit/access_rows.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

struct LegalBases {
  std::vector<v1::LegalBasis> rows;
  std::size_t consents_left_out = 0;  ///< if there are too many
};

/// The bases under which an access was allowed, and all consents that `subjects` gave to the
/// readers, also to those of `reported`.
LegalBases legal_bases(const Services& services, const AccessList& accesses,
                       const std::vector<contracts::SubjectId>& subjects = {},
                       const std::vector<v1::ShownReportedRow>& reported = {});

}  // namespace baolian::node
