/// HTTP requests and responses as plain values, used by the HTTPS server and client.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/ids.h"

namespace baolian::net {

/// Header fields in order. Received names are in lower case; sent names keep their case.
using HttpHeaders = std::vector<std::pair<std::string, std::string>>;

/// The first value of a header, by its lower-case name.
inline std::optional<std::string_view> find_header(const HttpHeaders& headers,
                                                   std::string_view lower_case_name) {
  const auto at = std::find_if(headers.begin(), headers.end(),
                               [&](const auto& one) { return one.first == lower_case_name; });
  if (at == headers.end()) return std::nullopt;
  return std::string_view(at->second);
}

/// What the requests of one connection share. Only the request in progress may use it.
struct HttpConnection {
  std::optional<Hash> channel_binding{};  ///< see channel_binding() in tls_context.h
  std::string admitted{};  ///< the Authorization header that the handler has verified
};

struct HttpRequest {
  std::string method;                        ///< "GET", "POST" ... as sent
  std::string target;                        ///< path and query as sent; a signature covers them
  std::string path;                          ///< decoded, begins with '/'
  std::map<std::string, std::string> query;  ///< decoded; a repeated name is refused with 400
  HttpHeaders headers;                       ///< names in lower case
  std::string body;
  std::string remote_address;  ///< IP address of the client
  std::string client;          ///< set by HttpHeaderCheck: whose share the body uses; may be empty
  /// Set by HttpHeaderCheck; exists for as long as the request.
  std::shared_ptr<const void> admission = {};
  bool is_tls = true;  ///< false: it came over plain HTTP
  std::shared_ptr<HttpConnection> connection = {};
};

struct HttpResponse {
  unsigned status = 200;
  std::string content_type = "application/json";
  std::string body = {};
  HttpHeaders headers = {};  ///< in addition to content-type, content-length and connection
};

}  // namespace baolian::net
