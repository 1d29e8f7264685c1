/// A POST that strangers may send, because its body is its credential. It has threads of its own,
/// so that it cannot delay the institution's members.
#pragma once

#include <cstddef>
#include <functional>
#include <string_view>

#include "net/https_server.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node {

struct OpenRoute {
  static constexpr std::size_t kThreads = 200;

  std::string_view path;
  net::HttpHeaderCheck check_header;
  /// The member of the call is the node's gateway, and the body is not parsed.
  std::function<net::HttpResponse(const ApiCall&)> handler;
};

}  // namespace baolian::node
