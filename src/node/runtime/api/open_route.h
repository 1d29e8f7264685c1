/// What a clearing centre answers besides its staff's requests: those of outlets, and a POST that
/// strangers may send, because its body is its credential. Both have threads of their own, so that
/// they cannot delay the staff.
#pragma once

#include <cstddef>
#include <functional>
#include <string_view>
#include <vector>

#include "net/https_server.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node {

struct OpenRoute {
  static constexpr std::size_t kThreads = 200;

  std::string_view path;
  net::HttpHeaderCheck check_header;
  /// The member of the call is the node's gateway, and the body is not parsed.
  std::function<net::HttpResponse(const ApiCall&)> handler;
  /// Makes the routes of outlets from the node's routes.
  std::function<std::vector<ApiRoute>(const std::vector<ApiRoute>&)> outlet_routes;
};

}  // namespace baolian::node
