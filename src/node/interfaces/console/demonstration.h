/// The option console_demo: the console signs in by itself with the profiles of a test network.
/// Whoever reaches console_listen gets their keys.
#pragma once

#include <string>

#include "core/result.h"
#include "net/http_message.h"

namespace baolian::node {

struct Services;

/// The member `demo` of /console/config.json: this institution's logins and all nodes' addresses.
/// Returns: Errc::config_invalid unless the keystores of node and profiles have cost `test`.
Result<std::string> demonstration_json(const Services& services);

/// The person of the claim in the query, so that a visitor can play the patient.
/// Returns: Errc::bad_argument; Errc::not_found if this node does not know the person.
Result<std::string> demonstration_person(const Services& services, const net::HttpRequest& request);

}  // namespace baolian::node
