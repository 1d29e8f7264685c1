/// Entries of the staff log for requests to the API.
#pragma once

#include <set>
#include <string>

#include "contracts/state.h"
#include "node/runtime/base/services.h"

namespace baolian::node::api {

/// Adds to the staff log what a member did without a form. `action`: the command.
Result<void> log_action(const Services& services, const contracts::MemberState& member,
                        std::string action, const Hash& about, std::string evidence = {});
Result<void> log_action(const Services& services, const contracts::MemberState& member,
                        std::string action, std::string about, std::string evidence);

/// For an answer that shows persons whom the request did not name: it counts as a question about
/// each. The log has one entry for each calendar day, because auditors ask by days.
Result<void> log_looks(const Services& services, const contracts::MemberState& member,
                       std::string action, const std::set<std::string>& persons);

}  // namespace baolian::node::api
