/// The routes of the live page and the console's frame, which other systems may use too.
#pragma once

#include <vector>

#include "node/runtime/api/api_route.h"

namespace baolian::node {

class Feed;

/// The parameters must outlive the routes.
std::vector<ApiRoute> console_routes(const Services& services, Feed& feed);

}  // namespace baolian::node
