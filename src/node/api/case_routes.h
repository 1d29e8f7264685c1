/// Routes by which an insurer's staff finds work that needs a person: open cases, and the policies
/// whose claims are never decided automatically.
#pragma once

#include <vector>

#include "node/api/api_route.h"
#include "node/base/services.h"
#include "node/claims/claim_work.h"
#include "node/claims/pending_decisions.h"
#include "node/claims/public_contents.h"

namespace baolian::node {

/// `GET /v1/cases`, `POST /v1/claims/{claim}/close-case`, `GET` and `POST /v1/manual-reviews`. All
/// parameters must outlive the routes.
std::vector<ApiRoute> case_routes(const Services& services, const PublicContents& contents,
                                  const PendingDecisions& pending, ClaimWork& work);

}  // namespace baolian::node
