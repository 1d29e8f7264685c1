/// The handlers of notice_api.h.
#pragma once

#include <vector>

#include "node/runtime/api/api_route.h"

namespace baolian::node {

class NotificationOutbox;
class Phones;

/// Both arguments outlive the routes.
std::vector<ApiRoute> notice_routes(NotificationOutbox& outbox, Phones& phones);

}  // namespace baolian::node
