/// Entries of the staff log for requests to the API.
#pragma once

#include <string>

#include "contracts/state.h"
#include "node/runtime/base/services.h"

namespace baolian::node::api {

/// Adds to the staff log what a member did without a form. `action`: the command.
Result<void> log_action(const Services& services, const contracts::MemberState& member,
                        std::string action, const Hash& about, std::string evidence = {});
Result<void> log_action(const Services& services, const contracts::MemberState& member,
                        std::string action, std::string about, std::string evidence);

}  // namespace baolian::node::api
