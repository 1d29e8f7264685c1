/// The routes of an insurer's claims desk. Parameters must outlive the routes.
#pragma once

#include <vector>

#include "node/runtime/api/api_route.h"

namespace baolian::node {

class LetterCounter;
class LetterStore;
class PendingDecisions;

/// One look at a claim with the payouts of its options; proposals that wait for a signature.
std::vector<ApiRoute> option_routes(const PendingDecisions& pending);
/// The versions of a bill, and money that the person returns.
std::vector<ApiRoute> correction_routes();
/// Letters by deadline, and many letters in one step.
std::vector<ApiRoute> mailing_routes(const LetterStore& letters, LetterCounter& counter);

}  // namespace baolian::node
