/// Checks a request against the fields that its route declares. Api refuses all others by name
/// before a handler runs, so that a misspelt field is never ignored.
#pragma once

#include "core/result.h"
#include "net/http_message.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node::api {

/// Checks names and types of all parameters and members; handlers check the values. Every GET
/// accepts min_height, every POST request_id.
/// Returns: the body; Errc::bad_argument with the field and what is allowed; the errors of
/// body_object().
Result<nlohmann::json> check_fields(const ApiRoute& route, const net::HttpRequest& request);
/// Returns: Errc::bad_argument with the first member that is missing.
Result<void> check_required(const ApiRoute& route, const nlohmann::json& body);

}  // namespace baolian::node::api
