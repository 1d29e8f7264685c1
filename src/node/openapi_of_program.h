/// `baoliand --openapi`.
#pragma once

#include <string>

#include "core/result.h"

namespace baolian::node {

/// Routes are bound to the parts of a node. So this runs a network of one node for a moment, in a
/// temporary directory and on the loopback address. Returns: the errors of Node::start().
Result<std::string> openapi_of_program();

}  // namespace baolian::node
