/// Warnings about the pseudonym keys that lie in the keystore.
#pragma once

#include <string>
#include <vector>

#include "node/runtime/base/services.h"

namespace baolian::node {

/// One sentence for each such key that this institution needs and lacks.
std::vector<std::string> old_key_warnings(const Services& services);

}  // namespace baolian::node
