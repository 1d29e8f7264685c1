/// Converts errors to API responses: HTTP status, headers and the four documented fields.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string_view>

#include "core/ids.h"
#include "core/result.h"
#include "net/http_message.h"

namespace baolian::node::api {

/// Time of the newest certified block, ms since 1970, in every answer to a signed request.
inline constexpr const char* kBlockTimeHeader = "Baolian-Block-Time";
/// Why the node may lack newer blocks; only in answers to questions, and only while it may.
inline constexpr const char* kBehindHeader = "Baolian-Behind";

/// `what_to_do` replaces the advice for the error's code. `faults`, `task`: as in ApiCall.
net::HttpResponse error_response(const Error& error,
                                 const std::optional<RequestId>& request_id = {},
                                 std::string_view what_to_do = {},
                                 const nlohmann::json* faults = nullptr,
                                 const nlohmann::json* task = nullptr);

/// 401: the request has no valid signature (RFC 9110, 15.5.2).
net::HttpResponse unsigned_response(const Error& error);

/// 405 for a path that exists but does not support the method. `methods`: for example "GET, HEAD".
net::HttpResponse method_response(std::string_view methods);

}  // namespace baolian::node::api
